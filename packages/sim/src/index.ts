// Values are handed on by value, as in `packages/wire`: every room asks `assert` for each frame and each event.

import * as agenda from './agenda.js';
import * as asserting from './assert.js';
import * as calendar from './calendar.js';
import * as assertion from './assertion.js';
import * as caveat from './caveat.js';
import * as containment from './containment.js';
import * as guestBoundary from './guest-boundary.js';
import * as convergentMap from './convergent-map.js';
import * as counter from './counter.js';
import * as knownBugs from './engines/known-bugs.js';
import * as profile from './engines/profile.js';
import * as releases from './engines/releases.js';
import * as fold from './fold.js';
import * as idMap from './id-map.js';
import * as lab from './lab.js';
import * as labSettings from './lab-settings.js';
import * as labImages from './lab-images.js';
import * as labOutside from './lab-outside.js';
import * as machine from './machine.js';
import * as part from './part.js';
import * as numberMap from './number-map.js';
import * as pattern from './pattern.js';
import * as quirk from './quirks.js';
import * as random from './random.js';
import * as record from './record.js';
import * as rowMap from './row-map.js';
import * as schema from './schema.js';
import * as seed from './seed.js';
import * as sharedRows from './shared-rows.js';
import * as soleMap from './sole-map.js';
import * as task from './task.js';
import * as textMap from './text-map.js';
import * as texts from './texts.js';
import * as spinWatch from './spin-watch.js';
import * as time from './time.js';

export import assert = asserting.assert;
export import unreachable = asserting.unreachable;
export import BrokenAssertion = asserting.BrokenAssertion;
export const {
  NEVER, MICROSECOND, MILLISECOND, SECOND, MINUTE, HOUR, assertTime, serialisationNs, parseDuration, formatTime,
  writeDuration,
} = time;
export type { SimTime } from './time.js';
export const { hexId } = random;
export import RandomStream = random.RandomStream;
export const { RANK, MAX_NODES } = agenda;
export import Agenda = agenda.Agenda;
export type { Handler, Ticket } from './agenda.js';
export const { defineRecords, FIRST_RECORD_NUMBER } = schema;
export type { Json, FrameBytes, FieldValues, FieldKind, RecordShape, RecordTable, RecordOf, AnyRecord }
  from './schema.js';
export const { isOmitted } = record;
export type { Cause, RecordHead, InputRecord, EventRecord, EnvelopeRecord, HistoryRecord, Envelope, Commit }
  from './record.js';
export const { contained, failureText, reportFailure, whileListening } = containment;
export type { ContainedFailure } from './containment.js';
export const { runGuest } = guestBoundary;
export const { assertionEvents, isFailedAssertion } = assertion;
export const { caveatEvents, isCaveatEvent, reportCaveat, withCaveatLog } = caveat;
export import CaveatLog = caveat.CaveatLog;
export type { AssertionEvent } from './assertion.js';
export type { Caveat, CaveatEvent, CaveatKind } from './caveat.js';
export const { runOperation, suspended, startOperation } = task;
export type { Suspension, Operation, OperationOwner, Running } from './task.js';
export const { SPREAD_BRIDGE_LABEL, TESTS_LABEL, defineLab, isClusterHost } = lab;
export import Underlay = lab.Underlay;
export type { NodeKind, NodeSpec, UnderlaySpec, InterfaceSpec, DaemonSettings, FlowCacheMode, LabSpec,
  SharedFolder, UnsyncedFate } from './lab.js';
export const { engineProfile, engineTraits, hostProfile } = profile;
export type { EngineProfile, TraitName } from './engines/profile.js';
export const { DEFAULT_ENGINE, engineNamed, engineOfRelease, engineReleases, engineVersions, isAtLeast } = releases;
export type { EngineVersion } from './engines/releases.js';
export const { quirkNames, quirks } = quirk;
export const { isFixed } = knownBugs;
export type { Quirk, QuirkName } from './quirks.js';
export const { isSeedChanged, runInputs } = seed;
export type { RunInput } from './seed.js';
export import Machine = machine.Machine;
export import MachinePart = part.MachinePart;
export type { Behaviour, MachinePort, Recording } from './machine.js';
export const { counterFloor } = counter;
export const { foldCommits } = fold;
export const { sameText, sameTexts } = texts;
export const { DEFAULT_EPOCH_SECONDS, epochSeconds, inCalendarOf, nanosecondsOf } = calendar;
export type { WallTime } from './calendar.js';
export import ConvergentMap = convergentMap.ConvergentMap;
export import IdMap = idMap.IdMap;
export import NumberMap = numberMap.NumberMap;
export import Pattern = pattern.Pattern;
export type { Packed } from './pattern.js';
export import RowMap = rowMap.RowMap;
export type { Table } from './row-map.js';
export const { withEntry, withoutEntry } = soleMap;
export import SoleMap = soleMap.SoleMap;
export import SharedRows = sharedRows.SharedRows;
export import TextMap = textMap.TextMap;
export type { ImageDescription, ImageLookup, Interleaving, LabImages, ProcessorName } from './lab-images.js';
export const { FAILED_SCRIPT, STAND_IN_FILE, UNFETCHED_FILE, UNOWNED_FILE, distributionName } = labImages;
export const { SIMULATED_PREFIX, hasRealImages } = labImages;
export const { SPIN_GAP_NS } = spinWatch;
export type { LabOutside, OutsideAnswer, OutsideListener, OutsideService, RecordedAnswer,
  RequestPattern } from './lab-outside.js';
export const { serviceNamed } = labOutside;
export type { LabSetting } from './lab-settings.js';
export const { LAB_SETTINGS, hasSetting, settingsOf } = labSettings;
