// Follows one engine. An event triggers a new read, so a lost event delays a change by one poll at most. Of the events
// themselves only containers' exits are kept, and so never the command lines in exec events.

import { type ApiEvent, type EngineReader, type EngineState, type RemoteEngine, TASK_LABEL } from '@netreel/clone';
import { UserError } from '@netreel/errors';

const CHANGE =
  /^(create|start|die|oom|destroy|remove|rename|update|pause|unpause|connect|disconnect|health_status|reload)/;

export interface EngineListener {
  /** `container` is the id of the one concerned. */
  onChange(container?: string): void;
  onSwarmChange(): void;
  /** A container was removed before it could be inspected. */
  onMissed(): void;
  completed(state: EngineState): Promise<EngineState>;
}

export class EngineWatch {
  private subscription: symbol | undefined;

  constructor(
    private readonly remote: RemoteEngine,
    private readonly reader: EngineReader,
    private readonly listener: EngineListener,
  ) {}

  /** The state, or why the engine does not answer. */
  async read(): Promise<EngineState | UserError> {
    try {
      if (this.subscription === undefined) await this.subscribe();
      return await this.listener.completed(await this.reader.read());
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      this.disconnect();
      return error;
    }
  }

  private async subscribe(): Promise<void> {
    const subscription = (this.subscription = Symbol());
    await this.remote.subscribe(
      (event) => this.hear(event),
      () => {
        if (this.subscription !== subscription) return;
        // The idle connections have ended too, which SSH may not pass on.
        this.disconnect();
        this.listener.onChange();
      },
    );
    this.reader.invalidate();
  }

  disconnect(): void {
    this.subscription = undefined;
    this.remote.disconnect();
  }

  private hear(event: ApiEvent): void {
    const { Type: type, Action: action, Actor: actor } = event;
    if (!CHANGE.test(action)) return;
    this.reader.exits.hear(event);
    const container = type === 'container' ? actor?.ID : actor?.Attributes?.['container'];
    const isTask = actor?.Attributes?.[TASK_LABEL] !== undefined;
    if (container !== undefined) {
      if (action === 'destroy' && !isTask && !this.reader.knows(container)) this.listener.onMissed();
      // Links and shared namespaces of other containers refer to the name.
      this.reader.invalidate(action === 'rename' ? undefined : container);
    }
    this.listener.onChange(container);
    if (isTask || type === 'service' || type === 'node') this.listener.onSwarmChange();
  }

  /** Its stream of events has ended, as when the engine stops. */
  get isCutOff(): boolean {
    return this.subscription === undefined;
  }
}
