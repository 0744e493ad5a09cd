// A run as a scenario file: its own scenario if it has played one, and else what was done in it.

import { manifestOf, netreelLine, redactionOf, takenSteps } from '@netreel/lab';
import type { Journal } from '@netreel/runtime';
import type { Redaction } from '@netreel/share';
import { type LabSpec, NEVER, type SimTime } from '@netreel/sim';
import { Document, isCollection, isScalar, visit } from 'yaml';
import type { ExportedScenario } from '../api.js';
import { Omissions } from './omissions.js';
import { recordedScenario } from './recorded-scenario.js';
import { storedScenario } from './stored-scenario.js';

const MASK_NOTE = '# Asterisks stand for secrets. Fill them in, or export with --with-secrets.';

/** For a download, which has no option that asks for secrets. */
export async function maskedScenario(journal: Journal, run: string, upTo: SimTime): Promise<ExportedScenario> {
  const exported = await exportScenario(journal, run, upTo);
  const redaction = await redactionOf(journal, run);
  const text = maskedExport(exported.text, redaction);
  const line = netreelLine('export', run, '--scenario', 'FILE', '--with-secrets');
  const masked = text === exported.text ? [] : [`secrets are masked; \`${line}\` keeps them`];
  return { text, warnings: [...redaction.mask(exported.warnings), ...masked] };
}

/** The text of an export without its secrets. If it had any, its second line says so. */
export function maskedExport(text: string, redaction: Redaction): string {
  const masked = redaction.maskScenario(text);
  return masked === text ? text : masked.replace('\n', `\n${MASK_NOTE}\n`);
}

/** `file`: where the text will lie, since it names folders by their paths from there. */
export async function exportScenario(
  journal: Journal,
  run: string,
  to: SimTime,
  file = `${run}.yaml`,
): Promise<ExportedScenario> {
  const manifest = await manifestOf(journal, run);
  const { virtualNs = NEVER } = ((await journal.summary(run)) ?? {}) as { virtualNs?: number };
  const hasScenario = manifest.scenario !== '' && (manifest.lab as unknown as LabSpec).isLive !== true;
  const upTo = hasScenario && to >= virtualNs ? NEVER : to;
  const isFork = (manifest.forks ?? []).length > 0;
  const needsMoments = isFork || (hasScenario && upTo < NEVER);
  const taken = needsMoments ? await takenSteps(journal, run) : undefined;
  const omissions = new Omissions();
  const isKnown = !needsMoments || taken !== undefined;
  let keys: object | undefined =
    hasScenario && isKnown ? storedScenario({ manifest, taken, upTo, file }, omissions) : undefined;
  if (keys === undefined) {
    if (hasScenario || !isKnown) omissions.addCheck('the checks, since this build cannot follow the steps of the run');
    keys = await recordedScenario(journal, manifest, taken, upTo, omissions);
  }
  const { warnings } = omissions;
  return { text: textOf(keys, [`Exported from the run ${run}.`, ...warnings]), warnings };
}

function textOf(keys: object, about: readonly string[]): string {
  const document = new Document(keys, { aliasDuplicateObjects: false });
  document.commentBefore = about.map((line) => ` ${line}`).join('\n');
  visit(document, {
    Pair: (_, { key, value }) => {
      if (isScalar(key) && /^(fault|lift|(un)?reachable)$/.test(String(key.value)) && isCollection(value))
        value.flow = true;
    },
  });
  return document.toString({ lineWidth: 0 });
}
