import { t } from '#translate';
import { NETWORK_FAILURES } from '../../../zookeeper/exceptions/networkFailures.ts';
import {
  type ExceptionReading,
  exceptionTexts,
  isOwnFault,
  thrownIn,
} from '../../../zookeeper/exceptions/readException.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence, textOfRecord } from '../../../facts/evidence.ts';
import {
  clientExcerptsOf,
  clientLinesIn,
  concernsZooKeeper,
  type Excerpt,
  excerptFrom,
  type ExcerptRecord,
  excerptsOf,
} from '../../../facts/excerpts/excerptRecords.ts';
import { reachMsOf } from '../../../facts/excerpts/shortExcerpts.ts';
import { whyHarmless } from '../../../facts/messages/harmless.ts';
import type { WarningGroup } from '../../../facts/messages/repeatedWarnings.ts';
import { loggingClassOf } from '../../../facts/messages/stackTrace.ts';
import { serverName } from '../../../facts/names.ts';
import { lastAddressIn } from '../../../facts/peers/addresses.ts';
import { thrownAt } from '../../../facts/sessions/clientLogs.ts';
import { clientEvidence } from '../../../facts/sessions/disruption.ts';
import { FAILURES } from '../../../facts/sessions/episodes.ts';
import { only } from '../../../log/lists.ts';
import { weightOf } from '../../../log/record.ts';
import { serverSentence } from '../../errorRule.ts';
import type { Diagnosed, ProblemFinding } from '../../rule.ts';
import { EXCEPTION_RULES } from './index.ts';
import { failedPhrase, searchForException } from './texts.ts';

/** Whether an excerpt ends too long before another to be about the same event. */
function endsLongBefore(a: Excerpt, b: Excerpt, cluster: Cluster): boolean {
  const end = a.records.at(-1)?.at;
  const start = b.records[0]?.at;
  return end !== undefined && start !== undefined && start - end > reachMsOf(cluster);
}

type FailedRecord = ExcerptRecord & { readonly exception: ExceptionReading };

/** Finds the exceptions of short excerpts, once for each kind of failure. */
export async function exceptionProblems(cluster: Cluster): Promise<Diagnosed<ProblemFinding>[]> {
  const excerpts = (await excerptsOf(cluster)).filter(({ records }) => records.length > 0);
  return [...new Set([...excerpts, ...(await clientExcerptsOf(cluster))])].flatMap((excerpt) => {
    const { server, client } = excerpt;
    const losses = client?.events.filter(({ kind }) => FAILURES.has(kind)) ?? [];
    const isExplained = ({ exception: { failure } }: FailedRecord): boolean =>
      losses.some((loss) => thrownAt(loss)?.failure?.category === failure?.category);
    const failed = excerpt.records
      .filter((record) => hasFailed(record, excerpt))
      // For a single server, `peerUnresolved` has judged these, in a log of any size.
      .filter((record) => cluster.servers.length > 1 || !isPeerLookup(record))
      .filter(
        (record) =>
          !clientLinesIn(record, client).some(
            (line) => FAILURES.has(line.kind) || line.code === 'LoginFailed',
          ),
      );
    const causes = failed.filter((record) => record.exception.failure?.category && !isExplained(record));
    // With several whole logs, the rules have compared both ends, and found the symptoms harmless.
    const near = excerpts.filter(
      (other) => !endsLongBefore(other, excerpt, cluster) && !endsLongBefore(excerpt, other, cluster),
    );
    const isAlone =
      (only(near) === excerpt || (server && cluster.coverage.isSparse)) &&
      losses.length + causes.length === 0;
    const symptoms = failed.filter(
      ({ exception }) => !exception.failure?.severity || (client && exception.failure.check),
    );
    const chosen = isAlone ? symptoms.filter((record) => clientLinesIn(record, client).length === 0) : causes;
    return [
      ...Map.groupBy(chosen, ({ exception: { failure } }) => failure?.category ?? failure).values(),
    ].map((records) => describe(records, excerpt));
  });
}

/**
 * Reports the exceptions in longer logs that healthy servers never log, once for each kind of failure. `groups`
 * are the warnings that no finding explains.
 */
