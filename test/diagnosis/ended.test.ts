import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkCausesWhenPadded,
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

/** Server 1 logs `last` at about 10:01:00, and starts again at 10:01:20. `files` are in its folder. */
const restarted = (files: Files = {}, last = runs('10:01:00')): Files => ({
  ...ensemble({ 1: [last, starts('10:01:20'), follows('10:01:22')] }),
  ...Object.fromEntries(Object.entries(files).map(([name, text]) => [`zk-1/${name}`, text])),
});

const dies = (time: string, exception: string): string =>
  `${time} ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1\n${exception}`;

/** Builds a GC log from lines of the form `time tags message`, such as `10:00:05 gc Using G1`. */
const gcLog = (...lines: readonly string[]): string =>
  lines.map((line) => line.replace(/^(\S+) (\S+) /, '[2026-03-02T$1.000+0000][info][$2] ') + '\n').join('');

const jvmStarts = (time: string): string[] => [
  `${time} gc Using G1`,
  `${time} gc,init Version: 17.0.9+9 (release)`,
];
const jvmEnds = (time: string): string[] => [
  `${time} gc,heap,exit Heap`,
  `${time} gc,heap,exit  garbage-first heap   total 65536K, used 900K`,
];
const fullGcs = (change: string): string[] =>
  [56, 57, 58, 59].map(
    (second) => `10:00:${second} gc GC(${second}) Pause Full (G1 Compaction Pause) ${change} 90.000ms`,
  );

const podDescription = (
  reason: string,
  code: number,
  events = '',
  name = 'zk-1',
): string => `Name:         ${name}
Namespace:    default
Containers:
  exporter:
    Port:           9141/TCP
    State:          Running
    Last State:     Terminated
      Reason:       OOMKilled
      Exit Code:    137
      Finished:     Mon, 02 Mar 2026 10:01:05 +0000
  server:
    Ports:          2181/TCP, 2888/TCP
    State:          Running
    Last State:     Terminated
      Reason:       ${reason}
      Exit Code:    ${code}
      Finished:     Mon, 02 Mar 2026 18:01:05 +0800
    Restart Count:  4
    Limits:
      memory:  1Gi
    Liveness:  exec [ok.sh] delay=5s timeout=1s period=10s #success=1 #failure=3
Events:
${events}`;

const oomKill = (time: string, program: string, group = '/'): string =>
  `Mar  2 ${time} host7 kernel: oom-kill:constraint=CONSTRAINT_NONE,task_memcg=${group},task=${program},pid=812,uid=0
Mar  2 ${time} host7 kernel: Out of memory: Killed process 812 (${program}) total-vm:900kB, anon-rss:800kB
Mar  2 ${time} host7 kernel: oom_reaper: reaped process 812 (${program})
`;

