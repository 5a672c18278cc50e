import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  FIRST_SESSION,
  javaConnects,
  kafkaLog,
  logWriter,
  serversWithSessions,
} from '../support/clientLogs.ts';
import { diagnose, ensemble, type Files, follows, runs, starts } from '../support/diagnosis.ts';
import { convertSyslog, SYSLOG_FORMS } from '../support/syslogForms.ts';

/** Writes a host's syslog. A message without a program is systemd's. */
const syslog = (host: string, ...lines: string[]): string =>
  logWriter(
    (time, ms, text) =>
      `2026-03-02T${time}.${ms}+00:00 ${host} ${text.startsWith('kernel') ? '' : 'systemd[1]: '}${text}`,
  )('09:59:00 Started cron.service.', ...lines, '10:09:00 Started cron.service.');

/** Returns the id, sentences, advice and evidence of each finding. */
async function findingsIn(files: Files): Promise<string> {
  const { incidents, problems } = await diagnose(files);
  return [...incidents, ...problems]
    .map(({ cause, words, lines }) =>
      [cause.id, words, cause.fix, ...lines.map(({ text }) => text)].join(' | '),
    )
    .join('\n');
}

describe('the end of a server', () => {
  const RESTARTED = ensemble({ 1: [runs('10:01:00'), starts('10:01:20'), follows('10:01:22')] });
  const STOP = '10:01:02 Stopping zookeeper.service - Coordination...';
  const withSyslog = (...lines: string[]): Promise<string> =>
    findingsIn({ ...RESTARTED, 'zk-1/syslog': syslog('zk-1', ...lines) });

  for (const form of SYSLOG_FORMS)
    it(`is a stop if systemd logged one: ${form}`, async () => {
      const answer = await findingsIn({
        ...RESTARTED,
        'zk-1/host.txt': convertSyslog(syslog('zk-1', STOP), form),
      });
      assert.match(
        answer,
        /^ended\/stopped .* what sudo and cron ran just before it.*\| zk-1 systemd\[1\]: Stopping zookeeper/,
      );
      assert.doesNotMatch(answer, /journalctl/);
    });

  it('is a stop in the syslog that the server writes to', async () => {
    const { 'zk-1/zookeeper.log': log = '', ...others } = RESTARTED;
    const lines =
      log.replace(/^(\S+) (\S+),(\d+)/gm, '$1T$2.$3+00:00 zk-1 java[7]: $&') + syslog('zk-1', STOP);
    const answer = await findingsIn({
      ...others,
      'zk-1/syslog': `${lines.trim().split('\n').sort().join('\n')}\n`,
    });
    assert.match(answer, /^ended\/stopped .* what sudo ran just before it/);
  });

  it('is a stop if that took long, and the unit has only its description', async () =>
    assert.match(
      await withSyslog('10:00:30 Stopping Apache ZooKeeper...', '10:01:01 Stopped Apache ZooKeeper.'),
      /^ended\/stopped/,
    ));

  const KILLED = 'main process exited, code=killed, status=9/KILL';
  const BY_KERNEL = '10:01:02 kernel: Killed process 7300 (java), UID 997, total-vm:9000kB';

  it('is a stop if its script sent SIGKILL', async () => {
    const kill = `10:01:02 zookeeper.service: ${KILLED}`;
    assert.match(await withSyslog(STOP, kill), /^ended\/stopped/);
    assert.doesNotMatch(await withSyslog(kill, STOP), /^ended\/stopped/);
  });

  it('is no kill by the kernel if another unit reports that kill', async () => {
    assert.match(await withSyslog(BY_KERNEL), /OOM killer/);
    assert.match(await withSyslog(BY_KERNEL, `10:01:02 docker.service: ${KILLED}`), /OOM killer/);
    assert.doesNotMatch(await withSyslog(BY_KERNEL, `10:01:02 kafka.service: ${KILLED}`), /OOM killer/);
  });

  it('is read from its own unit in the status of two', async () => {
    const unit = (name: string, state: string): string =>
      `● ${name}.service - A service\n   Loaded: loaded\n   Active: ${state} since Mon 2026-03-02 10:01:02 UTC; 9min ago\n\n`;
    const withStatus = (failed: string, running: string): Promise<string> =>
      findingsIn({
        ...RESTARTED,
        'zk-1/status.txt': unit(running, 'active (running)') + unit(failed, 'failed (Result: oom-kill)'),
      });
    assert.doesNotMatch(await withStatus('kafka', 'zookeeper'), /OOM killer/);
    assert.match(await withStatus('zookeeper', 'kafka'), /OOM killer/);
  });

  for (const line of [
    '10:01:02 Stopping hadoop-hdfs-zkfc.service - Hadoop zkfc...',
    '10:01:02 Stopping kafka.service - Kafka with ZooKeeper...',
    '10:01:02 Stopping Prometheus exporter for ZooKeeper...',
    "10:01:02 zookeeper-backup.service: Failed with result 'oom-kill'.",
    '10:01:02 Stopped zookeeper.service - Coordination.',
    '10:01:18 Stopping zookeeper.service - LSB: coordination...',
    '10:05:00 Stopping zookeeper.service - Coordination...',
  ])
    it(`is not explained by ${line}`, async () => {
      const answer = await withSyslog(line);
      assert.match(answer, /^ended\/unclear .*$/);
      assert.doesNotMatch(answer, /journalctl/);
    });

  it("is not explained by another host's stop in a central syslog", async () =>
    assert.match(
      await findingsIn({ ...RESTARTED, 'zk-1/syslog': syslog('zk-1') + syslog('staging', STOP) }),
      /^ended\/unclear/,
    ));

  it('is a kill if the stop timed out', async () => {
    const answer = await withSyslog(
      STOP,
      "10:01:12 zookeeper.service: State 'stop-sigterm' timed out. Killing.",
      '10:01:12 zookeeper.service: Main process exited, code=killed, status=9/KILL',
    );
    assert.match(answer, /^ended\/killed .*TimeoutStopSec/);
    assert.doesNotMatch(answer, /who killed|dmesg/);
  });

  it('has its exit code quoted', async () =>
    assert.match(
      await withSyslog('10:01:02 zookeeper.service: Main process exited, code=exited, status=3/X'),
      /status=3/,
    ));

  it('needs no zookeeper.out if that is its log', async () => {
    const { 'zk-1/zookeeper.log': log = '', ...others } = RESTARTED;
    assert.match(await findingsIn({ ...others, 'zk-1/zookeeper.out': log }), /collect journalctl/);
  });
});

