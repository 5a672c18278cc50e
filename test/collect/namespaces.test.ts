import assert from 'node:assert/strict';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { before, describe, it } from 'node:test';
import { withoutSecrets } from '../../server/src/collect/pods.ts';
import { collectFrom, type Namespace, needsKubectl } from '../support/apiServer.ts';
import { pathsUnder } from '../support/platform.ts';

function pod(name: string, state: 'running' | 'waiting', restartCount = 0): Namespace['pods'][number] {
  const annotations = {
    'kubectl.kubernetes.io/last-applied-configuration': 'tulip',
    'kubectl.kubernetes.io/restartedAt': '2024-01-31T10:00:00Z',
  };
  const whole = {
    metadata: { name, namespace: 'shop', annotations, labels: { env: 'staging' } },
    spec: { containers: [{ name: 'zk', env: [{ name: 'A', value: 'tulip' }], args: ['tulip'] }] },
    status: { containerStatuses: [{ name: 'zk', restartCount, state: { [state]: {} } }] },
  };
  return whole;
}

const eventAbout = (name: string): object => ({ metadata: { name }, involvedObject: { name } });
const EMPTY: Namespace = { pods: [], events: [], logOf: () => undefined };
const CLUSTER: Record<string, Namespace> = {
  shop: {
    pods: [
      pod('restarted', 'running', 1),
      pod('crashing', 'waiting', 5),
      pod('pending', 'waiting'),
      pod('pruned', 'waiting', 1),
      pod('deleted', 'running'),
      pod('../../outside', 'running'),
    ],
    events: [eventAbout('crashing')],
    vanished: 'deleted',
    logOf: (name, query) =>
      name === 'pruned' ? 'unable to retrieve container logs for containerd://1' : query.toString(),
  },
  'kube-system': { ...EMPTY, events: [eventAbout('coredns-1'), eventAbout('etcd')] },
  empty: EMPTY,
};

describe('collecting from namespaces', needsKubectl(), () => {
  let result: Awaited<ReturnType<typeof collectFrom>>;
  const read = (name: string): string => readFileSync(result.folder.at(`out/shop/${name}`), 'utf8');
  before(async () => {
    result = await collectFrom(CLUSTER, ['--namespace', 'bank', 'shop', 'empty', '--selector', 'app=zk']);
  });

  it('names the context first, and only reads', () => {
    assert.match(result.out, /^Kubernetes context: replay\n/);
    assert.ok(result.requests.some((request) => request.includes('labelSelector=app%3Dzk')));
    assert.ok(result.requests.every((request) => request.startsWith('GET ')));
  });

  it('saves current and previous logs, for the user alone', () => {
    const paths = pathsUnder(result.folder.path).filter((path) => path.endsWith('.log'));
    assert.deepEqual(paths.sort(), [
      'out/shop/crashing/zk.previous.log',
      'out/shop/restarted/zk.log',
      'out/shop/restarted/zk.previous.log',
    ]);
    assert.equal(read('restarted/zk.log'), 'container=zk&sinceSeconds=172800&timestamps=true');
    assert.equal(read('restarted/zk.previous.log'), 'container=zk&previous=true&timestamps=true');
    for (const path of pathsUnder(result.folder.at('out')))
      assert.equal(statSync(result.folder.at(`out/${path}`)).mode & 0o77, 0, path);
  });

  it('saves events, and pods without secrets', () => {
    assert.doesNotMatch(read('pods.json'), /tulip/);
    assert.match(read('pods.json'), /restartedAt[^]*"env": "staging"/);
    assert.match(read('events.json'), /crashing/);
    assert.match(read('dns-events.json'), /coredns-1/);
    assert.doesNotMatch(read('dns-events.json'), /etcd/);
  });

  it('names what is forbidden or gone, and goes on', () => {
    assert.equal(result.code, 1);
    assert.match(result.out, /bank: .*forbidden.*\n.*allowed to list pods/);
    assert.match(result.out, /empty: No pod was found/);
    assert.match(result.out, /denied access to node-events\.json/);
    assert.match(result.out, /no longer has deleted\/zk\.log, pruned\/zk\.previous\.log/);
    assert.deepEqual(readdirSync(result.folder.at('out')).sort(), ['.log-lens', 'not-collected', 'shop']);
  });
});

describe('the log of a pod', needsKubectl(), () => {
  it('is a gap if it was rotated, but not if its container was quiet', async () => {
    const hoursAgo = (hours: number): string => new Date(Date.now() - hours * 3_600_000).toISOString();
    /** How many hours ago each started, its file begins, and its first line of the last two days is. */
    const ages: Record<string, [number, number, number]> = {
      whole: [5, 5, 5],
      young: [5, 1, 1],
      old: [90, 1, 1],
      quiet: [90, 90, 1],
      enough: [90, 60, 1],
    };
    const pods = Object.entries(ages).map(([name, [started]]) => ({
      metadata: { name, namespace: 'shop' },
      spec: { containers: [{ name: 'zk' }] },
      status: { containerStatuses: [{ name: 'zk', state: { running: { startedAt: hoursAgo(started) } } }] },
    }));
    const logOf: Namespace['logOf'] = (name, query) =>
      `${hoursAgo(ages[name]![query.has('sinceSeconds') ? 2 : 1])} a line\n`;
    const { out, folder } = await collectFrom({ shop: { pods, events: [], logOf } }, ['--namespace', 'shop']);
    assert.match(out, /first line of old\/zk\.log, young\/zk\.log is well after .*\/var\/log\/pods/);
    assert.match(
      readFileSync(folder.at('out/shop/old/collected.txt'), 'utf8'),
      /^gap: rotated old\/zk\.log$/m,
    );
  });
});

describe('a saved event', () => {
  for (const [message, expected] of [
    [
      String.raw`Liveness probe failed: command timed out: "sh -c zk-ok \"a b\" tulip" timed out after 5s`,
      'Liveness probe failed: command timed out: "***" timed out after 5s',
    ],
    [
      'Readiness probe failed: command "zk-ok tulip" timed out',
      'Readiness probe failed: command "***" timed out',
    ],
    [
      'Liveness probe failed: command timed out: "zk-ok\ntulip',
      'Liveness probe failed: command timed out: "***',
    ],
    [
      `Exec lifecycle hook ([zk-stop 'tulip']) for Container "zk" failed - error: command 'zk-stop 'tulip'' exited with 1: `,
      `Exec lifecycle hook ([***]) for Container "zk" failed - error: command '***' exited with 1: `,
    ],
    ['Liveness probe failed: nc: command not found', 'Liveness probe failed: nc: command not found'],
  ])
    it(`has no command in ${expected}`, () => assert.equal(withoutSecrets('message', message), expected));
});
