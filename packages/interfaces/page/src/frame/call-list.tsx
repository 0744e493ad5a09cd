// The switch for calls on the map, and the same calls as text.

import { useEffect } from 'preact/hooks';
import { calls, edgeFigures, followCalls, showsCalls } from '../view/calls.js';
import { t } from '../words/words.js';

export function CallList() {
  useEffect(followCalls, []);
  const { edges, trouble } = calls.value;
  return (
    <>
      <label>
        <input
          type="checkbox"
          checked={showsCalls.value}
          onChange={(event) => {
            showsCalls.value = event.currentTarget.checked;
          }}
        />{' '}
        {t('showCalls')}
      </label>
      {showsCalls.value && (
        <ul class="calls">
          {edges?.map((edge) => (
            <li key={`${edge.from.name} ${edge.to.name}`}>
              {edge.from.name} → {edge.to.name} <small>{edgeFigures(edge)}</small>
            </li>
          ))}
          {!edges?.length && <li>{trouble || (edges === null ? '…' : t('noCalls'))}</li>}
        </ul>
      )}
    </>
  );
}