const crashReport = (header: string, main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain'): string => `#
${header}
#

---------------  S U M M A R Y ------------

Command Line: -Xmx1g ${main} /conf/zoo.cfg
Time: Mon Mar  2 10:01:03 2026 UTC elapsed time: 63.2 seconds
`;

describe('the end of a process', () => {
  const NPE = 'java.lang.NullPointerException: hdr is null';

  it('is a crash after an error, unless the server served again after it', async () => {
    await checkDiagnosis('ended/crashed', restarted({}, dies('10:01:00', NPE)), {
      certainty: 'proven',
      words: /lost a critical thread: “NullPointerException: hdr is null”/,
      evidence: /SyncThread/,
    });
    const recovers = [
      dies('10:00:55', NPE),
      '10:00:55.100 INFO QuorumPeer: LOOKING',
      follows('10:00:56'),
      runs('10:01:00'),
    ];
    const { incidents } = await diagnose(restarted({}, recovers.join('\n')));
    assert.equal(incidents.at(-1)?.cause.id, 'ended/unclear');
    await checkNoDiagnosis(
      'ended/crashed',
      restarted({}, `10:01:00 ERROR PrepRequestProcessor: Failed to process a request\n${NPE}`),
    );
  });

  it('is unclear if no file shows how it ended', async () => {
    await checkDiagnosis('ended/unclear', restarted(), {
      certainty: 'proven',
      words: /stopped or crashed/,
      evidence: /Reading conf/,
    });
    await checkNoDiagnosis('ended/unclear', restarted({ 'describe.txt': podDescription('Error', 143) }));
  });

  it('is a stop if the GC log shows that its JVM shut down cleanly', () =>
    checkDiagnosis(
      'ended/stopped',
      restarted({ 'gc.log': gcLog(...jvmStarts('10:00:00'), ...jvmEnds('10:01:02')) }),
      {
        certainty: 'proven',
        words: /was stopped/,
        evidence: /Heap/,
      },
    ));

  it('is a kill although the JVM of a later start shut down cleanly', async () => {
    const failed = '10:01:10 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg';
    const files = restarted(
      {
        'gc.log.0': gcLog(...jvmStarts('10:00:00'), ...fullGcs('60M->9M(64M)')),
        'gc.log.1': gcLog(...jvmStarts('10:01:10'), ...jvmEnds('10:01:11')),
      },
      `${runs('10:01:00')}\n${failed}`,
    );
    await checkDiagnosis('ended/killed', files, {
      certainty: 'likely',
      words: /was probably killed or crashed/,
      evidence: /Reading conf/,
    });
    await checkNoDiagnosis('ended/stopped', files);
  });

  it("is a kill if systemd reports SIGKILL for ZooKeeper's unit", async () => {
    const journal = (unit: string): Files =>
      restarted({
        syslog: `Mar  2 10:01:04 host7 systemd[1]: ${unit}.service: Main process exited, code=killed, status=9/KILL\n`,
      });
    await checkDiagnosis('ended/killed', journal('zookeeper'), {
      certainty: 'proven',
      words: /killed with SIGKILL/,
      evidence: /status=9/,
    });
    await checkNoDiagnosis('ended/killed', journal('kafka'));
  });

  it('is reported as a hang if the leader timed out waiting for the server', async () => {
    const lost = (exception: string): Files =>
      ensemble({
        1: [runs('10:01:00'), starts('10:02:00'), follows('10:02:02')],
        3: [
          '10:00:02.300 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
          `10:01:12 ERROR LearnerHandler: Unexpected exception causing shutdown while sock still open\n${exception}`,
        ],
      });
    await checkDiagnosis('ended/unresponsive', lost('java.net.SocketTimeoutException: Read timed out'), {
      certainty: 'proven',
      words: /stopped responding until its next start/,
      evidence: /Read timed out/,
    });
    await checkNoDiagnosis('ended/unresponsive', lost('java.io.EOFException'));
  });

  it("is a crash of the JVM if the hs_err report is ZooKeeper's", async () => {
    const header =
      '#  SIGSEGV (0xb) at pc=0x7f00, pid=812, tid=813\n# Problematic frame:\n# V  [libjvm.so+0x1]';
    await checkDiagnosis('ended/jvm-crash', restarted({ 'hs_err_pid812.log': crashReport(header) }), {
      certainty: 'proven',
      words: /crashed in the JVM \(SIGSEGV\)/,
      evidence: /libjvm/,
    });
    await checkNoDiagnosis(
      'ended/jvm-crash',
      restarted({ 'hs_err_pid812.log': crashReport(header, 'kafka.Kafka') }),
    );
  });

  it("is blamed on a liveness probe if the pod's events say so", async () => {
    const kills = (container: string): string =>
      `  Normal  Killing  1m  kubelet  Container ${container} failed liveness probe, will be restarted\n`;
    await checkDiagnosis(
      'probes/liveness',
      restarted({ 'describe.txt': podDescription('Error', 143, kills('server')) }),
      {
        certainty: 'proven',
        servers: [1],
        words: /its liveness probe failed\. The container has been restarted 4 times/,
        evidence: /Killing/,
        fix: /timeout=1s/,
      },
    );
    await checkNoDiagnosis(
      'probes/liveness',
      restarted({ 'describe.txt': podDescription('Error', 143, kills('exporter')) }),
    );
    await checkNoDiagnosis(
      'probes/liveness',
      restarted({ 'describe.txt': podDescription('Error', 1, kills('server')) }),
    );
  });
});

describe('a start', () => {
  it('that fails with an unrecognised error quotes the innermost cause', async () => {
    const log = serverLog(
      1,
      '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
      '10:00:01 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally',
      'java.io.IOException: Cannot boot MetricsProvider\nCaused by: java.lang.ClassNotFoundException: example.Metrics',
    );
    await checkDiagnosis(
      'ended/start-failed',
      { 'zookeeper.log': log },
      {
        certainty: 'proven',
        words: /One start attempt failed: “ClassNotFoundException: example\.Metrics”/,
        evidence: /exiting abnormally/,
      },
    );
    await checkNoDiagnosis('ended/start-failed', restarted());
  });

  it("that never launches a JVM is explained by its console output, unless that is another program's", async () => {
    const output =
      "Unrecognized VM option 'UseParNewGC'\nError: Could not create the Java Virtual Machine.\n";
    await checkDiagnosis(
      'ended/not-launched',
      { 'zookeeper.out': output },
      {
        certainty: 'proven',
        words: /^ZooKeeper could not start because the JVM rejected an option/,
        evidence: /UseParNewGC/,
      },
    );
    await checkNoDiagnosis('ended/not-launched', { ...ensemble(), 'zk-1/kafkaServer.out': output });
  });
});

describe('the diagnosis of memory problems', () => {
  const OOM_OUTPUT =
    '#\n# java.lang.OutOfMemoryError: Java heap space\n# -XX:OnOutOfMemoryError="kill -9 %p"';

  it('finds an OutOfMemoryError for the heap, for threads and for direct buffers', async () => {
    for (const [message, fix] of [
      ['Java heap space', /Raise -Xmx/],
      ['unable to create new native thread', /ulimit -u/],
      ['Direct buffer memory', /MaxDirectMemorySize/],
    ] as const)
      await checkDiagnosis(
        'memory/out-of-memory',
        restarted({}, dies('10:01:00', `java.lang.OutOfMemoryError: ${message}`)),
        {
          certainty: 'proven',
          servers: [1],
          words: new RegExp(`“OutOfMemoryError: ${message}”`),
          evidence: /OutOfMemoryError/,
          fix,
        },
      );
  });

  it("finds an OutOfMemoryError that is only in a container's output, or in zookeeper.out", async () => {
    const expected = { words: /ran out of memory/, evidence: /^# java\.lang\.OutOfMemoryError/m };
    await checkDiagnosis('memory/out-of-memory', restarted({}, `${runs('10:01:00')}\n${OOM_OUTPUT}`), {
      ...expected,
      certainty: 'proven',
    });
    await checkDiagnosis('memory/out-of-memory', restarted({ 'zookeeper.out': OOM_OUTPUT }), {
      ...expected,
      certainty: 'likely',
    });
    await checkNoDiagnosis('memory/out-of-memory', restarted({ 'kafkaServer.out': OOM_OUTPUT }));
  });

  it("finds an OutOfMemoryError in a container's output if many records follow it", () =>
    checkCausesWhenPadded(restarted({}, `${runs('10:01:00')}\n${OOM_OUTPUT}`), [
      'memory/out-of-memory proven',
    ]));

  it('finds an OutOfMemoryError at the end of the only log', () =>
    checkDiagnosis(
      'memory/out-of-memory',
      { 'previous.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), runs('10:01:00'), OOM_OUTPUT) },
      { certainty: 'proven', words: /^Server 1 ran out of memory/, evidence: /Java heap space/ },
    ));

  it("finds OOMKilled for ZooKeeper's container, but not for a sidecar", async () => {
    await checkDiagnosis(
      'memory/oom-killed',
      { ...restarted(), 'pods.txt': podDescription('OOMKilled', 137) },
      {
        certainty: 'proven',
        servers: [1],
        words: /killed by the OOM killer/,
        evidence: /OOMKilled: container server, exitCode 137/,
        fix: /limit of server 1 \(1Gi\)/,
      },
    );
    await checkNoDiagnosis('memory/oom-killed', restarted({ 'describe.txt': podDescription('Error', 143) }));
  });

  it('finds the OOM killer only if it killed this process', async () => {
    const expected = { words: /killed by the OOM killer/, evidence: /Killed process 812/ };
    const messages = (...kill: Parameters<typeof oomKill>): Files =>
      restarted({ messages: oomKill(...kill) });
    await checkDiagnosis('memory/oom-killed', messages('10:01:04', 'java'), {
      ...expected,
      certainty: 'likely',
    });
    await checkDiagnosis(
      'memory/oom-killed',
      messages('10:01:04', 'java', '/system.slice/zookeeper.service'),
      { ...expected, certainty: 'proven' },
    );
    await checkNoDiagnosis('memory/oom-killed', messages('10:01:04', 'java', '/system.slice/kafka.service'));
    await checkNoDiagnosis('memory/oom-killed', messages('10:01:04', 'mysqld'));
    await checkNoDiagnosis('memory/oom-killed', messages('10:03:30', 'java'));
  });

  it('finds a failed native allocation, but does not mistake EPERM from pthread_create for one', async () => {
    const header = '# There is insufficient memory for the Java Runtime Environment to continue.';
    const report = crashReport(
      `${header}\n# Native memory allocation (mmap) failed to map 65536 bytes for committing reserved memory.`,
    );
    await checkDiagnosis('memory/native', restarted({ 'hs_err_pid812.log': report }), {
      certainty: 'proven',
      words: /operating system refused/,
      evidence: /mmap/,
    });
    const forbidden = `[0.003s][warning][os,thread] pthread_create failed (EPERM)\n${header}\n# Cannot create worker GC thread. Out of system resources.\n`;
    await checkNoDiagnosis('memory/native', { ...ensemble(), 'zk-1/zookeeper.out': forbidden });
  });

  it('finds a heap that stays full after full GCs, with or without an outage', async () => {
    const log = (change: string): string => gcLog(...jvmStarts('10:00:00'), ...fullGcs(change));
    const expected = {
      words: /4 full GCs in a row, 63 of 64 MB/,
      evidence: /Full GC/,
      fix: /above its 64 MB/,
    };
    await checkDiagnosis('memory/heap-full', restarted({ 'gc.log': log('63M->63M(64M)') }), {
      ...expected,
      certainty: 'likely',
    });
    await checkDiagnosis(
      'memory/heap-full',
      { ...ensemble(), 'zk-1/gc.log': log('63M->63M(64M)') },
      { ...expected, certainty: 'proven' },
    );
    await checkNoDiagnosis('memory/heap-full', restarted({ 'gc.log': log('63M->30M(64M)') }));
  });
});

