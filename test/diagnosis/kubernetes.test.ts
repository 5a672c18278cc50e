import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { dump } from 'js-yaml';
import { inPod } from '../../server/src/advice/pods.ts';
import { objectSyntaxOf } from '../../server/src/zookeeper/kubernetes/objectLists.ts';
import {
  type AnyFiles,
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const SECRET = 'violet-anchor';
const utc = (time: string): string => `2026-03-02T${time}Z`;

const startsInPod = (myid: number, time: string): string =>
  starts(time).replace(
    '\n',
    `\n${time} INFO Environment: Server environment:host.name=zk-${myid - 1}.zk-hs.prod.svc.cluster.local\n`,
  );

/** Three pods that run from 10:00 to 10:05. `lines` are those of zk-0 in between, and `atStart` those of all. */
const pods = (lines: readonly string[] = [], atStart: readonly string[] = []): Files =>
  Object.fromEntries(
    [1, 2, 3].map((myid) => [
      `zk-${myid - 1}.log`,
      serverLog(
        myid,
        startsInPod(myid, '10:00:00').replace(/(?=\n.*LOOKING)/, atStart.map((line) => `\n${line}`).join('')),
        `10:00:00.500 INFO FastLeaderElection: New election. My id = ${myid}, proposed zxid=0x${atStart.length > 0 ? 0 : 5}`,
        myid === 3 ? leads('10:00:02') : follows('10:00:02'),
        ...(myid === 1 ? lines : []),
        runs('10:05:00'),
      ),
    ]),
  );

/** zk-0 is down from 10:01:00 to 10:02:20. */
const RESTARTED = pods([runs('10:01:00'), startsInPod(1, '10:02:20'), follows('10:02:22')]);

const event = (time: string, object: string, reason: string, message: string, type = 'Normal'): object => ({
  involvedObject: { kind: object.split('/')[0], name: object.split('/')[1], namespace: 'prod' },
  firstTimestamp: utc(time),
  lastTimestamp: utc(time),
  message,
  reason,
  type,
});

const oomKilledPod = (name: string, namespace = 'prod', killed = 'zookeeper'): object => ({
  metadata: { name, namespace },
  spec: {
    containers: ['zookeeper', 'exporter'].map((container) => ({
      name: container,
      env: [{ name: 'PHRASE', value: SECRET }],
      resources: { limits: { memory: '300Mi' } },
    })),
  },
  status: {
    containerStatuses: [
      {
        name: killed,
        restartCount: 1,
        lastState: {
          terminated: { exitCode: 137, reason: 'OOMKilled', message: SECRET, finishedAt: utc('10:01:01') },
        },
      },
    ],
  },
});

const list = (...items: object[]): object => ({ apiVersion: 'v1', items, kind: 'List' });
const json = (...items: object[]): string => `${JSON.stringify(list(...items), undefined, 4)}\n`;
const yaml = (...items: object[]): string => dump(list(...items));
const stops = (time: string, pod = 'zk-0'): object =>
  event(time, `Pod/${pod}`, 'Killing', 'Stopping container zookeeper');
const rollsOut = (time: string): object[] => [
  stops(time),
  event(time, 'StatefulSet/zk', 'SuccessfulDelete', 'delete Pod zk-0 in StatefulSet zk successful'),
  event(time, 'StatefulSet/zk', 'SuccessfulCreate', 'create Pod zk-0 in StatefulSet zk successful'),
];

const established = (time: string): string =>
  `2026-03-02 ${time},000 INFO org.apache.zookeeper.ClientCnxn: Session establishment complete on server zk/10.0.0.9:2181, sessionid = 0x100000a00000001, negotiated timeout = 30000\n`;

const OOM = oomKilledPod('zk-0');
/** Reverses the keys of every object. */
const reversed = (text: string): unknown =>
  JSON.parse(text, (_, value: unknown) =>
    value?.constructor === Object ? Object.fromEntries(Object.entries(value).reverse()) : value,
  );
const DUMP = [
  '{\n    "kind": "NodeList",\n    "apiVersion": "v1",\n    "items": []\n}\n',
  ...Object.entries(RESTARTED).map(([name, text]) => {
    const title = `logs for container zookeeper of pod prod/${name.slice(0, 4)} ====\n`;
    return `==== START ${title}${text}==== END ${title}`;
  }),
  json(OOM),
].join('');

async function answer(files: AnyFiles, ...args: string[]): Promise<string> {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  const { out, err } = await runCli([...args, '.', '--zone', 'UTC'], { cwd: folder.path });
  return `${out}${err}`.replaceAll(/\s+/g, ' ');
}

const PROMPT = ['correlate', '--at', '10:01:00', '--format', 'prompt'];

describe("a container's last state", () => {
  const forms: Record<string, AnyFiles> = {
    JSON: { ...RESTARTED, 'pods.json': json(oomKilledPod('other-0'), OOM) },
    'JSON on one line': { ...RESTARTED, 'pods.json': JSON.stringify(list(OOM)) },
    'JSON from PowerShell': {
      ...RESTARTED,
      'pods.txt': Buffer.from(`\ufeff${json(OOM).replaceAll('\n', '\r\n')}`, 'utf16le'),
    },
    'JSON with reversed keys': { ...RESTARTED, 'pods.json': JSON.stringify(reversed(json(OOM)), null, 4) },
    YAML: { ...RESTARTED, 'pods.yaml': yaml(OOM, oomKilledPod('other-0')) },
    'the YAML of one pod': { ...RESTARTED, 'pod.yml': dump({ apiVersion: 'v1', ...OOM }) },
    'a dump in one file': { 'cluster.txt': DUMP },
    'a compressed dump': { 'cluster.txt.gz': gzipSync(DUMP) },
  };
  for (const [form, files] of Object.entries(forms))
    it(`is read from ${form}, without the environment`, async () => {
      const text = await answer(files, ...PROMPT);
      assert.match(text, /Server 1 was killed by the OOM killer.*300Mi/);
      assert.doesNotMatch(text, /not read/);
      for (const args of [PROMPT, ['merge', '--grep', 'violet'], ['records']])
        assert.ok(!(await answer(files, ...args)).includes(SECRET), args[0]);
    });

  it('is not looked for in a log whose lines quote pods', () => {
    const line = JSON.stringify({ type: 'audit', object: { apiVersion: 'v1', ...OOM } });
    assert.equal(objectSyntaxOf(`${line}\n${line}\n`), undefined);
  });

  it('is cited by its line', async () => {
    for (const text of [json(stops('09:00:00'), OOM), yaml(stops('09:00:00'), OOM)]) {
      const { incidents } = await diagnose({ ...RESTARTED, 'all.txt': text });
      assert.match(text.split('\n')[(incidents[0]?.cause.at?.line ?? 0) - 1] ?? '', /OOMKilled/);
    }
  });

  it('explains the lost session of a client', async () => {
    const files = {
      ...pods(),
      'zk-2.log': serverLog(
        3,
        startsInPod(3, '10:00:00'),
        leads('10:00:02'),
        '10:01:30 INFO ZooKeeperServer: Expiring session 0x100000a00000001, timeout of 30000ms exceeded',
        runs('10:05:00'),
      ),
      'shop-0/exporter.log': established('10:00:10'),
      'pods.json': json(oomKilledPod('shop-0', 'prod', 'exporter')),
    };
    await checkDiagnosis('client-ended/not-closed', files, {
      certainty: 'likely',
      words: /OOM killer.*Kubernetes reported/,
      evidence: /OOMKilled/,
    });
  });

  it('does not count for another pod, namespace or container', async () => {
    for (const pod of [
      oomKilledPod('zk-0-backup'),
      oomKilledPod('zk-0', 'staging'),
      oomKilledPod('zk-0', 'prod', 'exporter'),
    ])
      await checkNoDiagnosis('memory/oom-killed', { ...RESTARTED, 'pods.json': json(pod) });
  });
});

describe("Kubernetes' events", () => {
  const evicted = [
    stops('10:01:00'),
    event('10:01:00', 'Pod/zk-0', 'Preempted', 'Preempted by a pod on node n1'),
  ];

  it('have their reason for a stop quoted', async () => {
    await checkDiagnosis(
      'ended/stopped',
      { ...RESTARTED, 'events.json': json(...evicted) },
      {
        certainty: 'proven',
        words: /stopped by Kubernetes.*“Preempted: Preempted by a pod on node n1” for pod\/zk-0/,
        evidence: /Preempted/,
      },
    );
  });

  it('blame a probe for a restart between its first and last kill, if it had more', async () => {
    const kill = {
      ...event(
        '09:50:00',
        'Pod/zk-0',
        'Killing',
        'Container zookeeper failed liveness probe, will be restarted',
      ),
      lastTimestamp: utc('10:06:00'),
    };
    const causeWith = async (count: number): Promise<string> => {
      const { cause } =
        (await diagnose({ ...RESTARTED, 'events.json': json({ ...kill, count }) })).incidents[0] ?? {};
      return `${cause?.id} ${cause?.certainty}`;
    };
    assert.equal(await causeWith(3), 'probes/liveness likely');
    assert.equal(await causeWith(2), 'ended/unclear proven');
  });

  it('say why a pod waited, unless it started soon', async () => {
    const waits = (time: string): Files => ({
      ...RESTARTED,
      'events.json': json(
        stops('10:01:00'),
        event(time, 'Pod/zk-0', 'FailedMount', 'secret "tls" not found', 'Warning'),
      ),
    });
    await checkDiagnosis('ended/pod-not-started', waits('10:01:05'), {
      certainty: 'proven',
      words: /could not be started again \(“FailedMount”\)/,
      evidence: /not found/,
    });
    await checkNoDiagnosis('ended/pod-not-started', waits('10:02:15'));
  });

  it('name in the title all pods that waited for the same reason', async () => {
    const { incidents } = await diagnose({
      ...RESTARTED,
      'zk-1.log': serverLog(
        2,
        startsInPod(2, '10:00:00'),
        follows('10:00:02'),
        runs('10:01:00'),
        startsInPod(2, '10:02:20'),
        follows('10:02:22'),
        runs('10:05:00'),
      ),
      'events.json': json(
        ...['Pod/zk-0', 'Pod/zk-1'].flatMap((pod) => [
          event('10:01:00', pod, 'Killing', 'Stopping container zookeeper'),
          event('10:01:05', pod, 'FailedMount', 'secret "tls" not found', 'Warning'),
        ]),
      ),
    });
    assert.deepEqual(
      incidents.map(({ title, myids }) => [title, myids]),
      [['Pod not started · 2 servers', [1, 2]]],
    );
  });

  it('show that a rollout is planned work, and an eviction is not', async () => {
    const kindWith = async (events: object[]): Promise<string | undefined> =>
      (await diagnose({ ...RESTARTED, 'events.json': json(...events) })).incidents[0]?.kind;
    assert.equal(await kindWith(rollsOut('10:01:00')), 'rolling-restart');
    assert.equal(await kindWith(evicted), 'follower-lost');
  });

  it('get no time from an age, and explain nothing without a known start', async () => {
    const table =
      'LAST SEEN   TYPE     REASON    OBJECT     MESSAGE\n4m          Normal   Killing   pod/zk-0   Stopping container zookeeper\n';
    const started = '2m42s       Normal   Started   pod/zk-0   Started container zookeeper\n';
    const text = await answer({ ...RESTARTED, 'events.txt': table + started }, ...PROMPT);
    assert.match(text, /probably stopped by Kubernetes.*age 4m pod\/zk-0/);
    assert.doesNotMatch(text, /\d s pod\/zk-0/);
    assert.match(
      await answer({ ...RESTARTED, 'events.txt': table }, ...PROMPT),
      /stopped or crashed.*age 4m pod\/zk-0/,
    );
  });

  it('are no changes if they only follow from another, or come minutes later', async () => {
    const events = json(
      event('10:00:50', 'Pod/shop-0', 'Evicted', 'The node was low on memory'),
      event('10:00:55', 'Pod/shop-1', 'Pulled', 'The image is present'),
      event('10:04:50', 'Pod/shop-2', 'Preempted', 'Preempted by another pod'),
    );
    const text = await answer(
      { ...RESTARTED, 'events.json': events },
      'correlate',
      '--at',
      utc('10:01:00'),
      '--all',
    );
    const [changes = ''] = /Changes on all hosts.*?What to do/.exec(text) ?? [];
    assert.deepEqual(changes.match(/Evicted|Pulled|Preempted/g), ['Evicted']);
  });

  it('of other workloads do not crowd out those of a server', async () => {
    const crowd = Array.from({ length: 500 }, (_, index) =>
      event('10:01:00', `Pod/shop${index}-0`, `Reason${index}`, 'Something else', 'Warning'),
    );
    const events = json(...crowd, event('09:20:00', 'Pod/zk-2', 'ResizeCompleted', 'Pod resize completed'));
    assert.match(
      await answer({ ...RESTARTED, 'events.json': events }, ...PROMPT),
      /\(6 of 501\).*ResizeCompleted/,
    );
  });

  it('are named as unread if they are cut short, or have too many aliases', async () => {
    const aliases = `apiVersion: v1\nitems:\n- a: &a [1]\n  b: [${'*a, '.repeat(50)}*a]\nkind: List\n`;
    for (const text of [json(...evicted).slice(0, -90), yaml(...evicted).slice(0, -30), aliases])
      assert.match(
        await answer({ ...RESTARTED, 'events.txt': text }, 'incidents'),
        /events\.txt was not read in full, because it is cut short or damaged/,
      );
  });

  const array = (indent?: number): string =>
    JSON.stringify(
      (JSON.parse(json(...evicted)) as { items: object[] }).items.map((item) => ({
        apiVersion: 'v1',
        ...item,
        metadata: {},
      })),
      null,
      indent,
    );
  for (const [form, name, text] of [
    [
      'between prompts',
      'events.json',
      `[ops@a ~]$ kubectl get events -o json\n${json(...evicted)}\n[ops@a ~]$ `,
    ],
    [
      'on one line between prompts',
      'events.txt',
      `$ k get ev -o json\r\n${JSON.stringify(JSON.parse(json(...evicted)))}\r\n$ exit\r\n`,
    ],
    ['after a warning', 'events.txt', `Warning: v1 Event is old\n${yaml(...evicted)}`],
    ['after a comment', 'events.yaml', `# Saved on Monday\n\n${yaml(...evicted)}`],
    ['in a code fence', 'events.txt', `\`\`\`json\n${json(...evicted)}\n\`\`\`\n`],
    ['as an array', 'events.json', array(2)],
    [
      'as an array with a comment and an empty line',
      'events.json',
      `// Saved\n${array(2).replace('[', '[\n ')}`,
    ],
    ['with reversed keys', 'events.json', JSON.stringify(reversed(json(...evicted)), null, 2)],
    ['with reversed keys on one line', 'events.json', JSON.stringify(reversed(json(...evicted)))],
    ['with reversed keys in YAML', 'events.yaml', dump(reversed(json(...evicted)))],
    ['as an array on one line', 'events.json', array()],
    ['as an array in YAML', 'events.yaml', dump(JSON.parse(array()))],
  ] as const)
    it(`give the same answer ${form}`, async () => {
      const withoutPlaces = async (files: Files): Promise<string> =>
        (await answer({ ...RESTARTED, ...files }, 'incidents')).replace(/events\.\w+:\d+/g, '');
      assert.equal(
        await withoutPlaces({ [name]: text }),
        await withoutPlaces({ 'events.json': json(...evicted) }),
      );
    });

  it('name the limit that an object exceeds', async () => {
    const large = event('10:00:30', 'Pod/shop-0', 'Pulled', 'x'.repeat(5 << 20));
    assert.match(
      await answer({ ...RESTARTED, 'events.json': json(...evicted, large) }, 'incidents'),
      /the object at line \d+ is larger than 4 MiB/,
    );
  });

  it('are asked for only if they are missing', async () => {
    assert.match(await answer(RESTARTED, 'incidents'), /kubectl -n prod get events,pods -o json/);
    const text = await answer({ ...RESTARTED, 'events.json': json(stops('09:00:00')) }, 'incidents');
    assert.match(text, /kubectl -n prod get pods -o json/);
    assert.doesNotMatch(text, /get events|--previous/);
  });

  const lateEvents = json(event('11:50:00', 'Pod/shop-0', 'Pulled', 'Image pulled'));

  it('are not asked for if an empty list was saved, or if they have expired', async () => {
    const logs = { ...RESTARTED, 'zk-0.log': `${RESTARTED['zk-0.log']}${serverLog(1, runs('12:00:00'))}` };
    for (const files of [
      { ...RESTARTED, 'events.json': json() },
      logs,
      { ...logs, 'events.json': lateEvents },
    ]) {
      const text = await answer(files, 'incidents');
      assert.match(text, /no Kubernetes event from that time/);
      assert.doesNotMatch(text, /get events/);
    }
    assert.match(await answer({ ...RESTARTED, 'pods.json': json() }, 'incidents'), /get events/);
  });

  it('are named as expired only if the list is an hour newer than the outage', async () => {
    assert.match(
      await answer({ ...RESTARTED, 'events.json': lateEvents }, 'incidents'),
      /Incomplete: Kubernetes' events do not reach back/,
    );
    const soon = json(event('10:30:00', 'Pod/shop-0', 'Pulled', 'Image pulled'));
    assert.doesNotMatch(await answer({ ...RESTARTED, 'events.json': soon }, 'incidents'), /Incomplete/);
  });

  it("show that a pod's log was rotated after an outage", async () => {
    const rotated = { ...RESTARTED, 'zk-1.log': serverLog(2, runs('10:04:00'), runs('10:05:00')) };
    const podSince = (time: string): string =>
      json({
        metadata: { name: 'zk-1', namespace: 'prod' },
        spec: { containers: [{ name: 'zookeeper' }] },
        status: { containerStatuses: [{ name: 'zookeeper', state: { running: { startedAt: utc(time) } } }] },
      });
    const note = /The log of server 2 begins well after its container started/;
    assert.match(await answer({ ...rotated, 'pods.json': podSince('10:00:00') }, 'incidents'), note);
    assert.doesNotMatch(await answer({ ...rotated, 'pods.json': podSince('10:02:50') }, 'incidents'), note);
    assert.doesNotMatch(await answer({ ...RESTARTED, 'pods.json': podSince('10:00:00') }, 'incidents'), note);
  });
});

describe('pods that replaced others', () => {
  const allStopped = {
    'events.json': json(...['zk-0', 'zk-1', 'zk-2'].map((pod) => stops('09:59:40', pod))),
  };

  it('have lost the data if all start empty', async () => {
    const empty = pods(
      [],
      [
        '10:00:00.300 INFO QuorumPeer: currentEpoch not found! Creating with a reasonable default of 0. This should only happen when you are upgrading your installation',
      ],
    );
    assert.match(await answer({ ...empty, ...allStopped }, 'incidents'), /probably lost all its data/);
    await checkNoDiagnosis('data-damaged/lost-writes', empty);
    await checkNoDiagnosis('data-damaged/lost-writes', { ...pods(), ...allStopped });
  });

  it("explain a client's loss before their logs begin", async () => {
    const log = `${established('09:50:00')}2026-03-02 09:59:41,000 INFO org.apache.zookeeper.ClientCnxn: Unable to read additional data from server sessionid 0x100000a00000001, likely server has closed socket, closing socket connection and attempting reconnect\n${established('10:00:04')}`;
    const files = { ...pods(), 'shop/app.log': log };
    await checkDiagnosis(
      'quorum-lost/pod-ended',
      { ...files, ...allStopped },
      { certainty: 'likely', words: /servers 1, 2 and 3 went down/, evidence: /Stopping container/ },
    );
    await checkNoDiagnosis('quorum-lost/pod-ended', { ...files, 'events.json': json(stops('09:55:00')) });
  });
});

describe('a command for a pod', () => {
  it('runs all of a pipeline inside, and takes no unsafe name', () => {
    assert.equal(
      inPod("ss -tn 'sport = :2181' | head", { name: 'zk-0', namespace: 'prod', container: 'zk' }),
      String.raw`kubectl -n prod exec zk-0 -c zk -- sh -c 'ss -tn '\''sport = :2181'\'' | head'`,
    );
    assert.equal(inPod('ss -tn', { name: 'a b', namespace: '-x' }), 'kubectl exec POD_NAME -- ss -tn');
  });
});
