import { t } from '@vscode/l10n';
import {
  checkClientPauses,
  mayRunInJvm,
  sendSrvrFromClient,
  showClientLines,
} from '../../../advice/clients.ts';
import { nameSessionTimeout } from '../../../advice/sessionTimeout.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { clientExcerptsOf } from '../../../facts/excerpts/excerptRecords.ts';
import { podOfClient } from '../../../facts/kubernetes/pods.ts';
import { type ClientLog, type ClientNotice, clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { silencesBeforeSuspensions } from '../../../facts/sessions/clientSilence.ts';
import { FAILURES, MAX_FAILURE_GAP_MS } from '../../../facts/sessions/episodes.ts';
import { reactionsIn } from '../../../facts/sessions/reactions.ts';
import { slowStartsOf } from '../../../facts/sessions/slowStarts.ts';
import { bisect } from '../../../log/bisect.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';
import { withReactions } from '../../withReactions.ts';
import { hasFailed } from '../exceptions/excerptProblems.ts';
import { clientProblem } from './clientProblem.ts';
import { serverLogStep } from './serverLogStep.ts';

export const clientNoConnection: Rule = {
  id: 'unknown/client-no-connection',
  kind: 'unknown',
  doc: {
    title: 'The application reported that it had no connection to ZooKeeper',
    evidence:
      "`ConnectionLoss`, `Session expired`, `State change: SUSPENDED` or a timeout of the application, and no line of ZooKeeper's client that gives the reason.",
    fix: "Send `srvr` from the client's host. Add the lines of `ClientCnxn` from the application's log, and the servers' logs.",
  },
  async problems(cluster) {
    const explained = (await clientExcerptsOf(cluster)).filter((excerpt) =>
      excerpt.records.some(
        (record) =>
          hasFailed(record, excerpt) &&
          record.exception.failure?.category &&
          !wasSuspendedBefore(record, excerpt.client),
      ),
    );
    const problems = clientsOf(cluster)
      .filter(({ events }) => !events.some(({ kind }) => FAILURES.has(kind)))
      .filter((client) => !explained.some((excerpt) => excerpt.client === client))
      .map((client) => findProblem(client, cluster));
    return (await Promise.all(problems)).flat();
  },
};

const wasSuspendedBefore = ({ line }: { readonly line: number }, client: ClientLog | undefined): boolean =>
  client?.events.some((event) => event.state === 'SUSPENDED' && event.line < line) === true;

/** Whether only the application complains, while its client's last line is that of a new connection. */
function isOnlyReported(lines: readonly ClientNotice[], { events }: ClientLog): boolean {
  const own = events.filter(({ library }) => library && library !== 'Curator');
  return lines.every(({ kind, library, at }) => {
    const next = bisect(own.length, (index) => (own[index]?.at ?? Infinity) > at);
    return kind === 'not-connected' && !library && own[next - 1]?.kind === 'established';
  });
}

const isTimeout = ({ code }: ClientNotice): boolean => code === 'OperationTimeout';

async function findProblem(client: ClientLog, cluster: Cluster): Promise<ProblemFinding[]> {
  const silences = await silencesBeforeSuspensions(client);
  const duringStart = new Set(slowStartsOf(client).flatMap(({ complaints }) => complaints));
  const isUnexplained = (line: ClientNotice): boolean =>
    !line.fault &&
    !duringStart.has(line) &&
    !silences.some(({ to }) => to <= line.at && line.at <= to + MAX_FAILURE_GAP_MS);
  const isExpiry = ({ code, state }: ClientNotice): boolean =>
    state === 'LOST' || (code === 'SessionExpired' && !client.knownProgram?.reportsExpiryWhileReconnecting);
  const all = [...client.notices, ...client.events].sort((a, b) => a.at - b.at || a.line - b.line);
  const lines = all
    .filter(isUnexplained)
    .filter(
      (line) =>
        line.state === 'LOST' ||
        line.code === 'SessionExpired' ||
        line.code === 'ConnectionLoss' ||
        isTimeout(line) ||
        line.kind === 'not-connected' ||
        line.state === 'SUSPENDED',
    );
  if (isOnlyReported(lines, client))
    return clientProblem(client, lines, t('the application reports a failure'), ({ at, text }) => ({
      label: t('Reported by the application'),
      sentences: [
        t(
          'The application reported {0}, but its ZooKeeper client logged no lost connection.',
          quoteLog(text),
        ),
        t('A slow reply can cause that.'),
      ],
      fix: () => [checkClientPauses(client), serverLogStep({ from: at, to: at }, cluster)],
    })).map((problem) => withReactions(problem, client));
  const connectString = all.findLast((line) => line.connectString)?.connectString;
  const isBack = all
    .slice(all.lastIndexOf(lines.at(-1) as ClientNotice))
    .some(({ kind, state }) => kind === 'established' || state === 'RECONNECTED');
  const hasExpired = lines.filter(isExpiry).some(({ code }) => code === 'SessionExpired');
  // The Java client fails a request on a closed handle with the same code. A real expiry has more lines.
  const mayBeClosed = lines.every(({ text }) => text.includes('KeeperErrorCode = Session expired'));
  const isLost = lines.some(isExpiry);
  const lost = isLost ? 'session' : 'connection';
  const reactions = reactionsIn(
    client,
    lines.map(({ at }) => ({ from: at, to: at })),
    lost,
  );
  return clientProblem(
    client,
    hasExpired ? lines.filter(isExpiry) : lines,
    t('the application reports a failure'),
    ({ at }) => ({
      label: hasExpired
        ? t('Session expired')
        : isLost
          ? t('Session lost')
          : lines.every(isTimeout)
            ? t('Timed out')
            : t('No connection'),
      sentences: [
        hasExpired
          ? mayBeClosed
            ? t("The client's session had expired, or the application had closed it, as it does at shutdown.")
            : t('The client reported that its session had expired.')
          : isLost
            ? t('The client had no connection to ZooKeeper, and reported that it lost its session.')
            : lines.every(isTimeout)
              ? t('A request of the client got no answer in time.')
              : t('The client reported that it had no connection to ZooKeeper.'),
        connectString && t('Its connect string is {0}.', quoteLog(connectString)),
        t('These lines do not show why.'),
        isBack && t('A later attempt succeeded.'),
      ],
      fix: (deployment) => [
        isLost
          ? checkClientPauses(client)
          : !isBack && sendSrvrFromClient(connectString?.split(/[,/]/)[0], podOfClient(client, cluster)),
        showClientLines(client) ??
          (mayRunInJvm(client) &&
            !client.events.some(({ kind }) => kind === 'connecting') &&
            t(
              "Add the earlier lines of the application's log. Those of ClientCnxn, at level INFO, show each attempt and why it failed.",
            )),
        serverLogStep({ from: at, to: at }, cluster),
        !isLost && reactions.map(({ advice }) => advice?.()),
        (isLost || reactions.length > 0) && nameSessionTimeout(client.knownProgram, deployment),
      ],
    }),
  ).map((problem) => withReactions(problem, client, lost, lines));
}
