// A time daemon logs the exact size of a step. The other servers' messages only bound it, and only if some follow.
import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { searchPart } from '../../files/passResults.ts';
import { cached } from '../../log/cached.ts';
import type { SearchText } from '../../log/catalogue.ts';
import type { MeasuredStep } from '../../log/clock.ts';
import { instant, shift } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { Ensemble, EnsembleSources, Member } from '../nodes/ensemble.ts';
import { dateOtherLogs } from './dateOtherLogs.ts';
import type { DatedLog } from './datedLogs.ts';

/** As chronyd and ntpd word it. */
const STEP =
  /(?:chronyd(?:\[\d+\])?: System clock was stepped by|ntpd(?:\[\d+\])?: time reset) ([+-]?\d+\.\d+) s(?:econds)?/;
const STEP_TEXTS = ['was stepped by', ': time reset '].map((text): SearchText => ({
  text,
  names: [],
  mode: true,
}));
/** A smaller step is lost in the whole seconds of a syslog. */
const MIN_STEP_MS = 3 * SECOND_MS;
/** Only the end of a syslog is searched, because every answer waits for this. */
const MAX_SEARCHED_BYTES = 1 << 20;

/** Finds the servers on whose hosts a time daemon logged one step while they ran. Never rejects. */
export async function findLoggedSteps(
  { members, roster, servers, clocks }: Ensemble,
  { logs, otherLogs = [], settings }: EnsembleSources,
): Promise<Map<Member, MeasuredStep>> {
  const ofHosts = otherLogs.filter(
    ({ uri, compressed }) => roster.owners.get(uri)?.node && compressed?.isUnpacked() !== false,
  );
  const found = await mapConcurrently(members.length > 1 ? ofHosts : [], 1, async (log) =>
    (await endsWithStep(log)) ? log : [],
  );
  const dated = await dateOtherLogs(found.flat(), logs, settings, servers);
  const steps = new Map<Member, MeasuredStep>();
  for (const member of members) {
    const own = dated.filter(({ log }) => roster.owners.get(log.uri)?.node?.name === member.node.name);
    const all = (await mapConcurrently(own, 1, (each) => stepsIn(each).catch(() => []))).flat();
    // A host may write the same line into two files.
    const distinct = new Map(
      all.filter((step) => isWhileRunning(step, member)).map((step) => [step.after, step]),
    );
    const step = only([...distinct.values()]);
    if (step && member.node.logs.every(({ uri }) => clocks.has(uri))) steps.set(member, step);
  }
  return steps;
}

const endsWithStep = cached((log: LogFile): Promise<boolean> =>
  searchPart(log, 'logged steps', async (source) => {
    const bytes = Buffer.alloc(Math.min(source.size, MAX_SEARCHED_BYTES));
    await source.read(bytes, source.size - bytes.length);
    return STEP_TEXTS.some(({ text }) => bytes.includes(text));
  }).catch(() => false),
);

async function stepsIn({ log, clock }: DatedLog): Promise<MeasuredStep[]> {
  const { count, offsets } = await log.timeIndex();
  const steps: MeasuredStep[] = [];
  for (let index = 0; index < count; index++) {
    if ((offsets[index + 1] ?? log.size) < log.size - MAX_SEARCHED_BYTES) continue;
    const block = await blockAt(log, index);
    const headers = await block.headersWith(STEP_TEXTS);
    for (const { message, stamp, line, byteOffset } of headers.flatMap((header) => block.recordsAt(header))) {
      const [text = '', seconds] = STEP.exec(message) ?? [];
      const byMs = Math.round(Number(seconds) * SECOND_MS);
      if (!(Math.abs(byMs) >= MIN_STEP_MS) || !Number.isFinite(stamp)) continue;
      // The line has the time after the step, in whole seconds.
      const loggedAt = clock.toInstant(stamp);
      const after = shift(loggedAt, SECOND_MS - byMs);
      const before = instant(Math.max(after, loggedAt));
      const logged = { uri: log.uri, line, byteOffset, text };
      steps.push({
        byMs,
        after,
        before,
        isLocated: byMs > 0,
        isRepair: false,
        source: 'time daemon',
        lines: [],
        logged,
      });
    }
  }
  return steps;
}

/** A step before a start only repairs the clock with which the host booted. */
const isWhileRunning = ({ after, byMs }: MeasuredStep, { periods }: Member): boolean =>
  (periods[0]?.from ?? Infinity) < after - SECOND_MS &&
  !periods.some(
    ({ role, from, to }) =>
      role === 'down' && from <= after + Math.abs(byMs) && after + Math.min(0, byMs) <= to,
  );
