import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { editorPage } from '../../server/src/features/page/editorPage.ts';
import { reportPageOf, reportTicketOf } from '../../server/src/features/report/page.ts';
import { buildReport } from '../../server/src/features/report/report.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { asMarkdown } from '../../server/src/output/markdown.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { Incident, Problem } from '../../server/src/protocol/incidents.ts';
import { javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import { diagnose, ensemble, type Files, follows, serverLog, starts } from '../support/diagnosis.ts';
import { cron, pausedClient, reconnects, sudo, syslog, timesOut, unit } from '../support/hostLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { createWorkspace } from '../support/workspace.ts';

async function findingIn(files: Files): Promise<Incident | Problem> {
  const { incidents: all, problems } = await diagnose(files);
  return all[0] ?? problems[0] ?? assert.fail('no finding');
}

const namedIn = async (files: Files): Promise<string | undefined> =>
  (await findingIn(files)).precededBy?.map(({ words }) => words).join(' ');

const beforePause = (...lines: string[]): Promise<string | undefined> =>
  namedIn({ ...pausedClient, ...syslog('shop1', lines) });

const VERDICT =
  'ZooKeeper kept its quorum. orders on shop1 paused 20 s for GC, and lost its session. It began 2.5 s after cron ran “heap-report” on shop1.';
const story = { ...pausedClient, ...syslog('shop1', [cron('10:01:57.500', 'heap-report')]) };

describe('the verdict', () => {
  it("states ZooKeeper's state, what happened and what came before, and gives a coincidence no step", async () => {
    const { verdict, precededBy, cause } = await findingIn(story);
    assert.equal(verdict?.words, VERDICT);
    assert.deepEqual(
      precededBy?.map(({ form, hosts, lines }) => [form, hosts, lines.map(({ line }) => line)]),
      [['just-before', ['shop1'], [3]]],
    );
    assert.doesNotMatch(cause.fix ?? '', /heap-report/);
  });

  it('has the same words in Correlate, the list, the page, the report and a ticket', async () => {
    const folder = new LogFolder(story);
    const ask = async (...args: string[]): Promise<string> =>
      (await runCli([...args, '--zone', 'UTC'], { cwd: folder.path })).out;
    const at = ['correlate', '.', '--at', 'shop1/orders/orders.log:5'];
    const workspace = createWorkspace(folder, { zones: [{ pattern: '*', value: 'UTC' }] });
    const snapshot = await workspace.snapshot();
    const [problem = assert.fail('no problem')] = (await incidents(snapshot)).problems;
    const report = await buildReport(snapshot, { began: problem.from, problem });
    const { body } = await editorPage({ about: { problem } }, workspace, new AbortController());
    const correlated = await ask(...at);
    const { incident } = JSON.parse(await ask(...at, '--json')) as Correlation;
    assert.equal(incident?.verdict?.words, VERDICT);
    const blocks = [
      correlated,
      await ask('incidents', '.'),
      body.replaceAll(/<\/?code>/g, ''),
      asMarkdown(reportPageOf(report, String)).replaceAll('`', ''),
      asMarkdown(reportTicketOf(report, String), 3).replaceAll('`', ''),
    ];
    const [state, headline, before] = VERDICT.split(/(?<=\.) /);
    const inOrder = new RegExp([headline?.slice(0, -1), 'Impact', state, 'Before', before].join('[^]*'));
    for (const text of blocks) assert.match(text.replaceAll(/\s+/g, ' '), inOrder);
    assert.match(body, /<svg[^]*orders on shop1[^]*<\/svg>/);
  });

  it('says nothing about ZooKeeper without its logs', async () => {
    const ofClient = Object.entries(story).filter(([name]) => name.startsWith('shop1/'));
    assert.equal((await findingIn(Object.fromEntries(ofClient))).verdict?.state, undefined);
  });
});

describe('what came just before a sudden fault', () => {
  it('is a command, whose secrets are masked', async () =>
    assert.equal(
      await beforePause(sudo('10:01:58.100', 'mysqldump --password=hunter2 shop')),
      'It began 1.9 s after ops ran “mysqldump --password=*** shop” on shop1.',
    ));

  it('is the command, and not the unit that carries it out or what only reads', async () =>
    assert.match(
      (await beforePause(
        sudo('10:01:55.100', 'tail -n 5 /var/log/syslog'),
        sudo('10:01:58.100', 'systemctl start snapshot'),
        unit('10:01:58.200', 'Starting', 'snapshot'),
        unit('10:01:59.200', 'Started', 'snapshot'),
      )) ?? '',
      /^It began 1\.9 s after ops ran “systemctl start snapshot” on shop1\.$/,
    ));

  it('claims no order that the clocks cannot show', async () =>
    assert.equal(
      await beforePause(unit('10:02:00.400', 'Starting', 'snapshot')),
      'systemd started “snapshot” on shop1 at about the same time (±1 s).',
    ));

  it('claims no exact lead from a log with whole seconds', async () =>
    assert.equal(
      await beforePause(cron('10:01:57.000', 'backup')),
      'It began within 3 s after cron ran “backup” on shop1.',
    ));

  it('is a unit that someone only looked at', async () =>
    assert.match(
      (await beforePause(
        sudo('10:01:56.100', 'ss -tnp'),
        unit('10:01:57.200', 'Starting', 'snapshot'),
        sudo('10:01:58.100', 'systemctl status snapshot'),
      )) ?? '',
      /systemd started “snapshot”/,
    ));

  it('is a unit whose description has a word of failure, and which ends much later', async () =>
    assert.match(
      (await beforePause(
        '10:01:57.200 systemd: Starting Retry failed patches...',
        '10:12:00.200 systemd: Started Retry failed patches.',
      )) ?? '',
      /systemd started “Retry failed patches”/,
    ));

  it('is not a command about one unit beside the start of another', async () =>
    assert.equal(
      await beforePause(
        sudo('10:01:56.100', 'systemctl reload nginx'),
        unit('10:01:57.200', 'Starting', 'snapshot'),
      ),
      undefined,
    ));

  it('is nothing from more than 10 s before, or 1 s after', async () =>
    assert.equal(await beforePause(cron('10:01:49.500', 'backup'), cron('10:02:01.500', 'sync')), undefined));

  it('is neither of two actions', async () =>
    assert.equal(await beforePause(cron('10:01:55.500', 'backup'), cron('10:01:57.500', 'sync')), undefined));

  it('is nothing on another host', async () =>
    assert.equal(
      await namedIn({ ...pausedClient, ...syslog('zk-1', [cron('10:01:57.500', 'backup')]) }),
      undefined,
    ));

  it('leaves out what also ran without trouble, on any host', async () => {
    const both = [cron('10:01:55.500', 'backup'), cron('10:01:57.500', 'sync')];
    const elsewhere = syslog('zk-1', [cron('09:01:55.500', 'backup')]);
    assert.match(
      (await namedIn({ ...pausedClient, ...syslog('shop1', both), ...elsewhere })) ?? '',
      /“sync”/,
    );
    assert.equal(await beforePause(cron('09:01:57.500', 'sync'), cron('10:01:57.500', 'sync')), undefined);
  });

  it('is a job on the hour only if the log shows the hour before', async () => {
    const twoMinutesEarlier = (time: string): string =>
      new Date(Date.parse(`1970-01-01T${time}Z`) - 120_000).toISOString().slice(11, 19);
    const onTheHour = (from: string): Promise<string | undefined> => {
      const files = { ...pausedClient, ...syslog('shop1', [cron('10:02:00.500', 'backup')], from) };
      const moved = Object.entries(files).map(([name, text]) => [
        name,
        text.replaceAll(/(?<=[T ])\d\d:\d\d:\d\d/g, twoMinutesEarlier),
      ]);
      return namedIn(Object.fromEntries(moved) as Files);
    };
    assert.match((await onTheHour('08:50:00.100')) ?? '', /“backup”/);
    assert.equal(await onTheHour('09:20:00.100'), undefined);
  });
});

const stopLines = [
  unit('10:02:00.100', 'Stopping', 'zookeeper'),
  unit('10:02:00.400', 'Stopped', 'zookeeper'),
];
const lastLine = '10:02:00.200 INFO QuorumPeer: Processing ruok command from /10.0.0.9:40000';

describe("a server's stop", () => {
  const stopped = (...lines: string[]): Files => ({
    ...ensemble({ 1: [lastLine, starts('10:03:00'), follows('10:03:01')] }),
    ...syslog('zk-1', [...lines, ...stopLines, unit('10:02:59.500', 'Started', 'zookeeper')]),
  });
  const stepsIn = async (files: Files): Promise<string> => (await findingIn(files)).cause.fix ?? '';

  it('asks what stopped it, unless the command says so itself', async () => {
    assert.match(
      await stepsIn(stopped(sudo('10:01:58.100', 'useradd exporter'))),
      /^If this was not planned, look for the command or job that ended server 1/,
    );
    assert.match(
      await stepsIn(stopped(sudo('10:01:59.900', 'systemctl stop zookeeper'))),
      /^Check whether “systemctl stop zookeeper” on zk-1 was planned\./,
    );
  });

  it('names a unit that is called after ZooKeeper', async () => {
    for (const name of ['zookeeper-backup', 'zookeeper-weekly'])
      assert.ok(
        (await namedIn(stopped(unit('10:01:58.100', 'Starting', name))))?.includes(`started “${name}”`),
      );
  });

  it('asks for the logs of sudo and cron that are missing', async () => {
    const { 'zk-1/syslog': messages = '', ...servers } = stopped();
    const secure = syslog('zk-1', [])['zk-1/syslog']?.replace(/.*chrony.*\n/, '') ?? '';
    assert.match(
      await stepsIn(stopped()),
      /^To see what sudo ran just before it, collect \/var\/log\/auth\.log /,
    );
    assert.match(await stepsIn({ ...stopped(), 'zk-1/auth.log': secure }), /show no command or job/);
    assert.match(
      await stepsIn({ ...servers, 'zk-1/messages': messages, 'zk-1/secure': secure }),
      /^To see what cron ran .*Red Hat, \/var\/log\/cron\)/,
    );
  });

  it('says nothing about a time before the log of its host begins', async () => {
    const { 'zk-1/syslog': log = '', ...servers } = stopped(sudo('10:01:59.100', 'ls'));
    assert.match(
      await stepsIn({ ...servers, 'zk-1/syslog': log.replaceAll(/.*T08:.*\n/g, '') }),
      /^If this was not planned/,
    );
  });

  it('says that nothing ran before it only if nothing did', async () => {
    assert.match(
      await stepsIn(stopped(sudo('09:00:00.100', 'ls'))),
      /^The collected logs show no command or job just before it\./,
    );
    const two = stopped(cron('10:01:55.500', 'backup'), cron('10:01:57.500', 'sync'));
    assert.doesNotMatch(await stepsIn(two), /no command or job/);
  });
});

