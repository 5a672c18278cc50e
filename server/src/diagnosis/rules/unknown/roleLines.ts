import { t } from '#translate';
import { askForLogs, sentences } from '../../../advice/step.ts';
import { askForFiles } from '../../../facts/attachments/missingFiles.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import { capitalised, serverName } from '../../../facts/names.ts';
import { STATE_TOLERANCE_MS } from '../../../facts/state/history/coverage.ts';
import { stepDownsOf } from '../../../facts/state/outages/excerptOutages.ts';
import { NEAR_MS } from '../../../facts/state/outages/failures.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { statedOutages } from '../../../facts/state/outages/statedOutages.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { OutageFinding, Rule } from '../../rule.ts';

const FIX = 'Add the complete server logs and the GC logs for that time.';

export const statedElection: Rule = {
  id: 'unknown/election',
  kind: 'unknown',
  doc: {
    title: 'An excerpt shows only an election',
    evidence:
      'Lines such as `Not sufficient followers synced`, `Peer state changed: looking` or a long `LEADER ELECTION TOOK`, and none that says why.',
    fix: FIX,
  },
  async whyDown(outage, cluster) {
    const { server, lostRole, nextRole, stated } = outage;
    const mayHaveSteppedDown = lostRole.role === 'leading' && (stated ?? cluster.coverage.isSparse);
    const stepDowns = mayHaveSteppedDown ? await stepDownsOf(server) : [];
    const line = stepDowns.find(({ at }) => Math.abs(at - nextRole.from) <= NEAR_MS);
    if (line) return describeStepDown(line, outage, cluster);
    return stated?.lacksLoss === false
      ? findingOf(outage, cluster, t('Looked for a leader'), t('looked for a leader'))
      : undefined;
  },
};

export const statedRole: Rule = {
  id: 'unknown/new-role',
  kind: 'unknown',
  doc: {
    title: 'An excerpt shows only a new role',
    evidence: 'A grep of role changes has no line about the end of the previous role. A restart logs none.',
    fix: FIX,
  },
  whyDown(outage, cluster) {
    if (!outage.stated?.lacksLoss) return undefined;
    if (outage.stated.nextRole)
      return findingOf(outage, cluster, t('Rejoined'), t('rejoined, possibly after a restart'));
    return findingOf(outage, cluster, t('Tried to join'), t('tried to join, possibly after a restart'));
  },
};

function describeStepDown(line: Message, outage: ServerOutage, cluster: Cluster): OutageFinding {
  const verbPhrase = t('stepped down because it had too few followers');
  const finding = findingOf(outage, cluster, t('Leader stepped down'), verbPhrase);
  return {
    ...finding,
    // The fault may be with its followers.
    isEffect: true,
    fix: (deployment, servers) => [
      t(
        'Check whether the followers were running at that time. If they were, check the leader for a pause, and the network between them.',
      ),
      finding.fix(deployment, servers),
    ],
    evidence: [asEvidence(line, t('{server} {did}', { server: serverName(outage.server), did: verbPhrase }))],
  };
}

function findingOf(outage: ServerOutage, cluster: Cluster, label: string, verbPhrase: string): OutageFinding {
  const { server, stated } = outage;
  const { servers } = cluster;
  const { uri = '', line } = stated?.begin ?? {};
  const detail = stated?.lacksLoss ? '' : outcomeOf(outage, cluster);
  return {
    certainty: 'possible',
    isSymptom: true,
    servers: [],
    label,
    verbPhrase,
    ...(detail && { detail }),
    fix: () =>
      askForLogs(askForFiles(servers, 'gc', { outage, cluster, hasUnknownPeers: servers.length < 2 })),
    evidence: [
      asEvidence(
        line === undefined ? undefined : { uri, line },
        t('{server} {did}', { server: serverName(server), did: verbPhrase }),
      ),
    ],
  };
}

/** Says who led after an election, and who rejoined much later than the others. */
function outcomeOf(outage: ServerOutage, cluster: Cluster): string {
  const { server, from, to } = outage;
  const ended = statedOutages(cluster).filter(
    (other) =>
      other.stated.nextRole && other.from <= to + STATE_TOLERANCE_MS && other.to >= from - server.timeoutMs,
  );
  const elected = ended.findLast(({ stated }) => stated.nextRole === 'leading' && !stated.lacksLoss);
  const [last, previous] = ended.toSorted((a, b) => b.to - a.to);
  const isLate =
    last && previous && last.server !== previous.server && last.to - previous.to > server.timeoutMs;
  return sentences(
    elected && t('{0} became the leader after {1}.', nameOf(elected), durationOf(elected)),
    isLate && t('{0} was the last to rejoin.', nameOf(last)),
  );
}

const nameOf = ({ server }: ServerOutage): string => capitalised(serverName(server));

const durationOf = ({ from, to, knownUntil }: ServerOutage): string =>
  knownUntil === undefined ? formatDuration(to - from) : t('at most {0}', formatDuration(to - from));
