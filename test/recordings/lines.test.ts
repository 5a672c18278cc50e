import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { listCases, withRecording } from '../support/recordings.ts';
import { convertSyslog, type SyslogForm } from '../support/syslogForms.ts';
import { runCli } from '../support/terminal.ts';

const SYSLOG = /(?:syslog|auth\.log)$/;
/** Several lines of a GC log make one record, and some make none. */
const TEXT_LOG = /syslog$|(?<!gc)\.(?:log|out)[.\d-]*$/;
const DATED = /^\[?\d{4}-\d\d-\d\d[T ]\d\d:/;

const readFiles = (folder: string, names: RegExp): [name: string, text: string][] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => names.test(name))
    .map((name) => [name.replaceAll('\\', '/'), readFileSync(join(folder, name), 'utf8')]);

const withoutSyslogHeader = (line: string): string =>
  line
    .replace(/^\S+ \S+ [^\s[]+\[\d+\]: ?/, '')
    .replaceAll('#011', '\t')
    .trim();

describe('every dated line is in exactly one log, or repeats one that is', () => {
  for (const recording of listCases(['sites', 'stack/firewall']))
    it(recording.name, () =>
      withRecording(recording, async (cwd) => {
        const { out } = await runCli(['merge', '.', '--json'], { cwd });
        const files = new Map(readFiles(cwd, TEXT_LOG).map(([name, text]) => [name, text.split('\n')]));
        const [starts, read] = [new Set<string>(), new Set<string>()];
        for (const json of out.trim().split('\n')) {
          const { file, line, endLine } = JSON.parse(json) as { file: string; line: number; endLine: number };
          const lines = files.get(file)?.slice(line - 1, endLine);
          if (!lines) continue;
          assert.ok(!starts.has(`${file}:${line}`), `${file}:${line} is in two logs`);
          starts.add(`${file}:${line}`);
          // In a syslog, only the same process continues a record.
          const own = lines.filter(
            (text) => !SYSLOG.test(file) || text.split(' ')[2] === lines[0]?.split(' ')[2],
          );
          for (const text of own) read.add(`${file.split('/')[0]} ${withoutSyslogHeader(text)}`);
        }
        const lost = [...files]

          .flatMap(([file, lines]) =>
            lines.filter(
              (text) => DATED.test(text) && !read.has(`${file.split('/')[0]} ${withoutSyslogHeader(text)}`),
            ),
          );
        assert.deepEqual(lost.slice(0, 3), []);
      }),
    );
});

/** Recordings on hosts in UTC, because the journal and the traditional form have no time zone. */
const CONVERSIONS: Record<string, [at: string, forms: SyslogForm[]]> = {
  // A client logs to the syslog.
  'stack/firewall': ['10:49:08', ['traditional', 'structured data', 'journal JSON', 'journal export']],
  // systemd reports the ends of servers and clients.
  'sites/hbase-quorum-lost': [
    '13:03:53',
    ['traditional', 'facility after the host', 'RFC 5424', 'journal JSON', 'journal export'],
  ],
  // Servers and brokers log to the syslog.
  'sites/kafka-3.9-replication-blocked': [
    '12:52:35',
    ['traditional', 'facility before the host', 'structured data', 'journal JSON'],
  ],
};

/** Leaves out where lines are, which an export changes, and the default level, which the journal adds. */
const withoutFormDetails = (key: string, value: unknown): unknown =>
  /^(?:line|endLine|byteOffset)$/.test(key) || value === 'INFO' ? undefined : value;

async function answersIn(cwd: string, at: string): Promise<unknown> {
  const ask = async (...args: string[]): Promise<Record<string, unknown>> =>
    JSON.parse(
      (await runCli([...args, '.', '--zone', 'UTC', '--json'], { cwd })).out,
      withoutFormDetails,
    ) as Record<string, unknown>;
  const { incidents, problems } = await ask('incidents');
  const { state, before } = await ask('correlate', '--at', at);
  assert.ok(incidents && state && before);
  return { incidents, problems, state, rows: (before as { rows: unknown }).rows };
}

describe('another form of the syslogs changes no answer', () => {
  for (const recording of listCases(Object.keys(CONVERSIONS)))
    it(recording.name, () =>
      withRecording(recording, async (cwd) => {
        const [at, forms] = CONVERSIONS[recording.name]!;
        const [syslogs, expected] = [readFiles(cwd, SYSLOG), await answersIn(cwd, at)];
        for (const form of forms) {
          for (const [name, text] of syslogs) writeFileSync(join(cwd, name), convertSyslog(text, form));
          assert.deepEqual({ [form]: await answersIn(cwd, at) }, { [form]: expected });
        }
      }),
    );
});
