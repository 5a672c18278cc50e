// Writes the same lines as each collector would.
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The log of one program. Its timestamps are taken for UTC. */
export interface ProgramLog {
  readonly host: string;
  readonly program: string;
  readonly lines: readonly string[];
}

export interface Row extends Omit<ProgramLog, 'lines'> {
  readonly text: string;
  /** When the collector received it, in ms. */
  readonly at: number;
}

type Form = (row: Row) => readonly [file: string, line: string];

const nanos = ({ at }: Row): string => new Date(at).toISOString().replace('Z', '417203Z');
const idOf = (name: string): string => createHash('sha256').update(name).digest('hex');

export const FORMS = {
  plain: ({ host, program, text }) => [`${host}/${program}/${program}.log`, text],
  kubectl: ({ host, program, text }) => [`${program}-pods.txt`, `[pod/${host}/${program}] ${text}`],
  'kubectl --timestamps': (row) => ['pods.log', `[pod/${row.host}/${row.program}] ${nanos(row)} ${row.text}`],
  stern: ({ host, program, text }) => ['all.txt', `${host} ${program} ${text}`],
  'stern --all-namespaces': (row) => ['all.log', `shop ${row.host} ${row.program} ${nanos(row)} ${row.text}`],
  Compose: ({ host, program, text }) => ['compose.log', `${`${host}-${program}-1`.padEnd(28)} | ${text}`],
  CRI: (row) => [
    `worker-1/var/log/pods/shop_${row.host}_${idOf(row.host).slice(0, 32)}/${row.program}/0.log`,
    `${nanos(row)} stdout F ${row.text}`,
  ],
  Docker(row) {
    const id = idOf(row.host + row.program);
    const record = { log: `${row.text}\n`, stream: 'stdout', attrs: { tag: row.program }, time: nanos(row) };
    return [`${row.host}/var/lib/docker/containers/${id}/${id}-json.log`, JSON.stringify(record)];
  },
  journal: ({ host, program, text, at }) => [
    `${host}/journal.json`,
    JSON.stringify({
      MESSAGE: text,
      _PID: '7',
      _HOSTNAME: host,
      SYSLOG_IDENTIFIER: program,
      __REALTIME_TIMESTAMP: `${at}417`,
    }),
  ],
  'rsyslog with imfile': ({ host, program, text, at }) => [
    'syslog',
    `${new Date(at).toISOString().slice(0, 19)}+00:00 ${host} ${program} ${text.replaceAll('\t', '#011')}`,
  ],
  'rsyslog as JSON': (row) => [
    'all.json',
    JSON.stringify({
      msg: ` ${row.text}`,
      timereported: nanos(row),
      hostname: row.host,
      programname: row.program,
    }),
  ],
} satisfies Record<string, Form>;

export type FormName = keyof typeof FORMS;
export const COLLECTORS = Object.keys(FORMS).slice(1) as FormName[];

function timeOf(line: string): number | undefined {
  const [, day, time] = /^\[?([\d-]{10})[ T]([\d:]{8}[.,]\d{3})/.exec(line) ?? [];
  return time === undefined ? undefined : Date.parse(`${day}T${time.replace(',', '.')}Z`);
}

const MAIN_LOG =
  /\/(zookeeper)(?:\.log|-.*-server-.*\.out)$|\/(kafka)\/logs\/server\.log$|\/(hbase)-[^/]*\.log$/;

/** Reads the main logs of ZooKeeper, Kafka and HBase from a folder that has one folder per host. */
export const mainLogsIn = (folder: string): ProgramLog[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => MAIN_LOG.test(path))
    .sort()
    .map((path) => ({
      host: path.split('/')[0] ?? '',
      program: MAIN_LOG.exec(path)?.slice(1).find(Boolean) ?? '',
      lines: readFileSync(join(folder, path), 'latin1')
        .split(/(?<=\n)/)
        .map((line) => line.trimEnd()),
    }));

/** Lists the lines of all programs in the order of their times. */
export function rowsOf(logs: readonly ProgramLog[]): Row[] {
  const start = logs.flatMap(({ lines }) => lines.slice(0, 50).map(timeOf)).find(Boolean) ?? 0;
  const rows = logs.flatMap(({ lines, ...writer }) => {
    let at = lines.map(timeOf).find(Boolean) ?? start;
    return lines.map((text): Row => ({ ...writer, text, at: (at = Math.max(at, (timeOf(text) ?? 0) + 1)) }));
  });
  return rows.sort((a, b) => a.at - b.at);
}

/** Returns the files by their paths. */
export function collected(form: FormName, logs: readonly ProgramLog[]): Map<string, string> {
  const files = new Map<string, string>();
  for (const [file, line] of rowsOf(logs).map<ReturnType<Form>>(FORMS[form]))
    files.set(file, `${files.get(file) ?? ''}${line}\n`);
  return files;
}