describe('files collected with the logs', () => {
  const files = {
    'zookeeper.out': 'ZooKeeper JMX enabled by default\n',
    'describe.txt': podDescription('Completed', 0),
    'dmesg.txt': '[   12.000001] eth0: link up\n',
    'status.txt': '● zookeeper.service\n     Loaded: loaded\n     Active: active (running)\n',
    'hs_err_pid1.log': crashReport('# Internal Error', 'example.Main'),
  };

  it('are identified by log-lens detect', async () => {
    const { out } = await runCli(['detect', '--json', ...Object.keys(files)], {
      cwd: new LogFolder(files).path,
    });
    assert.deepEqual(
      (JSON.parse(out) as { format: string }[]).map(({ format }) => format),
      ['output', 'kubernetes', 'system-log', 'unit-status', 'jvm-crash'],
    );
  });

  it('are listed as unread if they contain server log lines that cannot be parsed', async () => {
    const log = 'Using config: /conf/zoo.cfg\nINFO Reading configuration from: /conf/zoo.cfg\nINFO LOOKING\n';
    assert.equal((await diagnose(restarted({ 'zookeeper.out': log }))).unread.length, 1);
  });

  it('are otherwise not listed as unread', async () =>
    assert.deepEqual((await diagnose(restarted(files))).unread, []));
});