describe('a failed start', () => {
  const fails = `10:02:01 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
10:02:01.100 ERROR QuorumPeerMain: Invalid config, exiting abnormally
org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /conf/zoo.cfg`;
  const afterEdits = (...lines: string[]): Promise<string | undefined> =>
    namedIn({
      ...ensemble(),
      'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), lastLine, fails),
      ...syslog('zk-1', [
        ...lines,
        sudo('10:01:59.900', 'systemctl restart zookeeper'),
        ...stopLines,
        unit('10:02:00.500', 'Started', 'zookeeper'),
      ]),
    });
  const firstStart = unit('09:59:59.500', 'Started', 'zookeeper');
  const edit = (time: string, path: string): string => sudo(time, `sed -i s/5/x/ ${path}`);

  it('names the edit of its configuration, and not the restart', async () =>
    assert.equal(
      await afterEdits(
        firstStart,
        edit('10:00:30.500', '/conf/zoo.cfg'),
        edit('10:01:00.500', '/etc/nginx/nginx.conf'),
      ),
      'ops edited “/conf/zoo.cfg” on zk-1, 1 min 30 s earlier. This was the first start since.',
    ));

  it('names no edit with which it has started before', async () =>
    assert.equal(await afterEdits(edit('09:30:00.500', '/conf/zoo.cfg'), firstStart), undefined));

  it('names neither of two files, nor a backup', async () => {
    const two = [edit('10:00:30.500', '/conf/zoo.cfg'), edit('10:00:40.500', '/etc/default/zookeeper')];
    assert.equal(await afterEdits(firstStart, ...two), undefined);
    assert.equal(
      await afterEdits(firstStart, sudo('10:00:30.500', 'cp /conf/zoo.cfg /conf/zoo.cfg.bak')),
      undefined,
    );
  });
});

