import assert from 'node:assert/strict';
import type { IncidentCause } from '../../server/src/protocol/incidents.ts';

/** Words that name a mechanism, or say that one follows. */
const MECHANISM =
  /\b(?:because|possibly|probably|firewall|blocked|cut off|slow disk|froze or|paused or|proxy)\b/i;

/** A step that begins with a change, and not with a check or a condition. */
const REPAIR =
  /^(?:Allow|Correct|Exclude|Give|Limit|Make|Move|Raise|Remove|Replace|Restart|Set|Stop|Write)\b/;

/** The first of the steps that follow any cause: for a timeout that a line shows to be short, or to log more. */
const OTHER_ADVICE = /^Set (?:maxSessionTimeout|syncLimit|jvm\.pause\.monitor)=/;

/** Guesses whose observation is a fault itself, which their steps repair. */
const OBSERVED_FAULTS = [
  'config-mismatch/server-lists',
  'config-mismatch/standalone',
  'data-damaged/wiped',
  'file-limit/open-files',
  'newer-zxid/session',
];

/**
 * Checks that a cause which is only possible states what was observed, and has no steps that repair. Every
 * test of a rule passes through here.
 */
export function checkGuess({
  label,
  cause,
}: {
  readonly label: string;
  readonly cause: IncidentCause;
}): void {
  const { id, certainty, steps = [], words, knownBug } = cause;
  // If a cause rests on an assumption about whose a file is, it keeps its name and gains "(possibly)".
  if (certainty !== 'possible' || id.startsWith('unknown/') || label.includes('(possibly)')) return;
  for (const text of [label, words.split('. ')[0] ?? ''])
    assert.doesNotMatch(text, MECHANISM, `${id}: ${text}`);

  if (knownBug || OBSERVED_FAULTS.includes(id)) return;
  for (const step of steps) {
    if (OTHER_ADVICE.test(step.words)) return;
    assert.doesNotMatch(step.words, REPAIR, `${id} is only a guess: ${step.words}`);
  }
}
