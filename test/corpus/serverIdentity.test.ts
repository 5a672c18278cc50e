import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import type { Node, NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { ArchiveFolder, tarGz } from '../support/archiveFolder.ts';
import { dataPath } from './dataFolder.ts';

const corpus = dataPath('corpus/ensemble-a');
const IDS = [2, 3, 7, 8, 9];
const ADDRESSES = ['127.0.0.11', '127.0.0.12', '127.0.0.13', '127.0.0.14', '127.0.0.15'];

/** A line of the ground truth that the test driver wrote while it provoked incidents. Times are in ms. */
interface TruthEvent {
  readonly t: number;
  readonly t_end?: number;
  readonly kind: string;
  readonly node: number | null;
  /** The server's role before the driver acted on it. */
  readonly role?: string;
  /** Each server's answer to `srvr`. */
  readonly modes?: Readonly<Record<string, string>>;
}

const ROLES: Readonly<Record<string, string>> = { follower: 'following', leader: 'leading' };

/**
 * Derives each server's true role at each event, from the driver's records alone.
 *
 * A server keeps the role that it reported to `srvr` (`all_serving`) until the driver acts on it or on its
 * leader. Its role is then unknown until all are asked again, with two exceptions. It is down from the end of
 * a kill or stop until its next start. And just before it is stopped or frozen, it has the role that the
 * driver recorded. A frozen server keeps its role, because it cannot notice a change.
 */
function truthOf(lines: readonly TruthEvent[]): { t: number; event: string; id: number; role: string }[] {
  const currentRoles = new Map<number, string | undefined>();
  const roles: { t: number; event: string; id: number; role: string }[] = [];
  const leader = (): number | undefined => IDS.find((id) => currentRoles.get(id) === 'leading');
  for (const { t, t_end = t, kind, node, role, modes } of lines) {
    if (kind === 'all_serving')
      for (const [id, mode] of Object.entries(modes ?? {})) currentRoles.set(Number(id), ROLES[mode]);
    if (node !== null && role !== undefined) currentRoles.set(node, ROLES[role]);
    for (const [id, currentRole] of currentRoles)
      if (currentRole !== undefined) roles.push({ t, event: kind, id, role: currentRole });
    // After a freeze, the old leader briefly still claims to lead, alongside the newly elected one.
    if (Object.values(modes ?? {}).filter((mode) => mode === 'leader').length > 1) currentRoles.clear();
    if (kind === 'server_start' || kind === 'start_wrong_myid') currentRoles.delete(node!);
    const isStop = /^(?:kill9|clean_stop|rolling_stop|restart_leader_stop)$/.test(kind);
    if (node === null || !(isStop || kind.startsWith('sigstop_'))) continue;
    if (node === leader()) currentRoles.clear();
    if (!isStop) currentRoles.delete(node);
    // The driver records a stop when it begins. The stop is over before the next record.
    else currentRoles.set(node, 'down');
    assert.ok(t_end >= t);
  }
  return roles;
}

async function answerOf(folder: ArchiveFolder): Promise<NodesAnswer> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri()] });
  return nodes(await workspace.snapshot());
}

const roleAt = ({ roles }: Node, t: number): string | undefined =>
  roles.findLast(({ from, to }) => from <= t && t <= to)?.role;

const logsOf = (id: number): Record<string, Buffer> =>
  Object.fromEntries(
    readdirSync(join(corpus, `node${id}`), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.log(?:\.|$)/.test(name))
      .map((name) => [name, readFileSync(join(corpus, `node${id}`, name))]),
  );

const filesOf = (id: number): Record<string, Buffer> => ({
  ...logsOf(id),
  ...Object.fromEntries(
    ['zoo.cfg', 'myid'].map((name) => [name, readFileSync(join(corpus, `node${id}`, name))]),
  ),
});

describe('the real ensemble, without any settings', () => {
  it('has its servers and roles identified from logs in meaningless folders', async (t) => {
    const folder = new ArchiveFolder();
    for (const [index, id] of IDS.entries())
      for (const [name, bytes] of Object.entries(logsOf(id)))
        folder.write(`${'abcde'[index]}/${name}`, bytes);
    const { nodes: all, others } = await answerOf(folder);
    assert.deepEqual(
      all.map(({ myid, addresses: [first] }) => [myid, first]),
      IDS.map((id, index) => [id, ADDRESSES[index]]),
    );
    assert.deepEqual(others, []);

    const lines = readFileSync(join(corpus, 'ground-truth.jsonl'), 'utf8').trimEnd().split('\n');
    const truth = truthOf(lines.map((line) => JSON.parse(line) as TruthEvent));
    const wrong = truth.filter(({ t: at, id, role }) => {
      const node = all.find(({ myid }) => myid === id);
      return !node || roleAt(node, at) !== role;
    });
    const instantCount = new Set(truth.map(({ t: at }) => at)).size;
    const share = (100 * (truth.length - wrong.length)) / truth.length;
    t.diagnostic(
      `${truth.length - wrong.length} of ${truth.length} roles right at ${instantCount} instants: ${share.toFixed(1)} %`,
    );
    for (const { t: at, event, id, role } of wrong)
      t.diagnostic(
        `  ${id} was ${role} at ${at} (${event}), reported ${roleAt(
          all.find(({ myid }) => myid === id)!,
          at,
        )}`,
      );
    assert.ok(truth.length > 300, `${truth.length} roles are known to the driver`);
    assert.ok(share >= 95, `${share} %`);
  });

  it('has its servers identified from one archive per server', async () => {
    const folder = new ArchiveFolder();
    for (const id of IDS) folder.write(`zookeeper-log-zk-bj-0${id}.tar.gz`, await tarGz(filesOf(id)));
    const { nodes: all, others } = await answerOf(folder);
    assert.deepEqual(
      all.map(({ myid, name, addresses: [first], logs }) => [myid, name, first, logs.length]),
      IDS.map((id, index) => [id, `zk-bj-0${id}`, ADDRESSES[index], Object.keys(logsOf(id)).length]),
    );
    assert.deepEqual(others, []);
    assert.ok(all.every(({ syncLimit, roles }) => syncLimit === 5 && roles.length > 3));
  });
});
