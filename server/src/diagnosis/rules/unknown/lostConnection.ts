import { t } from '#translate';
import { enablePauseMonitor, recordNextTime } from '../../../advice/collect.ts';
import { askForLogs, sentences } from '../../../advice/step.ts';
import { askForFiles, type FileRequest, isLogUncollected } from '../../../facts/attachments/missingFiles.ts';
import { type Cluster, isAnonymous, type Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import {
  type ExcerptRecord,
  excerptFrom,
  excerptsOf,
  recordsOfServer,
} from '../../../facts/excerpts/excerptRecords.ts';
import { leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { loggingClassOf } from '../../../facts/messages/stackTrace.ts';
import { serverName, capitalised } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { periodsBegunIn } from '../../../facts/state/roles/periods.ts';
import type { LineLocation } from '../../../protocol/incidents.ts';
import { isSameLine } from '../../../protocol/lineLocation.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import { exceptionTexts, readException } from '../../../zookeeper/exceptions/readException.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

export const lostConnection: Rule = {
  id: 'unknown/lost-connection',
  kind: 'unknown',
  doc: {
    title: 'A server lost its leader or its followers',
    evidence: 'The connection ended, and no other rule applies.',
    fix: 'Add the complete server logs and the GC logs of both ends. [Collect evidence](#collect-evidence) for the next time: the pause monitor logs freezes, and a script records packets and kernel messages.',
  },
  async whyDown(outage, cluster) {
    const { server, lostRole, dropouts = [] } = outage;
    const connection = dropouts.find(({ learner }) => learner === server) ?? dropouts[0];
    const line = connection?.leaderLines[0] ?? connection?.learnerLines[0];
    const { lost, leader } = leaderLinkOf(outage, cluster);
    const { leader: leaderId, keptLeading } = cluster.followedLeaders.get(lostRole) ?? {};
    const isLeader = lostRole.role === 'leading';
    const reason = isLeader ? undefined : /java\.lang\.\w{0,60}Exception: (.+)/.exec(lost?.text ?? '')?.[1];
    const peers = cluster.members.filter((other) => other !== server && !isAnonymous(other));
    const isOtherEnd = (peer: Server): boolean =>
      isLeader || peer === leader || (leaderId !== undefined && peer.myid === leaderId);
    const involved = [server, ...(peers.some(isOtherEnd) ? peers.filter(isOtherEnd) : peers)];
    const describeLoss = (): string => {
      if (isLeader) return t('lost its followers');
      if (connection?.learnerLines[0]?.kind === 'connect-failed') return t('could not connect to the leader');
      if (reason === undefined) return t('lost the connection to the leader');
      return t('disconnected from the leader ({0})', reason);
    };
    const verbPhrase = describeLoss();
    const missingLogs = (): string | FileRequest | undefined => {
      if (involved.length > 1 && involved.some(({ isUnnamed, myid }) => isUnnamed && myid === undefined))
        return t('Add the complete server logs and the GC logs of both ends for that time.');
      if (cluster.coverage.isSparse && !isLeader && !peers.some(isOtherEnd))
        return t('Add the complete server log and the GC log of {0} and of the leader.', serverName(server));
      const hasUnknownPeers = involved.length === 1 && cluster.servers.length < 2;
      return askForFiles(involved, 'gc', { outage, cluster, hasUnknownPeers });
    };
    const { detail, check } = keptLeading ? {} : await excerptTexts(outage, line ?? lost, cluster);
    const finding: OutageFinding = {
      certainty: 'possible',
      isSymptom: true,
      servers: [],
      label: isLeader ? t('Leader lost') : t('Dropped out'),
      verbPhrase,
      ...(detail && { detail }),
      fix: (deployment) => [
        check,
        askForLogs(missingLogs()),
        !isLogUncollected(involved, outage, cluster) && enablePauseMonitor(deployment, involved),
        recordNextTime(deployment, involved),
      ],
      evidence: [
        troubleEvidence(lost, cluster) ??
          asEvidence(line, t('{server} {did}', { server: serverName(server), did: verbPhrase })),
      ],
    };
    // A leader that outlasts the loss of this server may still step down before it is back.
    const hasSteppedDown = peers.some(
      (peer) => peer.myid === leaderId && periodsBegunIn(peer, 'looking', outage).length > 0,
    );
    if (leaderId === undefined || !keptLeading || hasSteppedDown)
      return { ...finding, isEffect: true, ...(reason !== undefined && { label: t('Disconnected') }) };
    return {
      ...finding,
      servers: [server],
      verbPhrase: t('lost the connection to server {0}, which remained the leader', leaderId),
    };
  },
};

/** A role that begins later than this may belong to another event, in ms. */
const MAX_ELECTION_MS = 300_000;

/** In the output of `grep Exception`, the exceptions of later records stand below the record's own. */
function ownException(record: ExcerptRecord | undefined): ExcerptRecord['exception'] {
  if (!record?.exception) return undefined;
  const { exception, message, fields, causes = [] } = record;
  const first = fields['exception'];
  const own = [message, first, ...causes].join('\n');
  return first === undefined || own.includes(exception.text)
    ? exception
    : readException([message, String(first)], loggingClassOf(record));
}

/** Says what the exception in a single log means. Of a short excerpt, it adds what came just before and after. */
async function excerptTexts(
  { server, from, dropouts }: ServerOutage,
  loss: LineLocation | undefined,
  cluster: Cluster,
): Promise<{ readonly detail?: string; readonly check?: string | undefined }> {
  const records = (await excerptsOf(cluster)).flatMap((excerpt) => excerpt.records);
  if (records.length === 0 && cluster.servers.length === 1)
    records.push(...(await excerptFrom(server, loss)));
  const others = records.filter(({ uri }) => uri !== loss?.uri);
  if (records.length === 0) return {};
  const isAlone = others.every(({ at }) => Math.abs(at - from) > MAX_ELECTION_MS);
  const exception = isAlone ? ownException(records.find((record) => isSameLine(record, loss))) : undefined;
  // With the lines of both ends, or of several learners, the incident says more than one exception can.
  const sides = dropouts?.flatMap(({ leaderLines, learnerLines }) =>
    [leaderLines[0] ?? [], learnerLines[0] ?? []].flat(),
  );
  const { meaning, check } =
    exception?.failure?.check && (sides?.length ?? 1) === 1 ? exceptionTexts(exception, exception.actor) : {};
  const next = (await recordsOfServer(server, cluster)).find(
    ({ kind, at }) => kind === 'serving-began' && at > from && at - from <= MAX_ELECTION_MS,
  );
  const takeover =
    dropouts &&
    next &&
    /leading|Have quorum/.test(next.message) &&
    t('{0} then became the leader.', capitalised(serverName(server)));
  const expiry = records.findLast(
    ({ kind, at }) => kind === 'session-expired' && at < from && from - at <= server.timeoutMs,
  );
  const expired =
    expiry &&
    t(
      'Session {0} expired {1} before the dropout.',
      cluster.ensemble.addresses.withClientNames(String(expiry.fields['sessionId'])),
      formatDuration(from - expiry.at),
    );
  return { detail: sentences(meaning, dropouts && expired, takeover), check };
}
