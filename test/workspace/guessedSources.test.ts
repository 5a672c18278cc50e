import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { withDates } from '../../server/src/formats/exports/journalModes.ts';
import { ensemble, type Files, follows, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

async function run(files: Files, ...args: string[]): Promise<string> {
  const { out, err } = await runCli([...args, '.', '--zone', '*=UTC'], { cwd: new LogFolder(files).path });
  return `${out} ${err}`.replace(/\s+/g, ' ');
}

const probes = Array.from(
  { length: 20 },
  (_, at) => `10:01:${10 + at}.000 INFO NIOServerCnxn: Processing ruok command from /127.0.0.1:${40000 + at}`,
);
const LOGS = ensemble({
  1: [...probes, starts('10:02:00'), follows('10:02:01')],
  2: probes,
  3: probes,
});

interface Entry {
  readonly host: string;
  readonly at: number;
  readonly text: string;
}

const ENTRIES = Object.entries(LOGS)
  .filter(([path]) => path.endsWith('.log'))
  .flatMap(([path, log]) =>
    log
      .trimEnd()
      .split('\n')
      .map((text) => ({
        host: path.split('/')[0] ?? '',
        at: Date.parse(`${text.slice(0, 23).replace(',', '.')}Z`),
        text,
      })),
  )
  .sort((a, b) => a.at - b.at);

const collected = (format: (entry: Entry, index: number) => string, entries = ENTRIES): Files => ({
  'all.log': entries.map((entry, index) => `${format(entry, index)}\n`).join(''),
});

const iso = (at: number): string => new Date(at).toISOString();
const uptime = (at: number): string =>
  `[${((at - Date.parse('2026-03-02T09:00Z')) / 1000).toFixed(6).padStart(12)}]`;
const KILL = {
  host: 'zk-1',
  at: Date.parse('2026-03-02T10:01:50Z'),
  text: 'zookeeper.service: Main process exited, code=killed, status=9/KILL',
};
const WITH_KILL = [...ENTRIES, KILL].sort((a, b) => a.at - b.at);
const tagOf = ({ text }: Entry): [string, number] => (text === KILL.text ? ['systemd', 1] : ['java', 812]);
const headerOf = (entry: Entry): string => `${entry.host} ${tagOf(entry).join('[')}]: `;
const recordOf = (entry: Entry): string => {
  const [program, pid] = tagOf(entry);
  const time = String(entry.at * 1000);
  const fields = {
    _HOSTNAME: entry.host,
    SYSLOG_IDENTIFIER: program,
    _PID: String(pid),
    MESSAGE: entry.text,
  };
  return JSON.stringify({ _CMDLINE: 'java '.repeat(150), __REALTIME_TIMESTAMP: time, ...fields });
};

describe('a learned prefix', () => {
  const prefixes: Record<string, (entry: Entry, index: number) => string> = {
    'the fraction of a time': ({ host, at }) => `<${(at / 1000).toFixed(3)}> ${host}: `,
    'an id of each line': ({ host }, index) => `${host} msg${index.toString(36)}x: `,
    'a level': ({ host }, index) => `${host} ${index % 2 ? 'info' : 'notice'}: `,
  };
  for (const [name, prefixOf] of Object.entries(prefixes))
    it(`names no source by ${name}`, async () =>
      assert.match(
        await run(
          collected((entry, index) => prefixOf(entry, index) + entry.text),
          'incidents',
        ),
        /^1 incident · 3 servers/,
      ));

  it("keeps a server together if only some of logcli's batches have a label", async () => {
    const labelsOf = ({ host }: Entry, index: number): string =>
      [`host="${host}"`, 'job="zookeeper"'].slice(0, index < 40 ? 2 : 1).join(', ');
    const files = collected((entry, index) => `${iso(entry.at)} {${labelsOf(entry, index)}} ${entry.text}`);
    assert.match(await run(files, 'incidents'), /^1 incident · 3 servers/);
  });
});

describe('a journal', () => {
  const readable: Record<string, (entry: Entry) => string> = {
    'short-monotonic': (entry) => `${uptime(entry.at)} ${headerOf(entry)}${entry.text}`,
    'short-delta': (entry) =>
      `${uptime(entry.at).replace(']', ' <    0.000100 >]')} ${headerOf(entry)}${entry.text}`,
    'json-sse': (entry) => `data: ${recordOf(entry)}\n`,
    'json-seq': (entry) => `\x1e${recordOf(entry)}`,
    "Fluent Bit's file": (entry) => `host.journal: [${(entry.at / 1000).toFixed(9)}, ${recordOf(entry)}]`,
  };
  for (const [mode, format] of Object.entries(readable))
    it(`shows a kill as ${mode}`, async () =>
      assert.match(
        await run(collected(format, WITH_KILL), 'incidents'),
        /^1 incident · 3 servers.* Server 1 was killed.* 10:01:50 server 1 exited/,
      ));

  const lossy: Record<string, (entry: Entry) => string> = {
    cat: ({ text }) => text,
    export: ({ at, text }) => `__CURSOR=s=1\n__REALTIME_TIMESTAMP=${at}000\nMESSAGE=${text}\n`,
    verbose: ({ at, text }) =>
      `Mon ${iso(at).slice(0, 23).replace('T', ' ')}000 UTC [s=${'0'.repeat(32)};i=1]\n    MESSAGE=${text}`,
    'with-unit': ({ at, host, text }) =>
      `Mon ${iso(at).slice(0, 19).replace('T', ' ')} UTC ${host} zookeeper.service[812]: ${text}`,
  };
  for (const [mode, format] of Object.entries(lossy))
    it(`names a better mode than ${mode}`, async () => {
      const entries = WITH_KILL.filter(({ host }) => host === 'zk-1');
      assert.match(
        await run(collected(format, entries), 'incidents'),
        new RegExp(`-o ${mode}.*-o short-iso-precise`),
      );
    });

  it('dates each boot by its own lines, and no line by another boot', () => {
    const { lines, problem } = withDates([
      '[  500.000000] zk-1 java[812]: 2026-03-02 10:00:00,000 INFO ready',
      '[  560.500000] zk-1 sudo: admin : COMMAND=/sbin/reboot',
      '[  100.000000] zk-1 systemd[1]: Started cron.service.',
      '[  101.000000] zk-1 systemd[1]: Reached target reboot.target.',
      '[    2.000000] zk-1 systemd[1]: Starting zookeeper.service...',
      '[    5.000000] zk-1 java[640]: 2026-03-02 11:00:00,000 INFO ready',
    ]);
    assert.deepEqual(
      lines.map((line) => line.slice(11, 23)),
      ['10:00:00.000', '10:01:00.500', '', '', '10:59:57.000', '11:00:00.000'],
    );
    assert.match(problem ?? '', /short-iso-precise/);
  });
});

describe('a server log that only a syslog dates', () => {
  const files = collected(
    (entry) => `Mar  2 ${iso(entry.at).slice(11, 23)}000 ${headerOf(entry)}${entry.text.slice(24)}`,
  );

  it('has its servers and their incidents', async () =>
    assert.match(await run(files, 'incidents'), /^1 incident · 3 servers · \d{4}-03-02 .* Server 1 /));

  it('gets the year of the other logs, and says that it is assumed', async () => {
    const app = { 'app/app.log': '2019-03-02 10:01:00,000 INFO ready\n2019-03-02 10:01:05,000 INFO busy\n' };
    assert.match(await run({ ...files, ...app }, 'incidents'), /^1 incident · 3 servers · 2019-03-02/);
    assert.match(await run(files, 'clocks'), /have no year/);
  });
});