describe('a problem that occurred twice', () => {
  const pause = (end: string, ms: number): string =>
    `[2026-03-02T${end}+0000][90.000s][info][gc] GC(3) Pause Full (Allocation Failure) 900M->800M(1000M) ${ms}.000ms\n`;
  const twice = {
    ...serversWithSessions(),
    'shop1/orders/orders.log': kafkaLog(
      javaConnects('10:01:00'),
      timesOut('10:02:04.510', 4_600),
      reconnects('10:02:05'),
      timesOut('10:04:05.010', 5_100),
      reconnects('10:04:06'),
    ),
    'shop1/orders/gc.log': pause('10:02:04.500', 4500) + pause('10:04:05.000', 5000),
    ...syslog('shop1', [cron('10:01:57.500', 'heap-report'), cron('10:03:58.500', 'reindex')]),
  };

  it('has a page for each occurrence, with its own time, text and action', async () => {
    const workspace = createWorkspace(new LogFolder(twice), { zones: [{ pattern: '*', value: 'UTC' }] });
    const [problem = assert.fail('no problem')] = (await incidents(await workspace.snapshot())).problems;
    const pageAt = async (at: number | undefined): Promise<string> => {
      const about = { problem, ...(at !== undefined && { at }) };
      const { body } = await editorPage({ about }, workspace, new AbortController());
      // The fold of the changes rightly has the earlier job.
      return body.replace(/Changes on all hosts[^]*?<\/details>/, '').replaceAll(/<[^<>]*>/g, ' ');
    };
    const [first, last] = [await pageAt(problem.occurrenceStarts?.[0]), await pageAt(undefined)];
    assert.match(
      first,
      /paused 4\.5 s[^]*2026-03-02 10:02:00\.000[^]*When +10:02:00 · +10:04:00[^]*heap-report/,
    );
    assert.doesNotMatch(first, /reindex|paused 5 s/);
    assert.match(last, /paused 5 s[^]*2026-03-02 10:04:00\.000[^]*When +10:02:00 +· 10:04:00[^]*reindex/);
    assert.doesNotMatch(last, /heap-report|paused 4\.5 s/);
  });

  it('leads from Correlate to the occurrence that was asked about', async () => {
    const args = ['correlate', '.', '--at', 'shop1/orders/orders.log:5', '--json', '--zone', 'UTC'];
    const { incident } = JSON.parse(
      (await runCli(args, { cwd: new LogFolder(twice).path })).out,
    ) as Correlation;
    assert.equal(
      incident?.listedAs?.is === 'problem' && incident.listedAs.at,
      Date.parse('2026-03-02T10:02:00Z'),
    );
  });
});