describe('the end of a client', () => {
  const start = (time: string): string =>
    `${time} Client environment:zookeeper.version=3.8.4-1, built on 2024-02-12`;
  const LOG = kafkaLog(start('10:00:59'), javaConnects('10:01:00'));
  const SITE = {
    ...serversWithSessions({
      1: [
        `10:02:00 WARN NIOServerCnxn: Unexpected exception
EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /10.0.5.5:40100, session = ${FIRST_SESSION}`,
      ],
      3: [`10:02:06 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
    }),
    'app1/ledger/ledger.log': LOG,
  };
  const HEAP = '#\n# java.lang.OutOfMemoryError: Java heap space\n# -XX:OnOutOfMemoryError="kill -9 %p"\n';
  const UNKNOWN = /ended without closing/;
  const RESTARTED = { 'app1/ledger/ledger.log': LOG + kafkaLog(start('10:02:30')) };
  const exits = (status: number): string =>
    `10:02:01 ledger.service: Main process exited, code=exited, status=${status}/n/a`;
  const onHost = (...lines: string[]): Files => ({ 'app1/syslog': syslog('app1', ...lines) });
  const error = (time: string, text: string): string => `[2026-03-02 ${time},000] ERROR ${text}\n`;

  const CASES: Record<string, [Files, RegExp]> = {
    'a stop': [onHost('10:01:59 Stopping ledger.service - Ledger...'), /was stopped.*“Stopping ledger/],
    'a stop that timed out': [
      onHost("10:02:00 ledger.service: State 'stop-sigterm' timed out. Killing."),
      /slow stop/,
    ],
    'a kill': [onHost(exits(137)), /SIGKILL.*status=137/],
    'the OOM killer': [
      onHost('10:02:00 kernel: Out of memory: Killed process 81 (java)'),
      /killed by the OOM killer/,
    ],
    'a full heap': [
      { ...onHost(exits(137)), 'app1/ledger/ledger.out': HEAP },
      /out of memory.*“java.lang.Out/,
    ],
    'a full heap before a restart': [{ ...RESTARTED, 'app1/ledger/ledger.out.1': HEAP }, /out of memory/],
    'a full heap in its log': [{ 'app1/ledger/ledger.log': LOG + HEAP }, /out of memory/],
    'a crash report': [
      {
        'app1/ledger/hs_err_pid81.log':
          '#\n#  SIGSEGV (0xb) at pc=0x1\n-------  S U M M A R Y ----\nCommand Line: Ledger\nTime: Mon Mar  2 10:02:00 2026 UTC\n',
      },
      /ledger on app1 crashed/,
    ],
    'its last error': [
      { ...onHost(exits(1)), 'app1/ledger/ledger.log': LOG + error('10:01:59', 'No licence') },
      /exited with an error.*“No licence”.*Fix the client's last error: “No licence”/,
    ],
    'not an ordinary error': [
      { 'app1/ledger/ledger.log': LOG + error('10:01:59', 'Order aborted') },
      UNKNOWN,
    ],
    'not the output of an earlier run': [{ 'app1/ledger/ledger.out.1': HEAP }, UNKNOWN],
    'not the output of a later run': [{ ...RESTARTED, 'app1/ledger/ledger.out': HEAP }, UNKNOWN],
    "not another program's output": [{ 'app1/ledger/report.out': HEAP }, UNKNOWN],
    'not an output that systemd contradicts': [
      { ...onHost(exits(143)), 'app1/ledger/ledger.out': HEAP },
      /was stopped/,
    ],
    'not another unit': [
      onHost('10:01:59 Stopping ledger-exporter.service...'),
      /ended without closing.* what sudo ran just before it/,
    ],
    'not another time': [onHost('10:04:00 Stopping ledger.service...'), UNKNOWN],
    'not another host': [{ ...onHost(), 'app2/syslog': syslog('app2', exits(137)) }, UNKNOWN],
  };
  for (const [name, [files, expected]] of Object.entries(CASES))
    it(`has as its reason: ${name}`, async () =>
      assert.match(await findingsIn({ ...SITE, ...files }), expected));

  it('is quoted if its log ends with a fatal error while it has no connection', async () => {
    const cutOff =
      LOG +
      kafkaLog(
        `10:02:00 Client session timed out, have not heard from server in 4001ms for session id ${FIRST_SESSION}`,
      );
    const fatal = cutOff + error('10:02:03', 'Fatal error in the scheduler');
    const answerTo = (log: string): Promise<string> => findingsIn({ 'app1/ledger.log': log });
    assert.match(await answerTo(fatal), /last lines of .* “Fatal error in the scheduler”/);
    assert.doesNotMatch(await answerTo(fatal + kafkaLog('10:08:00 Working')), /last lines/);
    assert.doesNotMatch(await answerTo(cutOff + error('10:02:03', 'Order failed')), /last lines/);
  });
});
