// The engine as its socket reaches it.

import type { AnswerHead, ApiRequest, CallListener, EngineDoor, OpenedCall } from '@netreel/docker-api';
import { type AnyRecord, MICROSECOND, type MachinePort, isRecord } from '@netreel/sim';
import { answerOf, chunkOf } from '../client/answer-events.js';
import type { DockerSocket } from '../client/socket.js';
import { hostEvents } from '../records.js';

/** How long a call is on its way. Were it none, a program that asks again and again would stop time. */
const WAY_NS = 100 * MICROSECOND;

export class SocketDoor implements EngineDoor {
  constructor(
    private readonly engine: () => DockerSocket,
    private readonly machine: Pick<MachinePort, 'now' | 'schedule'>,
  ) {}

  call(request: ApiRequest, listener: CallListener): OpenedCall {
    const early: ((number: number) => void)[] = [];
    let number: number | undefined;
    const send = (action: (number: number) => void): void => {
      if (number === undefined) early.push(action);
      else action(number);
    };
    this.machine.schedule(
      this.machine.now() + WAY_NS,
      {
        fire: () => {
          number = this.engine().send(request, (event) => tell(listener, event));
          for (const action of early) action(number);
        },
      },
      undefined,
    );
    return {
      given: (text) => send((call) => this.engine().given(call, text)),
      inputEnded: () => send((call) => this.engine().inputEnded(call)),
      abandon: () => send((call) => this.engine().abandon(call)),
    };
  }
}

function tell(listener: CallListener, event: AnyRecord): void {
  if (isRecord(hostEvents, event, 'ApiBegun')) {
    const { status, framing, duplex, media } = event;
    listener.begun({ status, framing: framing as AnswerHead['framing'], duplex, type: media });
  } else if (isRecord(hostEvents, event, 'ApiStreamed')) {
    listener.piece(chunkOf(event));
  } else if (isRecord(hostEvents, event, 'ApiAnswered')) {
    if (event.status === 0) listener.lost();
    else listener.answered(answerOf(event));
  }
}
