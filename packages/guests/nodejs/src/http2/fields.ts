// Numbers that Node's library and its binding hand over in arrays: settings, options and states.

import { type Binding, foreign } from '../internals/foreign.js';
import type { Limits } from './limits.js';
import { type Entry, SETTING_IDS, type Settings } from './settings.js';

/** Settings in the order of the array. Behind them: which ones are set, how many others there are, and those in
 * pairs. */
const ORDER = [
  'headerTableSize',
  'enablePush',
  'initialWindowSize',
  'maxFrameSize',
  'maxConcurrentStreams',
  'maxHeaderListSize',
  'enableConnectProtocol',
] as const;
const FLAGS = ORDER.length;
const OTHERS = FLAGS + 1;

/** Options in the order of the array, whose last field says which ones are set. */
const OPTIONS: readonly (keyof Limits | undefined)[] = [
  'encoderTableBytes',
  'promisedStreams',
  'sentHeaderBytes',
  'streamsBeforeSettings',
  undefined,
  'headerFields',
  'waitingPings',
  'waitingSettings',
  'waitingBytes',
  'settings',
  'resetsASecond',
  'resets',
];
/** The places of `paddingStrategy` and `connectionWindowSize` among them. */
const PADDING = 4;
const CONNECTION_WINDOW = 13;
const MEGABYTE = 1_000_000;

export class Fields {
  readonly buffers: Readonly<
    Record<'settingsBuffer' | 'optionsBuffer', Uint32Array> & Record<'sessionState' | 'streamState', Float64Array>
  >;

  constructor(private readonly native: Binding) {
    const sizeOf = (name: string): number => (native[name] as Uint32Array).length;
    this.buffers = {
      settingsBuffer: new Uint32Array(sizeOf('settingsBuffer')),
      optionsBuffer: new Uint32Array(sizeOf('optionsBuffer')),
      sessionState: new Float64Array(sizeOf('sessionState')),
      streamState: new Float64Array(sizeOf('streamState')),
    };
  }

  refreshDefaults(): void {
    foreign(this.native['refreshDefaultSettings'])();
    this.buffers.settingsBuffer.set(this.native['settingsBuffer'] as Uint32Array);
  }

  /** What the program sets. */
  readSettings(): Entry[] {
    const { settingsBuffer } = this.buffers;
    const known = ORDER.flatMap((name, place): Entry[] =>
      (settingsBuffer[FLAGS]! & (1 << place)) === 0 ? [] : [[SETTING_IDS[name], settingsBuffer[place]!]],
    );
    return [...known.sort(([one], [other]) => one - other), ...this.readOthers()];
  }

  /** Settings that only the program knows. */
  readOthers(): Entry[] {
    const { settingsBuffer } = this.buffers;
    return Array.from({ length: settingsBuffer[OTHERS]! }, (_, each): Entry => [
      settingsBuffer[OTHERS + 1 + 2 * each]!,
      settingsBuffer[OTHERS + 2 + 2 * each]!,
    ]);
  }

  showSettings(settings: Settings, others: ReadonlyMap<number, number>): void {
    const { settingsBuffer } = this.buffers;
    ORDER.forEach((name, place) => {
      settingsBuffer[place] = settings[name];
    });
    settingsBuffer.set([others.size, ...[...others].flat()], OTHERS);
  }

  get wantsPadding(): boolean {
    return (this.option(PADDING) ?? 0) !== 0;
  }

  get connectionWindowBytes(): number | undefined {
    return this.option(CONNECTION_WINDOW);
  }

  readOptions(): Partial<Limits> {
    const limits: Partial<Limits> = {};
    OPTIONS.forEach((name, place) => {
      const value = this.option(place);
      if (name !== undefined && value !== undefined) limits[name] = value * (name === 'waitingBytes' ? MEGABYTE : 1);
    });
    return limits;
  }

  private option(place: number): number | undefined {
    const { optionsBuffer } = this.buffers;
    const isSet = place < optionsBuffer.length - 1 && (optionsBuffer.at(-1)! & (1 << place)) !== 0;
    return isSet ? optionsBuffer[place] : undefined;
  }
}
