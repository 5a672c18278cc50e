import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeBackups } from './backups.mjs';
import { writeBrokers } from './brokers.mjs';
import { clientFlood } from './clientFlood.mjs';
import { otherProgramLog } from './otherPrograms.mjs';
import { outagesIn, SERVERS, stormLog } from './stormLog.mjs';
import { writeWeeks } from './weeksLog.mjs';
import { zookeeperLog } from './zookeeperLog.mjs';

/** Increment this when the generators change, so that no run measures stale files. */
const GENERATION = 5;
const START = Date.UTC(2026, 10, 20, 2);
/** The write rate is the same for all sizes: larger logs are longer, not denser. */
const HOURS_PER_GB = 72;

const NODES = [
  { id: 2, layout: 'logback' },
  { id: 3, layout: 'logback' },
  { id: 7, layout: 'log4j2' },
  { id: 8, layout: 'log4j1' },
  { id: 9, layout: 'log4j1' },
];

/** Converts a size such as `64m` or `1g` to bytes. */
export function parseSize(text) {
  const [, number, unit] = /^(\d+(?:\.\d+)?)([kmg])?b?$/i.exec(text) ?? [];
  if (number === undefined) throw new Error(`--size ${text}: give a size such as 64m or 1g`);
  return Math.round(Number(number) * { k: 1e3, m: 1e6, g: 1e9 }[(unit ?? 'm').toLowerCase()]);
}

/**
 * Generates five ZooKeeper logs of `size` bytes each, once, under `dir`. The returned `span` is the time that they
 * cover, in epoch ms.
 */
export function incidentFolder(size, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, `${GENERATION}-${size}-zookeeper`);
  const hours = (HOURS_PER_GB * size) / 1e9;
  const logs = NODES.map(({ id, layout }) => {
    const path = join(folder, `zk-${id}`, 'zookeeper.log');
    mkdirSync(join(folder, `zk-${id}`), { recursive: true });
    if (!existsSync(path))
      write(path, zookeeperLog({ node: id, layout, size, hours, seed: 100 + id, start: START }));
    return path;
  });
  return { folder, logs, span: { from: START, to: START + hours * 3_600_000 } };
}

/** Generates three weeks of logs once, and loads them into the page cache. See `writeWeeks` for the options. */
export function weeksFolder(options, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, [GENERATION, 'weeks', ...Object.entries(options).flat()].join('-'));
  // This file is written last.
  if (!existsSync(join(folder, 'zk-5/zookeeper.log'))) writeWeeks(folder, options);
  const names = readdirSync(folder, { recursive: true }).filter((name) => name.includes('zookeeper.log'));
  const logs = names.map((name) => join(folder, name));
  warmPageCache(logs);
  return { folder, logs };
}

/** Generates a day of server logs once, with tcpmon backups that cover a share of it. */
export function backupsFolder(share, dir = join(tmpdir(), 'log-lens-bench'), options = {}) {
  const folder = join(dir, [GENERATION, 'backups', share, ...Object.entries(options).flat()].join('-'));
  if (!existsSync(folder)) {
    process.stderr.write(`writing ${folder}\n`);
    writeBackups(`${folder}-unfinished`, share, options);
    renameSync(`${folder}-unfinished`, folder);
  }
  warmPageCache(SERVERS.map((id) => join(folder, `zk-${id}`, `tcpmon-db-zk-${id}.tar`)));
  return folder;
}

/** Generates the hourly logs of three Kafka brokers once. See `writeBrokers` for the options. */
export function brokersFolder(options, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, [GENERATION, 'brokers', ...Object.entries(options).flat()].join('-'));
  if (!existsSync(folder)) {
    process.stderr.write(`writing ${folder}\n`);
    writeBrokers(`${folder}-unfinished`, options);
    renameSync(`${folder}-unfinished`, folder);
  }
  const names = readdirSync(folder, { recursive: true }).filter((name) => name.includes('.log'));
  warmPageCache(names.map((name) => join(folder, name)));
  return folder;
}

