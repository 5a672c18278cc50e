import assert from 'node:assert/strict';
import type { Certainty } from '../../server/src/protocol/incidents.ts';
import type { SessionAnswer, SessionOutcome } from '../../server/src/protocol/session.ts';
import { FIRST_SESSION } from './clientLogs.ts';
import type { Files } from './diagnosis.ts';
import { checkGuess } from './guesses.ts';
import { LogFolder } from './logFolder.ts';
import { runCli } from './terminal.ts';

/** Runs `log-lens session --json` for the session {@link FIRST_SESSION}. */
export async function explainSession(files: Files): Promise<SessionAnswer> {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  const { out, err } = await runCli(['session', FIRST_SESSION, '.', '--json', '--zone', 'UTC'], {
    cwd: folder.path,
  });
  assert.ok(out.startsWith('{'), err);
  const answer = JSON.parse(out) as SessionAnswer;
  for (const disruption of answer.disruptions ?? []) checkGuess(disruption);
  return answer;
}

interface Expected {
  readonly certainty: Certainty;
  readonly outcome: SessionOutcome;
  readonly words: RegExp;
  /** Must match the text of one of the evidence lines. */
  readonly evidence: RegExp;
  readonly fix?: RegExp;
}

/** Checks that the session has a disconnect or expiry whose cause is the rule `id`, described as expected. */
export async function checkDiagnosisOfSession(id: string, files: Files, expected: Expected): Promise<void> {
  const { disruptions = [] } = await explainSession(files);
  const disruption = disruptions.find(({ cause }) => cause.id === id);
  assert.ok(
    disruption,
    `No ${id}, but: ${disruptions.map(({ cause, words }) => `${cause.id}: ${words}`).join('\n')}`,
  );
  const { cause, outcome, words, lines } = disruption;
  assert.deepEqual([cause.certainty, outcome], [expected.certainty, expected.outcome]);
  assert.match(words, expected.words);
  if (cause.certainty === 'likely') assert.match(words, /probably/);
  assert.match(lines.map(({ text }) => text).join('\n'), expected.evidence);
  assert.match(cause.fix ?? '', expected.fix ?? /\w/);
}

/** Checks that the session was disrupted, and that the rule `id` is not given as a cause. */
export async function checkNoDiagnosisOfSession(id: string, files: Files): Promise<void> {
  const { disruptions = [] } = await explainSession(files);
  assert.ok(disruptions.length > 0, 'No disruption was found.');
  assert.deepEqual(
    disruptions.filter(({ cause }) => cause.id === id),
    [],
  );
}