export async function faultProblems(groups: readonly WarningGroup[]): Promise<Diagnosed<ProblemFinding>[]> {
  const problems: Diagnosed<ProblemFinding>[] = [];
  const candidates = groups.filter(({ template }) => {
    const failure = thrownIn([template])?.failure;
    return failure && !failure.severity;
  });
  for (const { servers, at, to, count } of candidates.toSorted((a, b) => a.from - b.from))
    for (const server of servers) {
      const [record] = await excerptFrom(server, at);
      const excerpt = { server, records: [] };
      if (!record || !hasFailed(record, excerpt) || !isNeverRoutine(record)) continue;
      const problem = describe([record], excerpt);
      if (!problems.some(({ id }) => id === problem.id))
        problems.push({ ...problem, servers: [...servers], to, count });
    }
  return problems;
}

/** Whether neither a client nor the restart of a peer can cause an exception. */
function isNeverRoutine(record: FailedRecord): boolean {
  const { failure, actor } = record.exception;
  return (
    isOwnFault(failure) ||
    (failure?.category === 'auth' && loggingClassOf(record) === 'Login') ||
    // The leader has just been elected, so its host was up.
    (failure === NETWORK_FAILURES.connectTimeout && actor === 'learner')
  );
}

/** Whether a record has an exception that may matter. */
export const hasFailed = (record: ExcerptRecord, excerpt: Excerpt): record is FailedRecord =>
  record.exception !== undefined &&
  weightOf(record.level ?? 'WARN') >= weightOf(record.exception.failure?.category ? 'INFO' : 'WARN') &&
  concernsZooKeeper(record, excerpt) &&
  whyHarmless(record) === undefined &&
  // Peers and their names come and go while an ensemble starts.
  !(record.kind === 'peer-unreachable' && recoveryAfter(record, excerpt));

/** Whether the name of a peer did not resolve. That proves no DNS fault: a stopped pod has no DNS record. */
const isPeerLookup = ({ kind, message, exception }: FailedRecord): boolean =>
  exception.failure?.category === 'dns' &&
  (kind === 'peer-name-unresolved' ||
    (kind === 'peer-unreachable' && lastAddressIn(message)?.name !== undefined));

const recoveryAfter = ({ at }: ExcerptRecord, { records }: Excerpt): ExcerptRecord | undefined =>
  records.find(
    (other) =>
      other.at > at &&
      (other.kind === 'serving-began' || other.message.startsWith('Successfully connected to leader')),
  );

function nameOf({ exception, fields }: FailedRecord, { server, client }: Excerpt): string {
  if (exception.actor === 'client') return t('the client');
  if (server) return serverName({ ...server, myid: Number(fields['myid']) || server.myid });
  if (exception.actor) return t('the server');
  return client?.library ? t('the client') : t('the application');
}

function describe(records: readonly FailedRecord[], excerpt: Excerpt): Diagnosed<ProblemFinding> {
  const { server, client } = excerpt;
  const [first, last] = [records[0], records.at(-1)] as [FailedRecord, FailedRecord];
  const { exception } = first;
  const actor = exception.actor ?? (server ? 'server' : 'client');
  const { title, meaning, check } = exceptionTexts(exception, actor);
  const { id, kind } = EXCEPTION_RULES[exception.failure?.category ?? 'unknown'];
  const recovery = actor === 'learner' && recoveryAfter(last, excerpt);
  const evidence = client
    ? clientEvidence({ ...first, text: textOfRecord(first) }, { client }, title)
    : asEvidence(first, title);
  return {
    id,
    kind,
    certainty: 'proven',
    servers: server && actor !== 'client' ? [server] : [],
    label: title,
    sentences: [
      serverSentence(nameOf(first, excerpt), failedPhrase(exception)),
      meaning ?? t('This exception is not known.'),
      recovery && t('A later attempt succeeded.'),
    ],
    fix: () => check ?? searchForException(exception),
    from: first.at,
    to: last.at,
    count: records.length,
    evidence: [evidence && records.length > 1 ? { ...evidence, count: records.length } : evidence],
  };
}
