import { t } from '#translate';
import { type Cluster, isPartlyLogged, type Server } from '../cluster.ts';
import { formatServerList } from '../names.ts';
import { settingsOf } from '../setup/settings.ts';
import type { ServerOutage } from '../state/outages/outages.ts';

/** A sentence that asks for files, and the servers that have them. These are undefined if not all are known. */
export interface FileRequest {
  readonly text: string;
  readonly logsOf: readonly Server[] | undefined;
}

/**
 * Asks the user for the missing files of some servers. Undefined if none is
 * missing. It covers their server logs at the time of the outage, and their GC log or zoo.cfg (`extraKind`).
 * With `hasUnknownPeers`, it also asks for the logs of servers that no log names.
 */
export function askForFiles(
  servers: readonly Server[],
  extraKind: 'gc' | 'config',
  { outage, cluster, hasUnknownPeers }: { outage: ServerOutage; cluster: Cluster; hasUnknownPeers?: boolean },
): FileRequest | undefined {
  const atWarn = servers.filter(({ coverage }) => coverage === 'warnings');
  // A log that is not used after a clock step is complete all the same.
  const used = servers.filter(({ clockSteppedAt }) => clockSteppedAt === undefined);
  const withoutLog = used.filter((server) => lacksLog(server, outage, cluster));
  const cutShort = used.filter(
    (server) => !withoutLog.includes(server) && endsEarly(server, outage, cluster),
  );
  const withoutExtraFile = servers.filter((server) =>
    extraKind === 'gc' ? server.gcLogs.length === 0 : !settingsOf(server, cluster),
  );
  const [first, ...more] = [
    withoutLog.length > 0 && t('the complete server log of {0} for that time', formatServerList(withoutLog)),
    cutShort.length > 0 && t('the rest of the server log of {0}', formatServerList(cutShort)),
    hasUnknownPeers && t('the logs of the other servers'),
    withoutExtraFile.length > 0 &&
      (extraKind === 'gc'
        ? t('the GC log of {0}', formatServerList(withoutExtraFile))
        : t('zoo.cfg of {0}', formatServerList(withoutExtraFile))),
  ].filter((file) => typeof file === 'string');
  const request =
    first &&
    t(
      'Add {0}.',
      more.reduce((all, next) => t('{0}, and {1}', all, next), first),
    );
  const incomplete = new Set([...atWarn, ...withoutLog, ...cutShort, ...withoutExtraFile]);
  const logsOf = hasUnknownPeers ? undefined : [...incomplete];
  if (atWarn.length === 0) return request ? { text: request, logsOf } : undefined;
  const level = t(
    'The log of {0} has only warnings. Add the unfiltered log, or log at level INFO from now on.',
    formatServerList(atWarn),
  );
  return { text: request ? t('{0} {1}', level, request) : level, logsOf };
}

/** Whether a server log that may explain an outage was not collected. Other checks can then wait. */
export const isLogUncollected = (
  servers: readonly Server[],
  outage: ServerOutage,
  cluster: Cluster,
): boolean => servers.some((server) => server.coverage === 'none' || endsEarly(server, outage, cluster));

const lacksLog = (server: Server, outage: ServerOutage, cluster: Cluster): boolean =>
  server.coverage !== 'warnings' && !hasLogOf(outage, server, cluster);

/** Whether a server rejoined after its own log ends. It logged that, so the copy is incomplete. */
function endsEarly(server: Server, outage: ServerOutage, { ensemble }: Cluster): boolean {
  if (server !== outage.server || server.coverage !== 'complete' || outage.isOpen) return false;
  const last = ensemble.members.find(({ node }) => node.name === server.node)?.periods.at(-1);
  return last !== undefined && last.to < outage.to;
}

/** Whether a server has an unfiltered log that began before the outage, and does not end long before it. */
function hasLogOf(
  { from, server: outageServer }: ServerOutage,
  server: Server,
  { ensemble }: Cluster,
): boolean {
  const periods = ensemble.members.find(({ node }) => node.name === server.node)?.periods ?? [];
  const [begins = Infinity, ends = -Infinity] = [periods[0]?.from, periods.at(-1)?.to];
  return (
    !isPartlyLogged(server) &&
    server.logs.length > 0 &&
    begins <= from + (server === outageServer ? server.timeoutMs : HEALTHY_SILENCE_MS) &&
    ends >= from - HEALTHY_SILENCE_MS
  );
}

/** A healthy server may log nothing for this long, in ms. */
const HEALTHY_SILENCE_MS = 3_600_000;
