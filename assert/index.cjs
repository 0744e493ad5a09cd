// Assertions for Node.js programs, written as the JSON lines of Antithesis' SDKs. Where no environment variable names
// a file for them, as in production, they do nothing. They never throw. This file needs no other and may be copied.

'use strict';

const { appendFileSync, readFileSync } = require('node:fs');
const { fileURLToPath } = require('node:url');

const { ANTITHESIS_SDK_LOCAL_OUTPUT: file, ANTITHESIS_OUTPUT_DIR: folder } = process.env;
const output = file || (folder && `${folder}/sdk.jsonl`);

const DETAILS_LENGTH_MAX = 100_000;
const REACHABLE_CALL = /\breachable\(\s*(['"])([^'"\\\n]+)\1\s*[,)]/g;

const written = new Set();
const scanned = new Set();

/** The condition must be true each time. */
exports.always = function always(condition, message, details) {
  if (output) report(always, 'always', 'Always', condition, message, details);
};

/** The same, for code that no run has to reach. */
exports.alwaysOrUnreachable = function alwaysOrUnreachable(condition, message, details) {
  if (output) report(alwaysOrUnreachable, 'always', 'AlwaysOrUnreachable', condition, message, details);
};

/** The condition should be true at least once in a search. */
exports.sometimes = function sometimes(condition, message, details) {
  if (output) report(sometimes, 'sometimes', 'Sometimes', condition, message, details);
};

/** Some run of a search should get here. */
exports.reachable = function reachable(message, details) {
  if (output) report(reachable, 'reachability', 'Reachable', true, message, details);
};

/** No run may get here. */
exports.unreachable = function unreachable(message, details) {
  if (output) report(unreachable, 'reachability', 'Unreachable', false, message, details);
};

/** Writes the first true and the first false evaluation of each message. */
function report(callee, type, display, condition, message, details) {
  try {
    const key = `${display} ${Boolean(condition)} ${String(message)}`;
    if (written.has(key)) return;
    const location = callerOf(callee);
    write(type, display, String(message), {
      hit: true,
      condition: Boolean(condition),
      location,
      details: asJson(details),
    });
    written.add(key);
    declareReachables(location.file);
  } catch {
    // A full table of descriptors is no reason to end the program. The next call tries again.
  }
}

function write(type, display, message, fields) {
  const assertion = {
    assert_type: type,
    display_type: display,
    must_hit: !display.endsWith('Unreachable'),
    message,
    id: message,
    ...fields,
  };
  appendFileSync(output, `${JSON.stringify({ antithesis_assert: assertion })}\n`);
}

/** A `reachable` that is never called has to be found in the source. */
function declareReachables(path) {
  if (scanned.has(path)) return;
  scanned.add(path);
  try {
    for (const [, , message] of readFileSync(path, 'utf8').matchAll(REACHABLE_CALL)) {
      write('reachability', 'Reachable', message, {
        hit: false,
        condition: false,
        location: place(path),
        details: null,
      });
    }
  } catch {
    // Code of `node -e` has no file.
  }
}

/** Reads the text of a stack trace, since source maps apply only to that. */
function callerOf(callee) {
  const holder = {};
  Error.captureStackTrace(holder, callee);
  const frame = String(holder.stack).split('\n')[1] ?? '';
  const [, path = '', line, column] = /^\s*at (?:.*? \()?(.*):(\d+):(\d+)\)?$/.exec(frame) ?? [];
  return place(path.startsWith('file:') ? fileURLToPath(path) : path, line, column);
}

function place(path, line = 0, column = 0) {
  return { file: path, class: '', function: '', begin_line: Number(line), begin_column: Number(column) };
}

/** JSON has no BigInt, Error, Map or Set, and no cycles. */
function asJson(details) {
  try {
    const text =
      JSON.stringify(details, (_key, value) => {
        if (typeof value === 'bigint' || value instanceof Error) return String(value);
        return value instanceof Map || value instanceof Set ? [...value] : value;
      }) ?? 'null';
    return text.length > DETAILS_LENGTH_MAX ? { start: text.slice(0, DETAILS_LENGTH_MAX) } : JSON.parse(text);
  } catch (error) {
    return { unwritable: String(error).split('\n')[0] };
  }
}

if (output) declareReachables(require.main?.filename ?? process.argv[1]);
