// Tries the remedies that are changes of the Compose file, in an override file beside the drill's other results.

import { rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type DrillTable, type Finding, type RemedyTrial, type Written, failsUnaccepted, keyOf }
  from '@netreel/drill';
import { UserError, writeUserFile } from '@netreel/errors';
import { movedTo, writeScenario } from '@netreel/explore';
import { type ProjectSummary, projectKeyOf } from '@netreel/scenario';
import { stringify } from 'yaml';
import type { ProjectContext } from '../context.js';
import type { DrillResult } from './drill.js';
import { type PreparedDrill, prepareDrill } from './request.js';

const OVERRIDE_FILE = 'compose.override.yaml';
/** The user's scenario with that file. */
const SCENARIO_FILE = 'remedied.yaml';

/** All remedies are tried together, since a cell may need several. The file keeps those that helped. */
export async function tryRemedies(context: ProjectContext, drill: PreparedDrill, findings: readonly Finding[],
  folder: string, execute: (mended: PreparedDrill) => Promise<DrillResult>):
  Promise<Pick<DrillTable, 'findings' | 'overrideFile'>> {
  const { triesRemedies, project } = drill.options;
  const tried = findings.filter(({ override, service, accepted }) =>
    override !== undefined && accepted === undefined
    && project?.services.some(({ name }) => name === service));
  if (!triesRemedies || tried.length === 0) return { findings };
  const [overrideFile, scenarioFile] = [join(folder, OVERRIDE_FILE), join(folder, SCENARIO_FILE)];
  writeUserFile(overrideFile, overrideText(tried, project!));
  writeUserFile(scenarioFile, remediedScenario(drill, scenarioFile, folder));
  let trialOf: (finding: Finding) => RemedyTrial;
  try {
    // The written scenario has the choices of the command line already.
    const { lastingNs, delayNs, withinNs } = drill.options;
    const mended = prepareDrill(context, { lastingNs, delayNs, withinNs, file: scenarioFile });
    const plan = { ...drill.options.plan, services: mended.options.plan.services };
    const options = { ...drill.options, plan, only: tried.flatMap(({ cells }) => cells) };
    const result = await execute({ ...mended, options });
    trialOf = (finding) => judgeRemedy(finding, findings, result);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    trialOf = () => ({ helps: false, passed: 0, uncovered: [], obstacle: error.message });
  }
  const judged = findings.map((each) => (tried.includes(each) ? { ...each, trial: trialOf(each) } : each));
  const helpful = judged.filter(({ trial }) => trial?.helps);
  if (helpful.length === 0) {
    for (const file of [overrideFile, scenarioFile]) rmSync(file);
    return { findings: judged };
  }
  writeUserFile(overrideFile, overrideText(helpful, project!));
  return { findings: judged, overrideFile: relative('.', overrideFile) };
}

function overrideText(findings: readonly Finding[], { stackVersion }: ProjectSummary): string {
  const services = new Map<string, Written>();
  for (const { service, override } of findings) {
    services.set(service, merged(services.get(service) ?? {}, override!.service));
  }
  const volumes = findings.flatMap(({ override }) => Object.entries(override!.volumes ?? {}));
  // Docker merges only stack files of one version.
  const content = { version: stackVersion, services: Object.fromEntries(services),
    ...(volumes.length > 0 && { volumes: Object.fromEntries(volumes) }) };
  // The values are interpolated already.
  const text = stringify(content, { lineWidth: 0, version: '1.1' }).replaceAll('$', () => '$$');
  return `# Remedies that netreel drill has tried. Copy them into your Compose file.\n${text}`;
}

function merged(base: Written, more: Written): Written {
  const isMapping = (value: unknown): value is Written => typeof value === 'object' && !Array.isArray(value);
  return { ...base, ...Object.fromEntries(Object.entries(more).map(([key, value]) => {
    const known = base[key];
    return [key, isMapping(known) && isMapping(value) ? merged(known, value) : value];
  })) };
}

function remediedScenario({ script: { written }, options, file }: PreparedDrill, copy: string, folder: string): string {
  const content = movedTo(copy, file, written.with(written.trial, written.seed), written.files);
  const { name, composeFiles } = options.project!;
  const files = [...composeFiles.map((path) => relative(folder, path)), OVERRIDE_FILE];
  const key = projectKeyOf(content)!;
  return writeScenario({ ...content, [key]: { ...content[key] as Written, project: name, files } },
    [`${file} with the remedies of ${OVERRIDE_FILE}.`]);
}

function judgeRemedy(finding: Finding, known: readonly Finding[], { judged }: DrillResult): RemedyTrial {
  const own = judged.filter(([first]) =>
    finding.cells.some(({ service, fault }) => service === first!.cell.service && fault === first!.cell.fault));
  const causes = new Map(own.flat().flatMap((variant) => variant.causes).map((cause) => [keyOf(cause), cause]));
  if (own.length < finding.cells.length) return { helps: false, passed: 0, uncovered: [], obstacle: 'interrupted' };
  return { helps: !causes.has(keyOf(finding)),
    passed: own.filter((variants) => !variants.some(({ cell }) => failsUnaccepted(cell))).length,
    uncovered: [...causes.values()].filter((cause) => !known.some((each) => keyOf(each) === keyOf(cause))) };
}
