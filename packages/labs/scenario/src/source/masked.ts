// Masks secrets in the text of a scenario, where YAML may have escaped them or folded them over several lines.

import { parseAllDocuments, visit } from 'yaml';

/** The text with `mask` applied to each of its values. */
export function maskedScenario(text: string, mask: (value: string) => string): string {
  const documents = parseAllDocuments(text, { uniqueKeys: false });
  if (documents.some(({ errors }) => errors.length > 0)) return text;
  let isChanged = false;
  for (const document of documents) {
    visit(document, {
      Scalar: (_, scalar) => {
        const masked = typeof scalar.value === 'string' ? mask(scalar.value) : scalar.value;
        isChanged ||= !Object.is(masked, scalar.value);
        scalar.value = masked;
      },
    });
  }
  return isChanged ? documents.join('') : text;
}

/** The values of a scenario's text, without a check of its keys. None if it is no YAML. */
export function scenarioValues(text: string): unknown[] {
  const documents = parseAllDocuments(text, { uniqueKeys: false }).filter(({ errors }) => errors.length === 0);
  // An alias adds no value.
  for (const document of documents) visit(document, { Alias: () => visit.REMOVE });
  return documents.map((document): unknown => document.toJS());
}
