import { checkComplaint, checkWitnesses } from './checks/correlate.ts';
import { checkHover, checkPivot } from './checks/editor.ts';
import { checkCause, checkNoAlarm, checkSession } from './checks/causes.ts';
import { type Failure, type Failures, wrong } from './checks/failure.ts';
import { guessedRepairs } from './checks/guesses.ts';
import { longHeadlines } from './checks/headlines.ts';
import { checkPlannedWork } from './checks/plannedWork.ts';
import { checkPreceded } from './checks/precedingAction.ts';
import { checkReading } from './checks/reading.ts';
import { checkRuns, type ExpectedExit } from './checks/runs.ts';
import { checkNoWrites, checkServing, checkStarts } from './checks/states.ts';
import { checkHistory, checkStory } from './checks/story.ts';
import { checkTraffic } from './checks/traffic.ts';
import { checkTrigger } from './checks/trigger.ts';
import { checkFindings, checkText } from './checks/wording.ts';
import { secondWordings } from './checks/oneWording.ts';
import { hostCommands } from './checks/places.ts';
import type { Invocation, Product } from './product.ts';

/** The checks by name. The first parameter of each documents its fields. */
const CHECKS = {
  text: checkText,
  findings: checkFindings,
  cause: checkCause,
  'no-alarm': checkNoAlarm,
  session: checkSession,
  'no-writes': checkNoWrites,
  serving: checkServing,
  starts: checkStarts,
  history: checkHistory,
  story: checkStory,
  'planned-work': checkPlannedWork,
  complaint: checkComplaint,
  witnesses: checkWitnesses,
  preceded: checkPreceded,
  traffic: checkTraffic,
  trigger: checkTrigger,
  reading: checkReading,
  hover: checkHover,
  pivot: checkPivot,
};

/** What must hold for every case. Each lists its violations. */
const PROPERTIES = {
  wording: secondWordings,
  place: hostCommands,
  guess: guessedRepairs,
  headline: longHeadlines,
};

type CheckName = keyof typeof CHECKS;

export type Check = {
  [Name in CheckName]: { readonly check: Name; readonly because?: string } & ExpectedExit &
    Parameters<(typeof CHECKS)[Name]>[0];
}[CheckName];

/** What is known about a case, as `test/cases/SET/CASE.json` has it. */
export interface Truth extends Invocation {
  /** What happened, or what the user asked. */
  readonly about?: string;
  /** The report that the lines were written after. */
  readonly source?: string;
  /** How the truth is known: by construction, or model-labelled. */
  readonly labelled: string;
  readonly checks: readonly Check[];
}

export interface FailedCheck {
  /** The check's name and its position in the truth, such as `text#2`. */
  readonly check: string;
  readonly verdict: Failure['verdict'];
  readonly reasons: readonly string[];
}

/** Runs the checks of a truth, and returns those that fail. An error counts as a false answer. */
export async function judge({ checks }: Truth, product: Product): Promise<FailedCheck[]> {
  const failed: FailedCheck[] = [];
  for (const [index, check] of checks.entries()) {
    const failures: Failure[] = [];
    try {
      if (!(check.check in CHECKS))
        throw new Error(`Use one of the checks ${Object.keys(CHECKS).join(', ')}`);
      const run = CHECKS[check.check] as (check: Check, product: Product) => Failures;
      for await (const failure of run(check, product)) failures.push(failure);
    } catch (error) {
      failures.push(wrong(String(error)));
    }
    failures.unshift(...checkRuns(check, product.takeRuns()));
    if (failures.length === 0) continue;
    failed.push({
      check: `${check.check}#${index + 1}`,
      verdict: failures.some(({ verdict }) => verdict === 'false') ? 'false' : 'incomplete',
      reasons: [...new Set(failures.map(({ reason }) => reason))],
    });
  }
  for (const [check, find] of Object.entries(PROPERTIES)) {
    const reasons = await find(product).catch((error: unknown) => [String(error)]);
    if (reasons.length > 0) failed.push({ check, verdict: 'false', reasons });
  }
  product.takeRuns();
  return failed;
}
