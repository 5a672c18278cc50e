import { t } from '#translate';
import { gcNodes } from '../../facts/pauses/gcNodes.ts';
import { readPauseLengths, statisticsOf } from '../../facts/pauses/pauseStatistics.ts';
import { timingsOf } from '../../facts/setup/timings.ts';
import { isLog } from '../../files/logFile.ts';
import { firstIndexWhere } from '../../log/bisect.ts';
import { formatGcTime } from '../../log/gcTime.ts';
import { percentilesText } from '../../output/pauseStatistics.ts';
import type { PauseStatistics } from '../../protocol/pauseStatistics.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { formatCount } from '../../protocol/units.ts';
import { distinctLogs } from '../../workspace/copies/distinctLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** The place of one pause among all pauses of its JVM. */
export interface PauseRank extends PauseStatistics {
  readonly longerCount: number;
  /** How long the other servers wait for this one, if the logs state that. */
  readonly timeoutMs: number | undefined;
}

/** Ranks a pause of the GC log `uri`. Undefined for a line that notes quote. */
export async function rankPause(ms: number, uri: string, snapshot: Snapshot): Promise<PauseRank | undefined> {
  const log = snapshot.findAny(uri);
  if (!log || !isLog(log) || log.quoted) return undefined;
  await snapshot.ensemble();
  const ensembleSnapshot = snapshot.forLog(uri);
  const ensemble = await ensembleSnapshot.ensemble();
  const { copies } = ensemble.roster;
  const uris = [uri, copies.get(uri)?.original];
  const jvm = gcNodes(distinctLogs(await ensembleSnapshot.datedLogs(), copies), ensemble.servers).find(
    ({ logs }) => logs.some((dated) => uris.includes(dated.log.uri)),
  );
  const lengths = await readPauseLengths(jvm?.logs ?? [{ log }]);
  const statistics = statisticsOf(lengths);
  const member = jvm?.serverLogs.length ? ensemble.memberOf(uri) : undefined;
  const { tickTime, syncLimit } = member ? timingsOf(member, ensemble) : {};
  return (
    statistics && {
      ...statistics,
      longerCount: lengths.length - firstIndexWhere(lengths, (length) => length > ms),
      timeoutMs: tickTime && syncLimit && tickTime.value * syncLimit.value,
    }
  );
}

/** Formats `The longest of 1,087 · median 6.1 ms · 99% within 0.208 s · timeout 10 s`. */
export function pauseRankText(rank: PauseRank): string {
  const timeout = rank.timeoutMs === undefined ? [] : [t('timeout {0}', formatSpan(rank.timeoutMs))];
  return [...placeTexts(rank), ...timeout].join(' · ');
}

function placeTexts(rank: PauseRank): string[] {
  const { count, longerCount, maxMs } = rank;
  if (count === 1) return [t('The only pause')];
  if (longerCount === 0) return [t('The longest of {0}', formatCount(count)), percentilesText(rank)];
  return [
    t('No. {0} of {1}', formatCount(longerCount + 1), formatCount(count)),
    percentilesText(rank),
    t('longest {0}', formatGcTime(maxMs)),
  ];
}
