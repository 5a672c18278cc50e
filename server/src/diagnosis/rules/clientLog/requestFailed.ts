import { t } from '#translate';
import type { Sentences } from '../../../advice/step.ts';
import { errorCodeOf } from '../../../zookeeper/exceptions/errorCodes.ts';
import { SECURITY_FAILURES } from '../../../zookeeper/exceptions/securityFailures.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { clientExcerptsOf } from '../../../facts/excerpts/excerptRecords.ts';
import { capitalised } from '../../../facts/names.ts';
import { clientsOf, type ClientNotice } from '../../../facts/sessions/clientLogs.ts';
import { changesBeforeFailures } from '../../../facts/znodes/failedRequests.ts';
import { diagnosedHistory } from '../../../facts/znodes/transactionHistory.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { Rule } from '../../rule.ts';
import { type DescribedChange, requestProblem } from './requestProblem.ts';

/** The codes that other rules report. */
const OTHER_CODES = new Set(['NoAuth', 'ConnectionLoss', 'SessionExpired', 'OperationTimeout']);

/** Says what a code means, and what to check. `wasSearched` is true if there are transaction logs. */
function textsOf(
  { code, path }: ClientNotice,
  change?: DescribedChange,
  wasSearched = false,
): readonly [sentences: Sentences, fix: string] | undefined {
  const { noKeytab } = SECURITY_FAILURES;
  if (code === 'LoginFailed') return [[t(noKeytab.meaning)], t(noKeytab.check)];
  const error = errorCodeOf(code);
  if (!error || OTHER_CODES.has(error.name)) return undefined;
  const summary = path
    ? t('A request for {0} failed with {1}.', quoteLog(path), error.name)
    : t('A request failed with {0}.', error.name);
  if (!change && code === 'NoNode' && path && wasSearched)
    return [
      [summary, t(error.meaning)],
      t(
        'Check the path and the chroot in the connect string, and that the program which creates the znode is running.',
      ),
    ];
  if (!change || code !== 'NoNode') return [[summary, change?.text, t(error.meaning)], t(error.check)];
  return [
    [summary, change.text],
    change.isTransient
      ? t(
          'Ephemeral and sequential znodes come and go. Check that the application expects this one to be gone.',
        )
      : t(
          'Find out whether the deletion was intended. If not, restore the znode as its application documents it.',
        ),
  ];
}

const missingSaslTexts = (): readonly [sentences: Sentences, fix: string] => [
  [
    t(
      'The application reported an authentication failure, because the SASL configuration of its client failed.',
    ),
  ],
  t(
    "If the servers require SASL, correct the Client section of the JAAS file. Otherwise add -Dzookeeper.sasl.client=false to the JVM options of the client, or set ZOOKEEPER_SASL_ENABLED=false in Confluent's images.",
  ),
];

/** Names the setting for TTL znodes, if the logs mention them or show a client that has them. */
async function ttlAdvice(cluster: Cluster): Promise<string | false> {
  const clients = clientsOf(cluster);
  const excerpts = await clientExcerptsOf(cluster);
  const mayUseTtl =
    clients.some(({ notices }) => notices.some(({ version }) => version && !/^3\.[0-4]\./.test(version))) ||
    excerpts.some(({ records }) => records.some(({ message }) => /TTL|Ttl|\bttl/.test(message)));
  return mayUseTtl && t('From ZooKeeper 3.5.4, a TTL znode needs extendedTypesEnabled=true on all servers.');
}

/** A program that fails logs the same exception again until it has shut down. */
const RETHROWN_MS = 10_000;

/** Drops the faults that another rule explains, and their repetitions without a path. */
function withoutFaults(notices: readonly ClientNotice[]): ClientNotice[] {
  let last: ClientNotice | undefined;
  return notices.filter((line) => {
    if (line.fault) last = line;
    return (
      !line.fault && !(last && !line.path && line.code === last.code && line.at - last.at <= RETHROWN_MS)
    );
  });
}

export const clientRequestFailed: Rule = {
  id: 'client-request/failed',
  kind: 'clients',
  harmsClients: true,
  isOrdinaryForClients: true,
  doc: {
    title: 'A request of the client failed',
    evidence:
      "`KeeperErrorCode = ` with a code such as `NoNode`, `Unimplemented` or `Quota has exceeded` in the client's log, or `Could not login` with Kerberos. A transaction log shows which session last changed the znode or its parent.",
    fix: 'Check the path, the versions or the credentials, depending on the code.',
  },
  async problems(cluster) {
    const ttlStep = await ttlAdvice(cluster);
    const changes = await changesBeforeFailures(cluster);
    const { logs } = await diagnosedHistory(cluster);
    // Routine tests for a znode must not hide the failures that follow a deletion.
    const keyOf = (line: ClientNotice): string => {
      const change = changes.get(line);
      return `${line.code} ${change?.kind === 'delete' && !change.isTransient}`;
    };
    const groups = clientsOf(cluster).flatMap((client) =>
      [...Map.groupBy(withoutFaults(client.notices), keyOf).values()]
        .filter((lines) => lines[0] && textsOf(lines[0]))
        .map((lines) => ({ client, lines, title: t('a request failed') })),
    );
    const problems = groups.map((group) =>
      requestProblem(group, cluster, (line, change, reason) => {
        const { code = '' } = line;
        const label = t('Request failed ({0})', code);
        const headline = reason?.text && capitalised(t('{0}.', reason.text));
        if (reason)
          return { label, sentences: [headline, textsOf(line)?.[0][0], reason.detail], fix: reason.fix };
        const lacksSasl =
          code === 'AuthFailed' && group.client.notices.some(({ kind }) => kind === 'sasl-not-configured');
        const [sentences = [], fix] =
          (lacksSasl ? missingSaslTexts() : textsOf(line, change, logs.length > 0)) ?? [];
        return { label, sentences, fix: () => [fix, code === 'Unimplemented' && ttlStep] };
      }),
    );
    return (await Promise.all(problems)).flat();
  },
};
