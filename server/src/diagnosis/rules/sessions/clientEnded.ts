import { t } from '#translate';
import { askWhatRan, sentences, type Steps } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { clientEndEvidence, clientEndSentence, quotedReport } from '../../../facts/ends/clientEndTexts.ts';
import {
  CLEANUP_MS,
  type ClientEnd,
  findClientEnds,
  systemLogOfClient,
} from '../../../facts/ends/clientEnds.ts';
import { asEvidence, withRole } from '../../../facts/evidence.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import type { ClientNotice } from '../../../facts/sessions/clientLogs.ts';
import {
  clientEvidence,
  type Disruption,
  expiryEvidence,
  expiryOf,
  refusalOf,
} from '../../../facts/sessions/disruption.ts';
import { reactionsIn } from '../../../facts/sessions/reactions.ts';
import { connectionErrors, textWithReasons } from '../../../facts/sessions/serverLines.ts';
import { shift } from '../../../log/instant.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { Rule, SessionFinding } from '../../rule.ts';
import { ownerSessionOf } from '../clientLog/programFaults.ts';

const MEMORY_ENDS: readonly ClientEnd['how'][] = ['java-memory', 'native-memory'];

export const clientEnded: Rule = {
  id: 'client-ended/not-closed',
  kind: 'clients',
  harmsClients: true,
  isOrdinaryForClients: true,
  doc: {
    title: 'The client ended without closing its session',
    evidence:
      "`Unable to read additional data from client` one timeout before the expiry, and the client never comes back. Or the client's log just ends. The reason is quoted from systemd, the kernel, the JVM's output or the client's last error. A restart that fails on a znode of that session is part of the finding.",
    lookalike:
      'A proxy or firewall that closed the connection. A client that lives on tries the other servers, so this needs all their logs, or the end of its own.',
    fix: 'Find out why the process ended: the OOM killer, `kill -9`, a crash. Close the ZooKeeper client at shutdown, so that its ephemeral znodes go at once.',
  },
  async whyDisrupted(disruption, cluster) {
    const { client, id } = disruption;
    const blocked = client?.notices.filter((line) => id !== undefined && ownerSessionOf(line) === id) ?? [];
    const finding = await findEnd(disruption, cluster, blocked.length > 0);
    return finding && withFailedRestart(finding, blocked, disruption);
  },
};

/** Adds the starts that failed because the session of the ended process still owned their znode. */
function withFailedRestart(
  finding: SessionFinding,
  lines: readonly ClientNotice[],
  disruption: Disruption,
): SessionFinding {
  const [first] = lines;
  if (!first?.fault) return finding;
  const { fault, path, text, at } = first;
  const reactions = reactionsIn(disruption.client, [{ from: at, to: at }], 'connection');
  const failure = clientEvidence(first, disruption, t('a request failed'));
  return {
    ...finding,
    variant: `${finding.variant} restart`,
    detail: sentences(
      finding.detail,
      ...fault.explain(quoteLog(path ?? text), { isOwnZnode: true }),
      ...reactions.map(({ sentence }) => sentence),
    ),
    fix: (deployment, servers) => [fault.fix({ isOwnZnode: true }), finding.fix(deployment, servers)],
    evidence: [
      ...finding.evidence,
      ...[failure && { ...failure, count: lines.length }, ...reactions.map(({ evidence }) => evidence)].map(
        (line) => withRole('effect', line),
      ),
    ],
    accountsFor: lines,
  };
}

/** Finds a server's last line about a connection that the client's side closed before the expiry. */
async function findHangUp(
  disruption: Disruption,
  expiredAt: number,
  cluster: Cluster,
): Promise<Message | undefined> {
  // A running client also closes its connection, after two thirds of its timeout without an answer.
  const endedBy = expiredAt - (disruption.client ? 0 : (disruption.timeoutMs ?? 0) / 3);
  return (await connectionErrors(disruption, cluster)).findLast(
    (error) =>
      error.at <= endedBy && /Unable to read additional data|Connection reset/.test(textWithReasons(error)),
  );
}

