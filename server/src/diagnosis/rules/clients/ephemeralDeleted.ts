import { t } from '#translate';
import { sentences } from '../../../advice/step.ts';
import { parentPath } from '../../../zookeeper/znodes.ts';
import { compareNames } from '../../../facts/pauses/gcNodes.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { formatNameList } from '../../../facts/names.ts';
import { clientsOf } from '../../../facts/sessions/clientLogs.ts';
import { clientText, withClientAddresses } from '../../../facts/storage/writes.ts';
import { changesBeforeFailures } from '../../../facts/znodes/failedRequests.ts';
import { findForeignDeletes, type ForeignDelete, wasHeld } from '../../../facts/znodes/foreignDeletes.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import type { ProblemFinding, Rule } from '../../rule.ts';

const MAX_NAMES = 3;
/** A parent with this many deletions, most of them soon after the creation, is a queue. */
const MIN_QUEUE_ITEMS = 20;

export const ephemeralDeleted: Rule = {
  id: 'client-request/ephemeral-deleted',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: "A client deleted another client's ephemeral znode",
    evidence:
      'The transaction log shows one session creating an ephemeral znode, and another deleting it. There must be a sign of harm: another session took its place, its owner had to create it again, or a request failed on it. It does not count if the owner expired within its timeout, if both sessions are of one application, or if the znodes are consumed at once, as in a queue.',
    lookalike:
      "A step of the application's protocol, as when Kafka's migration to KRaft replaces `/controller` with a persistent znode.",
    fix: 'Find out why that client deletes the path, and stop it. Check that the owners noticed the loss of their lock or registration.',
  },
  async problems(cluster) {
    const { addresses } = cluster.ensemble;
    const deleterOf = ({ deletion }: ForeignDelete): string | undefined =>
      addresses.clientOf(deletion.session);
    // An application that was restarted may remove what its earlier session left.
    const deletes = (await findForeignDeletes(cluster)).filter(
      (found) =>
        deleterOf(found) === undefined || deleterOf(found) !== addresses.clientOf(found.creation.session),
    );
    const byParent = Map.groupBy(deletes, parentOf);
    const queues = new Set([...byParent].flatMap(([parent, own]) => (isQueue(own) ? parent : [])));
    const failures = deletes.length > 0 ? [...(await changesBeforeFailures(cluster)).values()] : [];
    const missed = new Set(failures.flatMap(({ kind, path }) => (kind === 'delete' ? path : [])));
    const harmful = new Set(
      deletes.filter(({ path, isReplaced }) => isReplaced ?? missed.has(path)).map(sweepOf),
    );
    const byDeleter = Map.groupBy(
      deletes.filter((found) => !queues.has(parentOf(found)) && harmful.has(sweepOf(found))),
      deleterOf,
    );
    return Promise.all([...byDeleter.values()].map((group) => describeDeletes(group, cluster)));
  },
};

const parentOf = ({ path }: ForeignDelete): string => parentPath(path);

/** One session's deletions under one parent are judged together. */
const sweepOf = (found: ForeignDelete): string => `${found.deletion.session} ${parentOf(found)}`;

const isQueue = (deletes: readonly ForeignDelete[]): boolean =>
  deletes.length >= MIN_QUEUE_ITEMS && deletes.filter(wasHeld).length < deletes.length / 2;

async function describeDeletes(deletes: readonly ForeignDelete[], cluster: Cluster): Promise<ProblemFinding> {
  const [first, last] = [deletes[0], deletes.at(-1)] as [ForeignDelete, ForeignDelete];
  const deleters = await clientNames(
    deletes.map(({ deletion }) => deletion.session),
    cluster,
  );
  const owners = await clientNames(
    deletes.map(({ creation }) => creation.session),
    cluster,
  );
  const parents = [...new Set(deletes.map(parentOf))].map((parent) => quoteLog(parent));
  const subject = cluster.ensemble.addresses.clientOf(first.deletion.session);
  const places = formatNameList(parents, MAX_NAMES);
  const logName = clientsOf(cluster)
    .find(({ name }) => name === deleters)
    ?.log.path?.split(/[/\\]/)
    .at(-1);
  // A client's name keeps its case.
  const actor = deleters.replace(/^session /, 'Session ');
  return {
    certainty: 'proven',
    servers: [],
    subject: parents.length === 1 ? parentOf(first) : (subject ?? first.deletion.session),
    from: first.deletion.at,
    to: last.deletion.at,
    count: deletes.length,
    occurrences: deletes.map(({ deletion }) => deletion),
    affectsOthers: true,
    describeOccurrence: (index) => describeDeletes(deletes.slice(index, index + 1), cluster),
    label: t('Ephemeral znode deleted'),
    sentences:
      deletes.length === 1
        ? [
            t('{0} deleted the ephemeral znode {1} of {2}.', actor, quoteLog(first.path), owners),
            t('Its session was still open, so the owner may not have noticed.'),
          ]
        : [
            t('{0} deleted {1} ephemeral znodes of {2} under {3}.', actor, deletes.length, owners, places),
            t('Their sessions were still open, so the owners may not have noticed.'),
          ],
    evidence: [
      asEvidence(first.deletion, t('another session deleted it'), deletes.length),
      asEvidence(first.creation, t('the owner created the ephemeral znode')),
    ],
    fix: () => [
      sentences(
        t('Unless this was intended, find out why {0} deleted under {1}.', deleters, places),
        logName
          ? t(
              'Look in its log {0} for a changed setting or a cleanup job before the first deletion.',
              quoteLog(logName),
            )
          : t('Look for a changed setting or a cleanup job before the first deletion.'),
      ),
      t('Check that the owners do not still act on a lock or registration that they lost.'),
    ],
  };
}

/** Lists the clients of some sessions by name, or else by session and address. */
async function clientNames(sessions: readonly string[], cluster: Cluster): Promise<string> {
  const { addresses } = cluster.ensemble;
  const byClient = [...Map.groupBy(sessions, (session) => addresses.clientOf(session) ?? session)].sort(
    ([a], [b]) => compareNames(a, b),
  );
  const shown = await withClientAddresses(
    byClient.slice(0, MAX_NAMES).map(([, [session = '']]) => ({ session })),
    cluster,
  );
  const names = byClient.map(([name], index) => {
    const client = shown[index];
    return client && client.clientName === undefined ? t('session {0}', clientText(client)) : name;
  });
  return formatNameList(names, MAX_NAMES);
}
