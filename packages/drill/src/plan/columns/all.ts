// The columns by their names.

import type { Column, Fault } from '../column.js';
import type { DrillFaultName, Subject } from '../subject.js';
import { dns } from './dns.js';
import { drain, leader, lost, quorum } from './membership.js';
import { answerStatus, hang, loseAnswer, refuse, slow } from './outside.js';
import { delay, partition } from './packets.js';
import { powerLoss } from './power-loss.js';
import { disk, freeze, kill } from './processes.js';
import { redeploy } from './redeploy.js';
import { idle, restarts } from './restarts.js';
import { gossip, mtu, vxlan } from './underlay.js';

export const COLUMNS: Readonly<Record<DrillFaultName, Column>> = {
  kill,
  freeze,
  partition,
  delay,
  dns,
  redeploy,
  restarts,
  disk,
  'power-loss': powerLoss,
  lost,
  drain,
  leader,
  quorum,
  vxlan,
  gossip,
  mtu,
  idle,
  hang,
  refuse,
  slow,
  '503': answerStatus(503),
  '429': answerStatus(429),
  'lose-answer': loseAnswer,
};

export const faultOf = ({ target, fault }: Subject): Fault => COLUMNS[fault][target.kind]!;