async function findEnd(
  disruption: Disruption,
  cluster: Cluster,
  hasRestarted: boolean,
): Promise<SessionFinding | undefined> {
  const { events, life, client, from } = disruption;
  const expiry = expiryOf(disruption);
  if (!expiry || events.length > 0 || refusalOf(disruption)) return undefined;
  const hangUp = await findHangUp(disruption, expiry.at, cluster);
  const hasLogEnded = client !== undefined && client.span.to <= from + 2 * disruption.tickMs;
  const since = hangUp?.at ?? from;
  const hasReconnected = life.some(
    ({ kind, at }) => at > since && /^(?:moved|renewing|established)$/.test(kind),
  );
  if (hasReconnected) return undefined;
  // A client pings three times in each timeout.
  const latest = hangUp?.at ?? shift(from, (disruption.timeoutMs ?? 0) / 3);
  const span = {
    from: shift(since, -disruption.tickMs),
    to: shift(latest, CLEANUP_MS),
    since: disruption.startedAt ?? from,
    closedAt: hangUp?.at,
  };
  const [end, next] = client ? await findClientEnds(client, span, cluster) : [];
  const evidence = [asEvidence(hangUp, t("the client's socket was closed")), expiryEvidence(disruption)];
  if (client && end) {
    const [text, fix] = describeEnd(end);
    return {
      certainty: 'likely',
      servers: [],
      label: MEMORY_ENDS.includes(end.how) ? t('Client out of memory') : t('Client ended'),
      variant: end.how,
      text,
      detail: clientEndSentence(end, client.name),
      fix: () => fix,
      evidence: [
        withRole('cause', clientEndEvidence(end, client)),
        clientEndEvidence(next, client),
        ...evidence,
      ],
    };
  }
  if (!hangUp && !hasLogEnded && !hasRestarted) return undefined;
  const syslog = client && (await systemLogOfClient(client, since, cluster));
  // A client that is still running tries the other servers, which only their logs show.
  const isKnownGone =
    hasLogEnded ||
    hasRestarted ||
    cluster.servers.filter(({ logs }) => logs.length > 0).length >= cluster.voters;
  const findWhatEnded = syslog
    ? askWhatRan(t('Look for what ended the client around this time in {0}.', syslog.label))
    : t('Find out why the client process ended (OOM killer, kill -9, crash).');
  return {
    certainty: hasRestarted || (hangUp && isKnownGone) ? 'likely' : 'possible',
    guess: {
      label: t('Client did not return'),
      text: hangUp
        ? t('its connection was closed, and no new one was logged')
        : t('the client stopped logging and sending pings'),
      suspects: t('a client that ended or froze, or a proxy or firewall that closed its connection'),
      checks: () => [
        t(
          "Check whether the client's process kept running. If it did, check what lies between it and the servers.",
        ),
        findWhatEnded,
      ],
    },
    servers: [],
    label: t('Client ended'),
    text: t('the client ended without closing its session'),
    ...(hasLogEnded && { detail: t('Its log ends before the expiry.') }),
    fix: () => [findWhatEnded, closeAtShutdown()],
    evidence,
  };
}

const closeAtShutdown = (): string =>
  t('Close the ZooKeeper client at shutdown, so that its ephemeral znodes are deleted at once.');

function describeEnd({ how, stop, line }: ClientEnd): [text: string, fix: Steps] {
  if (stop === 'timed-out')
    return [
      t('the client was killed by systemd after a slow stop'),
      t('Find out why the client is slow to stop, or raise TimeoutStopSec in its unit.'),
    ];
  const memoryFix = t("Compare the client's memory use with the limits of its JVM, its unit and its host.");
  switch (how) {
    case 'java-memory':
    case 'native-memory':
      return [
        t('the client ran out of memory'),
        /heap space|GC overhead/.test(line.text)
          ? t(
              "Find out what filled the client's heap (-XX:+HeapDumpOnOutOfMemoryError). Raise its -Xmx if the host has memory to spare.",
            )
          : memoryFix,
      ];
    case 'oom-kill':
      return [t('the client was killed by the OOM killer'), memoryFix];
    case 'jvm-crash':
      return [t('the client crashed'), t("Look up the problematic frame of the JVM's crash report.")];
    case 'sigkill':
      return [
        t('the client was killed with SIGKILL'),
        [
          askWhatRan(t('Find out which user or script killed the client.')),
          t('SIGKILL can also come from the OOM killer or from -XX:OnOutOfMemoryError. Rule these out.'),
        ],
      ];
    case 'error':
      return [
        t('the client exited with an error'),
        t("Fix the client's last error: {0}.", quotedReport(line)),
      ];
    case 'failed':
      return [
        t('the client exited with an error'),
        t("No error was found at the end of the client's log. Check its console output."),
      ];
    case 'probe':
    case 'sigterm':
      return [t('the client was stopped without closing its session'), closeAtShutdown()];
  }
}
