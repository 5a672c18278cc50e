import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeIncidents } from '../../lab/chaos/judge/judge.mjs';
import { judgeStory } from '../../lab/chaos/judgeRun.mjs';
import type { Product } from '../product.ts';
import { type Failures, incomplete, wrong } from './failure.ts';

export interface StoryCheck {
  /** The kinds of statement that must be complete, such as `cause`. No statement of any kind may be false. */
  readonly complete?: readonly string[];
}

/** The lab's `truth.json`, under a name that Log Lens does not read. */
const TRUTH_FILE = '.truth.json';

const KINDS_OF_SERVERS = ['cause', 'writes', 'outages'];

/** Judges a kept story of the lab's chaos mode, with the lab's judge. */
export async function* checkStory({ complete = [] }: StoryCheck, product: Product): Failures {
  const truth = JSON.parse(readFileSync(join(product.folder, TRUTH_FILE), 'utf8')) as object;
  const ask = async (_: string, args: string[]): Promise<string> => (await product.run(args)).stdout;
  for (const { source, question, judgements } of await judgeStory(product.folder, truth, ask))
    for (const { kind, verdict, text } of judgements) {
      const reason = `${question}: ${kind}: ${text}`;
      if (verdict === 'false') yield wrong(reason);
      if (verdict === 'absent' && source === 'incidents' && complete.includes(kind)) yield incomplete(reason);
    }
}

/** The part of the lab's truth that is about the servers: their faults, modes and gaps in writes. */
export interface HistoryCheck {
  readonly faults: readonly object[];
}

/** Judges the causes, outages and writes of a recording that has no clients, commands or packets. */
export async function* checkHistory(truth: HistoryCheck, product: Product): Failures {
  const answer = await product.incidents();
  for (const { kind, verdict, text } of judgeIncidents(answer, { steps: [], ...truth }, KINDS_OF_SERVERS)) {
    if (verdict === 'false') yield wrong(`${kind}: ${text}`);
    if (verdict === 'absent') yield incomplete(`${kind}: ${text}`);
  }
  for (const { quorumUnknown, endUnknown, outages } of answer.incidents ?? [])
    if (quorumUnknown || endUnknown || outages.some((outage) => outage.startUnknown || outage.endUnknown))
      yield incomplete('a time or the quorum is unknown, although the logs are complete');
}
