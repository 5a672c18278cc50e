import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import type { Node, NodesAnswer } from '../../server/src/protocol/nodes.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import type { LogFolder } from '../support/logFolder.ts';
import { dataPath } from './dataFolder.ts';

async function answerOf(folder: Pick<LogFolder, 'uri'>, zone = '+08:00'): Promise<NodesAnswer> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [folder.uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: zone }] },
  });
  return nodes(await workspace.snapshot());
}
const conflictTexts = (node: Node | undefined): string[] =>
  node?.conflicts.map((conflict) => conflict.words) ?? [];

const ensemble = dataPath('corpus/ensemble-a');

/** An event in ground-truth.jsonl, from `t` to `t_end` in Unix ms. `modes` has each server's `srvr` mode. */
interface Truth {
  readonly t: number;
  readonly t_end?: number;
  readonly kind: string;
  readonly node: number | null;
  readonly modes?: Readonly<Record<string, string>>;
}

describe('the servers found in the logs of a real ensemble', () => {
  const truth = readFileSync(join(ensemble, 'ground-truth.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Truth);
  const MODES: Readonly<Record<string, string>> = { follower: 'following', leader: 'leading' };
  let answer: Promise<NodesAnswer> | undefined;
  const server = async (myid: number): Promise<Node> => {
    const uri = (): string => `file://${ensemble}`;
    answer ??= answerOf({ uri }, 'Asia/Shanghai');
    return (await answer).nodes.find((node) => node.myid === myid)!;
  };
  const roleAt = ({ roles }: Node, t: number): Node['roles'][number] | undefined =>
    roles.findLast(({ from, to }) => from <= t && t <= to);

  it('are all five, with their ids, addresses, versions and timeouts', async () => {
    for (const [index, myid] of [2, 3, 7, 8, 9].entries()) {
      const node = await server(myid);
      assert.equal(node.name, `node${myid}`);
      assert.deepEqual(node.addresses, [`127.0.0.${11 + index}`]);
      assert.deepEqual(node.versions.zookeeper, ['3.8.0-${mvngit.commit.id}']);
      assert.match(node.versions.jdk.join(), /^17\.0\.15\S*$/);
      assert.deepEqual([node.tickTime, node.initLimit, node.syncLimit], [400, 10, 5]);
      assert.deepEqual(
        conflictTexts(node).map((conflict) => conflict.slice(0, 6)),
        myid === 2 ? ['myid 5'] : [],
        'started once with a wrong id',
      );
    }
    assert.equal((await answer)?.nodes.length, 5);
    // The folder also has zookeeper-log-zk-bj-08.tar.gz, a support bundle with logs of server 8.
    assert.deepEqual((await server(8)).aliases, ['zk-bj-08'], 'the bundle is of the same server');
  });

  it('have every role that they reported to srvr', async () => {
    let checked = 0;
    for (const { t, modes } of truth.filter(({ kind }) => kind === 'all_serving')) {
      for (const [id, mode] of Object.entries(modes ?? {})) {
        assert.equal(roleAt(await server(Number(id)), t)?.role, MODES[mode], `${id} at ${t}`);
        checked++;
      }
    }
    const srvrFiles = readdirSync(join(ensemble, '4lw')).filter((name) => name.endsWith('-srvr.txt'));
    for (const name of srvrFiles) {
      const [, t, id] = /-(\d{13})-node(\d)-/.exec(name)!;
      const output = readFileSync(join(ensemble, '4lw', name), 'utf8');
      const period = roleAt(await server(Number(id)), Number(t));
      assert.ok(period);
      assert.equal(period.role, MODES[/^Mode: (\w+)/m.exec(output)![1]!]);
      assert.equal(period.epoch, Number(BigInt(/^Zxid: (0x[0-9a-f]+)/m.exec(output)![1]!) >> 32n));
      checked++;
    }
    assert.equal(checked, 40);
  });

  it('have every start and every exit, although exits are not logged', async () => {
    const deaths = truth.filter(({ kind }) =>
      /^(?:kill9|clean_stop|rolling_stop|restart_leader_stop)$/.test(kind),
    );
    for (const { t, t_end = t, node } of deaths) {
      const period = roleAt(await server(node!), t_end + 50);
      assert.equal(period?.role, 'down', `${node} at ${t}`);
      assert.ok(
        period.from > t - 100 && period.from < t_end + 200,
        `${node} is down from ${period.from}, killed at ${t}`,
      );
    }
    assert.equal(deaths.length, 9);
    const starts = truth.filter(({ kind }) => kind === 'server_start' || kind === 'start_wrong_myid');
    for (const { t, node } of starts) {
      const { roles } = await server(node!);
      assert.ok(
        roles.some(({ role, from }) => role === 'starting' && from > t && from < t + 4_000),
        `${node} starts at ${t}`,
      );
    }
    let counted = 0;
    for (const id of [2, 3, 7, 8, 9])
      counted += (await server(id)).roles.filter(({ role }) => role === 'starting').length;
    assert.equal(counted, starts.length);
  });

  it('have one leader in each epoch, and every logged role change', async () => {
    const leaders: string[] = [];
    for (const id of [2, 3, 7, 8, 9]) {
      const node = await server(id);
      for (const { role, epoch } of node.roles) if (role === 'leading') leaders.push(`${epoch}: ${id}`);
      const text = readFileSync(join(ensemble, `node${id}/log/zookeeper.log`), 'utf8');
      for (const [role, word] of [
        ['following', 'FOLLOWING'],
        ['leading', 'LEADING'],
      ] as const) {
        const printed = text.match(new RegExp(`@\\d+\\] - ${word}$`, 'gm'))?.length ?? 0;
        assert.equal(node.roles.filter((period) => period.role === role).length, printed, `${id} ${word}`);
      }
    }
    assert.deepEqual(leaders.sort(), ['1: 7', '2: 9', '3: 8', '4: 7', '5: 9']);
  });
});