/** Generates three syslogs and two logs of applications, `size` bytes each, once. */
export function otherProgramsFolder(size, isEveryLineDifferent, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, `${GENERATION}-${size}-other-programs${isEveryLineDifferent ? '-different' : ''}`);
  const logs = ['zk-1', 'zk-2', 'zk-3', 'shop-1', 'shop-2'].map((host, index) => {
    const isSyslog = host.startsWith('zk');
    const path = join(folder, host, isSyslog ? 'syslog' : 'app.log');
    mkdirSync(join(folder, host), { recursive: true });
    const options = { host, isSyslog, size, seed: 200 + index, isEveryLineDifferent, hasChange: index === 0 };
    if (!existsSync(path)) write(path, otherProgramLog(options));
    return path;
  });
  warmPageCache(logs);
  return { folder, logs };
}

/** Generates the log of a client with a flood of one kind, once. */
export function clientFloodFolder(kind, size, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, `${GENERATION}-${size}-client-${kind}`);
  const path = join(folder, 'app.log');
  mkdirSync(folder, { recursive: true });
  if (!existsSync(path)) write(path, clientFlood(kind, size));
  warmPageCache([path]);
  return folder;
}

/** Generates five server logs with recurring outages, `size` bytes each, and lists the outages. */
export function stormFolder(size, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, `${GENERATION}-${size}-storm`);
  const hours = Math.max(1, (HOURS_PER_GB * size) / 1e9);
  const logs = SERVERS.map((id) => {
    const path = join(folder, `zk-${id}`, 'zookeeper.log');
    mkdirSync(join(folder, `zk-${id}`), { recursive: true });
    if (!existsSync(path)) write(path, stormLog({ id, size, hours, start: START }));
    return path;
  });
  return { folder, logs, outages: outagesIn(START, hours) };
}

/**
 * The `traits` option of `zookeeperLog` for each myid in {@link disorderedFolder}. For example, the step
 * `[0.4, -2000]` sets the clock back by 2 s after 40 % of the log.
 */
const IRREGULARITIES = {
  2: { steps: [[0.4, -2000]] },
  3: { steps: [[0.6, -3_600_000]] },
  7: { lineEnd: '\r\n' },
  8: { lastLineEnd: false },
  9: {
    steps: [
      [0.3, -2000],
      [0.6, -3_600_000],
      [0.8, 5_400_000],
    ],
    lineEnd: '\r\n',
    lastLineEnd: false,
  },
};

/** Generates five ZooKeeper logs in UTC with clock steps, out-of-order records and irregular line ends. */
export function disorderedFolder(size, dir) {
  const folder = join(dir ?? join(tmpdir(), 'log-lens-bench'), `${GENERATION}-${size}-disordered`);
  const hours = (HOURS_PER_GB * size) / 1e9;
  const logs = NODES.map(({ id, layout }) => {
    const directory = join(folder, `zk-${id}`);
    mkdirSync(directory, { recursive: true });
    const path = join(directory, 'zookeeper.log');
    const options = {
      node: id,
      layout,
      size,
      hours,
      seed: 500 + id,
      start: START,
      traits: IRREGULARITIES[id],
    };
    if (!existsSync(path)) write(path, zookeeperLog(options));
    return path;
  });
  return { folder, logs, span: { from: START, to: START + hours * 3_600_000 } };
}

/** Generates `count` small ZooKeeper logs: a hundred servers whose logs rotate every minute. */
export function manyLogsFolder(count, dir) {
  const folder = join(dir ?? join(tmpdir(), 'log-lens-bench'), `${GENERATION}-${count}-logs`);
  const logs = Array.from({ length: count }, (_, index) => {
    const [node, age] = [1 + (index % 100), Math.floor(index / 100)];
    const path = join(folder, `zk-${node}`, age === 0 ? 'zookeeper.log' : `zookeeper.log.${age}`);
    if (existsSync(path)) return path;
    mkdirSync(join(folder, `zk-${node}`), { recursive: true });
    const options = {
      node,
      layout: 'log4j1',
      size: 4_000,
      hours: 1 / 60,
      seed: index,
      start: START - age * 60_000,
    };
    writeFileSync(path, [...zookeeperLog(options)].join(''));
    return path;
  });
  return { folder, logs };
}

