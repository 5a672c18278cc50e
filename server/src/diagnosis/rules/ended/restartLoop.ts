import { t } from '#translate';
import { checkLauncherLog } from '../../../advice/inspect.ts';
import { formatServerList } from '../../../facts/names.ts';
import { regularIntervalMs } from '../../../facts/recurring/rhythm.ts';
import { loggedChanges } from '../../../facts/setup/loggedChanges.ts';
import { MAX_STEP_GAP_MS } from '../../../facts/state/roles/staticMembership.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { Rule } from '../../rule.ts';

/** So many restarts of each server within this time are a loop. Enabling TLS takes three rounds, but longer. */
const LOOPS = [
  { count: 3, withinMs: 300_000 },
  { count: 4, withinMs: 2_700_000 },
];

const isLoop = (times: readonly number[]): boolean =>
  LOOPS.some(({ count, withinMs }) =>
    times.some((at, index) => {
      const last = times[index + count - 1];
      return last !== undefined && last - at <= withinMs;
    }),
  );

export const restartLoop: Rule = {
  id: 'ended/restart-loop',
  kind: 'ended',
  isOnlyProcessEnd: true,
  explainsNoErrors: true,
  doc: {
    title: 'Several servers are restarted again and again',
    evidence:
      'At least two servers each restart three times in 5 minutes, or four times in 45. They log no error, and no other version, heap size, timeout or membership.',
    lookalike: 'Several rolling restarts for settings that ZooKeeper does not log.',
    fix: 'Find what ends the processes: a liveness probe, a supervisor or the OOM killer. Check `journalctl`, or the events of the pods.',
  },
  async whyRestarted(stops, cluster) {
    if (!isLoop(stops.map(({ from }) => from))) return undefined;
    const memberChanges = [...(cluster.memberSpans?.values() ?? [])].flatMap(({ from, to }) => [from, to]);
    const changes = await loggedChanges(cluster);
    const unexplained = stops.filter(
      ({ server, from, to }) =>
        !changes.some((change) => change.server === server && from <= change.at && change.at <= to) &&
        !memberChanges.some((at) => Math.abs(at - from) <= MAX_STEP_GAP_MS),
    );
    const loops = [...Map.groupBy(unexplained, ({ server }) => server).values()]
      .map((own) => own.map(({ from }) => from))
      .filter(isLoop);
    const first = stops[0];
    const last = stops.at(-1);
    if (loops.length < 2 || !first || !last) return undefined;
    const servers = [...new Set(stops.map(({ server }) => server))];
    const intervals = loops.flatMap((times) => regularIntervalMs(times) ?? []);
    const shortest = Math.min(...intervals);
    const longest = Math.max(...intervals);
    const isRegular = intervals.length === servers.length && longest < 1.25 * shortest;
    const duration = formatDuration(last.to - first.from);
    const period = isRegular && formatDuration(Math.round((shortest + longest) / 2_000) * 1_000);
    return {
      certainty: 'proven',
      servers,
      label: t('Restart loop'),
      verbPhrase: period
        ? t('went down {0} times in {1}, each about every {2}', stops.length, duration, period)
        : t('went down {0} times in {1}', stops.length, duration),
      fix: (deployment) =>
        checkLauncherLog(
          deployment,
          servers,
          t(
            'Find out what keeps ending {0}: a liveness probe, a supervisor or the OOM killer. Check journalctl on their hosts, or the events of their pods.',
            formatServerList(servers),
          ),
        ),
      evidence: [...stops.slice(0, servers.length + 1), last].map(({ cause }) =>
        cause.evidence.findLast(Boolean),
      ),
    };
  },
};
