import { t } from '#translate';
import { addClientPort } from '../../../../advice/members.ts';
import type { Cluster, Server } from '../../../../facts/cluster.ts';
import { asEvidence, type Evidence } from '../../../../facts/evidence.ts';
import type { Message } from '../../../../facts/messages/messages.ts';
import { capitalised, formatServerList } from '../../../../facts/names.ts';
import { addressesOf, failedAttempts } from '../../../../facts/sessions/attempts.ts';
import { type ClientLog, clientsOf } from '../../../../facts/sessions/clientLogs.ts';
import { clientEvidence } from '../../../../facts/sessions/disruption.ts';
import { findMissingClientPort, isStandaloneAtEnd } from '../../../../facts/setup/clientPorts.ts';
import { instant } from '../../../../log/instant.ts';
import type { ProblemFinding, Rule } from '../../../rule.ts';
import { withReactions } from '../../../withReactions.ts';

const linesIn = async ({ servers }: Cluster): Promise<Message[]> =>
  (await Promise.all(servers.map(findMissingClientPort))).flatMap((line) => line ?? []);

const clauseFor = (servers: readonly Server[]): string =>
  servers.length > 1
    ? t('{0} have no client port', formatServerList(servers))
    : t('{0} has no client port', formatServerList(servers));

const evidenceOf = (line: Message): Evidence | undefined => asEvidence(line, clauseFor([line.server]));

function lineOfAddress(
  address: string,
  lines: readonly Message[],
  { ensemble }: Cluster,
): Message | undefined {
  const myid = ensemble.addresses.serverAt(address)?.myid;
  return lines.find(({ server }) => myid !== undefined && server.myid === myid);
}

/** Adds the refusals of a client by these servers, and what it did then. */
function withRefusals(
  problem: ProblemFinding,
  client: ClientLog,
  lines: readonly Message[],
  cluster: Cluster,
): ProblemFinding {
  const refusals = client.events.filter(
    ({ failure, server = '' }) => failure === 'refused' && lineOfAddress(server, lines, cluster),
  );
  if (refusals.length === 0) return problem;
  const evidence = [
    ...problem.evidence,
    clientEvidence(refusals[0], { client }, t('the connection was refused')),
  ];
  const sentences = [...problem.sentences, t('{0} was refused.', client.name)];
  return withReactions({ ...problem, sentences, evidence }, client, 'connection', refusals);
}

export const noClientPort: Rule = {
  id: 'config-mismatch/no-client-port',
  kind: 'clients',
  harmsClients: true,
  isDistinctFault: true,
  doc: {
    title: 'A server has no client port',
    evidence:
      'The name of its main thread has `(plain=disabled)(secure=disabled)` in its last election. Or a standalone server logs `clientPort is not set`, and completes its start without `binding to port`.',
    fix: 'End each `server.N` line with the client port, as in `zoo1:2888:3888;2181`, or set `clientPort`. Then [restart](#restart) the servers. In the Docker image, these lines come from `ZOO_SERVERS`.',
  },
  async whyDisrupted(disruption, cluster) {
    const attempts = failedAttempts(disruption);
    if (attempts.length === 0 || attempts.some(({ how }) => how !== 'refused')) return undefined;
    const lines = await linesIn(cluster);
    const refusing = addressesOf(attempts).map((address) => lineOfAddress(address, lines, cluster));
    const own = [...new Set(refusing.flatMap((line) => line ?? []))];
    if (own.length === 0 || refusing.includes(undefined) || disruption.outcome === 'survived')
      return undefined;
    const servers = own.map(({ server }) => server);
    return {
      certainty: 'proven',
      servers,
      label: t('No client port'),
      text: clauseFor(servers),
      fix: (deployment) => addClientPort(deployment, servers),
      evidence: own.map(evidenceOf),
    };
  },
  async problems(cluster) {
    const lines = await linesIn(cluster);
    if (lines.length === 0) return [];
    const servers = lines.map(({ server }) => server);
    const problem: ProblemFinding = {
      certainty: 'proven',
      servers,
      label: t('No client port'),
      sentences: [
        t('{0}.', capitalised(clauseFor(servers))),
        servers.every(isStandaloneAtEnd)
          ? t('A standalone server then runs, but refuses every client.')
          : t('Such a server votes, but refuses every client.'),
      ],
      from: instant(Math.min(...lines.map(({ at }) => at))),
      to: instant(Math.max(cluster.span?.to ?? 0, ...lines.map(({ at }) => at))),
      count: 1,
      fix: (deployment) => addClientPort(deployment, servers),
      evidence: lines.map(evidenceOf),
    };
    return [clientsOf(cluster).reduce((all, client) => withRefusals(all, client, lines, cluster), problem)];
  },
};