/** Generates `count` small logs in one folder, once. All cover the same time, and every second one is a copy. */
export function manyCopiesFolder(count, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, `${GENERATION}-${count}-copies`);
  mkdirSync(folder, { recursive: true });
  for (let job = readdirSync(folder).length >> 1; job < count / 2; job++) {
    const lines = Array.from(
      { length: 40 },
      (_, at) => `${new Date(START + at * 1_001).toISOString()} INFO [job-${job}] Stored order ${at}\n`,
    );
    writeFileSync(join(folder, `job${job}.log`), lines.join(''));
    writeFileSync(join(folder, `job${job}.out`), lines.slice(0, 30).join(''));
  }
  return folder;
}

/** Generates a server log once, with its console in a file or in the journal. The console has one line more. */
export function consoleCopyFolder(size, isJournal, dir = join(tmpdir(), 'log-lens-bench')) {
  const folder = join(dir, `${GENERATION}-${size}-console${isJournal ? '-journal' : ''}`);
  const options = {
    node: 1,
    layout: 'log4j1',
    size,
    hours: (HOURS_PER_GB * size) / 1e9,
    seed: 9,
    start: START,
  };
  function* consoleOutput() {
    let time = new Date(START).toISOString().slice(0, 19);
    const inJournal = (line) => {
      if (/^\d{4}-/.test(line)) time = line.slice(0, 19).replace(' ', 'T');
      return `${time}+0000 zk-1 zkServer.sh[812]: ${line}`;
    };
    for (const chunks of [['ZooKeeper JMX enabled by default\n'], zookeeperLog(options)])
      for (const chunk of chunks) yield isJournal ? chunk.replace(/^.+/gm, inJournal) : chunk;
  }
  const logs = ['zookeeper.log', isJournal ? 'journal.txt' : 'zookeeper.out'].map((name) =>
    join(folder, 'zk-1', name),
  );
  mkdirSync(join(folder, 'zk-1'), { recursive: true });
  if (!existsSync(logs[0])) write(logs[0], zookeeperLog(options));
  if (!existsSync(logs[1])) write(logs[1], consoleOutput());
  warmPageCache(logs);
  return folder;
}

const FIRST_LINE = /^(\S+) (\S+) \[myid:\] - (\w+) +\[(.*):([\w.$]+)@\d+\] - (.*)$/;

/**
 * Generates five ZooKeeper logs of about `size` bytes in another layout. `firstLine` formats the first line of a
 * record from its parts. `continuation` formats the following lines, which are unchanged by default.
 */
export function reformattedFolder(size, dir, { name, file, firstLine, continuation = (line) => line }) {
  const directory = join(
    dir ?? join(tmpdir(), 'log-lens-bench'),
    `${GENERATION}-${size}-${name.replace(/\W+/g, '-')}`,
  );
  const hours = (HOURS_PER_GB * size) / 1e9;
  let last;
  const reformat = (line) => {
    const [, date, time, level, thread, className, message] = FIRST_LINE.exec(line) ?? [];
    if (message === undefined) return last ? continuation(line, last) : line;
    last = { line, date, time, level, thread, className, message };
    return firstLine(last);
  };
  function* inLayout(chunks) {
    let rest = '';
    for (const chunk of chunks) {
      const lines = (rest + chunk).split('\n');
      rest = lines.pop();
      yield lines.map((line) => `${reformat(line)}\n`).join('');
    }
  }
  const logs = NODES.map(({ id }) => {
    const path = join(directory, `zk-${id}`, file);
    mkdirSync(join(directory, `zk-${id}`), { recursive: true });
    const options = { node: id, layout: 'logback', size, hours, seed: 700 + id, start: START };
    if (!existsSync(path)) write(path, inLayout(zookeeperLog(options)));
    return path;
  });
  return { folder: directory, logs, span: { from: START, to: START + hours * 3_600_000 } };
}

/** Writes a file, and removes it if writing fails. */
function write(path, chunks) {
  process.stderr.write(`writing ${path}\n`);
  const handle = openSync(path, 'w');
  let isComplete = false;
  try {
    for (const chunk of chunks) writeSync(handle, chunk);
    isComplete = true;
  } finally {
    closeSync(handle);
    if (!isComplete) rmSync(path);
  }
}

/** Reads the files once, so that the next measurement finds them in the page cache. */
export function warmPageCache(paths) {
  const buffer = Buffer.alloc(1 << 20);
  for (const path of paths) {
    const handle = openSync(path, 'r');
    while (readSync(handle, buffer) > 0);
    closeSync(handle);
  }
}
