import { t } from '#translate';
import { type LogFile, readingProblem } from '../../../files/logFile.ts';
import { readOnce } from '../../../files/passResults.ts';
import type { Clock } from '../../../log/clock.ts';
import type { StepBack } from '../../../passes/clockSteps.ts';
import { mapConcurrently } from '../../../reading/promises.ts';
import { type TaskControl, yieldToOthers } from '../../../reading/yielder.ts';
import type { Ensemble, Member } from '../../nodes/ensemble.ts';
import { isComparable } from '../comparableLogs.ts';
import { stepsBackIn } from '../stepsBack.ts';
import type { ServerTrace } from './bounds.ts';
import { type Reference, chooseReference } from './reference.ts';
import { sampledTraces } from './sampledTraces.ts';
import { type EraBorder, type Skews, skewsFrom } from './skews.ts';
import { transactionTraces } from './transactionTraces.ts';

/** A position at which the timestamps of a server's log go back. */
export interface ServerStepBack {
  readonly node: number;
  readonly uri: string;
  readonly step: StepBack;
  /** The latest instant before the step and the first one after it, on the log's clock. */
  readonly from: number;
  readonly to: number;
}

/** The clock skews among the servers of an ensemble, and the evidence for them. */
export interface NodeSkews {
  /**
   * The servers whose logs can show messages between servers. Every `node` here is an index into this list.
   */
  readonly members: readonly Member[];
  readonly skews: Skews;
  readonly steps: readonly ServerStepBack[];
  /** The reference clock; undefined without messages between servers. */
  readonly reference: Reference | undefined;
  /** Sentences that say what could not be measured, and why. */
  readonly notes: readonly string[];
}

/** Returns the name of the server with the reference clock, or '' if there is none. */
export function nameOfReference({ reference, skews, members }: NodeSkews): string {
  const era = reference && skews.eras[reference.era];
  return (era && members[era.node]?.node.name) ?? '';
}

/** Logs read concurrently. */
const CONCURRENCY = 2;

/**
 * With `isSample`, only messages near role changes are read, and clock steps are ignored. This is very fast
 * once the roles are known.
 */
export interface SkewSample {
  readonly isSample?: boolean;
}

/**
 * Measures the clock skews among the servers of an ensemble, reading each log once. Rejects with the signal's
 * reason.
 */
export async function measureSkews(
  ensemble: Ensemble,
  nameOf: (uri: string) => string,
  { isSample = false, ...control }: TaskControl & SkewSample = {},
): Promise<NodeSkews> {
  const { clocks, roster } = ensemble;
  const isUsable = (log: LogFile): boolean => isComparable(log, ensemble);
  const members = ensemble.members.filter(({ node }) => node.logs.some(isUsable));
  const traces: ServerTrace[][] = members.map(() => []);
  const steps: ServerStepBack[] = [];
  const notes: string[] = [];
  const logs = members.flatMap(({ node }, index) =>
    node.logs.filter(isUsable).map((log) => ({ log, index, clock: clocks.get(log.uri) })),
  );
  await mapConcurrently(logs, CONCURRENCY, async ({ log, index, clock }) => {
    if (!clock) return;
    try {
      const { traces: logTraces, isTruncated } = isSample
        ? {
            traces: await sampledTraces(log, roster.factsByLog.get(log.uri), control),
            isTruncated: false,
          }
        : await readOnce(log, 'serverMessages', control);
      if (isTruncated) notes.push(t('{0}: too many sessions, so only some were used.', nameOf(log.uri)));
      for (const { side, kind, key, openedBy, stamp, line, byteOffset } of logTraces) {
        const location = { uri: log.uri, line, byteOffset };
        traces[index]?.push({
          node: index,
          side,
          kind,
          key,
          openedBy,
          at: clock.toInstant(stamp),
          location,
        });
      }
      if (!isSample)
        for (const step of (await stepsBackIn(log, control)).steps)
          steps.push(locateStep(step, index, log.uri, clock));
    } catch (error) {
      control.signal?.throwIfAborted();
      notes.push(t('{0}: cannot be read: {1}.', nameOf(log.uri), readingProblem(error)));
    }
  });
  if (!isSample)
    for (const trace of await transactionTraces(members, clocks, control)) traces[trace.node]?.push(trace);
  steps.sort((a, b) => a.node - b.node || a.from - b.from);
  for (const serverTraces of traces) {
    await yieldToOthers();
    serverTraces.sort((a, b) => a.at - b.at);
  }
  const all = traces.flat();
  await yieldToOthers();
  const skews = skewsFrom(members.length, all, steps.filter(isStep).map(borderAt));
  const steppedMembers = members.filter(({ node }) =>
    node.logs.some(({ uri }) => clocks.get(uri)?.error?.steps.length),
  );
  return {
    members,
    skews,
    steps,
    reference: chooseReference(members, skews, new Set(steppedMembers)),
    notes: notes.sort(),
  };
}

const locateStep = (step: StepBack, node: number, uri: string, clock: Clock): ServerStepBack => ({
  node,
  uri,
  step,
  from: clock.toInstant(step.from),
  to: clock.toInstant(step.to),
});

/**
 * Whether time still goes back after conversion to true time. At a detected end of daylight saving time, it
 * does not.
 */
const isStep = ({ from, to }: ServerStepBack): boolean => to < from;

const borderAt = ({ node, uri, step, from, to }: ServerStepBack): EraBorder => ({
  node,
  side: ({ location, at }) => {
    if (location.uri === uri) return location.byteOffset < step.byteOffset ? 'before' : 'after';
    if (at > from) return 'after';
    return at < to ? 'before' : undefined;
  },
});
