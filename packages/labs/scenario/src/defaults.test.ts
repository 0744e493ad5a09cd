import { type LabSetting, settingsOf } from '@netreel/sim';
import { NEWEST_GENERATION, drillPresetOf, labSettingsOf } from './defaults.js';
import { readScenario } from './read.js';

const SECOND_GENERATION: LabSetting[] = [
  'rising-source-ports',
  'random-restart-order',
  'runtime-start-delay',
  'task-stop-delay',
];
const labWith = (keys: string) => readScenario('lab.yaml', `hosts: 1\n${keys}`).lab;

it.each([
  ['', []],
  ['drill: {}', []],
  ['start-times: {}', SECOND_GENERATION],
  ['defaults: 1\nstart-times: { db: 1s }', []],
  ['defaults: 2', SECOND_GENERATION],
  ['defaults: 3', [...SECOND_GENERATION, 'ext4-journal']],
  ['defaults: "2"\nrising-source-ports: no', SECOND_GENERATION.slice(1)],
  ['task-stop-delay: true', ['task-stop-delay']],
])('a lab with %j has the settings %j', (keys, settings) => {
  expect(settingsOf(labWith(keys))).toEqual(settings);
});

it('a stack implies settings only without defaults', () => {
  expect(labSettingsOf({ stack: '.' })).toEqual(SECOND_GENERATION);
  expect(labSettingsOf({ stack: '.', defaults: 1 })).toEqual([]);
});

it('a lab that 0.3.0 recorded with start times keeps their settings', () => {
  expect(settingsOf({ startTimes: {} })).toEqual(SECOND_GENERATION);
});

it.each([
  [{ 'start-times': {} }, 'basic'],
  [{ drill: {} }, 'full'],
  [{ drill: { accept: [] } }, 'basic'],
  [{ drill: { 'fail-on': 'major' } }, 'basic'],
  [{ drill: { 'tolerated-loss': '0s' } }, 'basic'],
  [{ drill: { preset: 'basic' } }, 'basic'],
  [{ defaults: 1, drill: { idle: '1m' } }, 'basic'],
  [{ defaults: 1, drill: { preset: 'full' } }, 'full'],
  [{ defaults: 2 }, 'full'],
  [{ defaults: 3 }, 'deep'],
  [{ defaults: 2, drill: { preset: 'basic' } }, 'basic'],
])('the drill of %j is %s', (scenario, preset) => {
  expect(drillPresetOf(scenario)).toBe(preset);
});

it.each([
  [`${NEWEST_GENERATION + 1}\nlater-key: 1`, /^lab.yaml:2:11: .*needs a newer Netreel/],
  ['0', /1 or more/],
  ['latest', /^lab.yaml:2:11: /],
])('refuses defaults: %j', (value, message) => {
  expect(() => labWith(`defaults: ${value}`)).toThrow(message);
});

it.each<[object, boolean]>([
  [{ steps: [{ host1: 'docker run nginx' }] }, false],
  [{ measure: {}, steps: [{ host1: 'docker run --pull never alpine git pull' }] }, true],
  [{ measure: {}, steps: [{ host1: 'docker pull nginx' }] }, false],
  [{ measure: {}, meanwhile: [{ host1: 'docker compose -p shop pull' }] }, false],
  [{ 'measure': {}, 'instant-pulls': false }, false],
  [{ 'instant-pulls': true, 'steps': [{ host1: 'docker pull nginx' }] }, true],
])('the pulls of %j are instant: %s', (scenario, expected) => {
  expect(labSettingsOf(scenario).includes('instant-pulls')).toBe(expected);
});

it.each([
  ['defaults: 4', undefined],
  ['defaults: 5', true],
  ['defaults: 5\nfail-undecided: false', undefined],
  ['fail-undecided: true', true],
])('with %j, failsUndecided is %s', (keys, expected) => {
  expect(readScenario('lab.yaml', `hosts: 1\n${keys}`).failsUndecided).toBe(expected);
});
