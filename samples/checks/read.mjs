/** Parses the generated sample files for the checks, without using the generator's code. */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

const FIRST_LINE =
  /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d),(\d{3}) \[myid:\] - ([A-Z]+) *\[(.*?):([\w.$]+)@(\d+)\] - (.*)$/;

/** Converts an offset such as `+0800` to minutes east of UTC. */
function offsetOf(suffix) {
  const minutes = Number(suffix.slice(1, 3)) * 60 + Number(suffix.slice(3, 5));
  return suffix.startsWith('-') ? -minutes : minutes;
}

const linesOf = (path) => readFileSync(path, 'utf8').replace(/\n$/, '').split('\n');

/** Returns a host's UTC offset from its GC log. */
function zoneOf(lines) {
  const offsets = new Set(lines.flatMap((line) => /\d\.\d{3}([+-]\d{4})/.exec(line)?.[1] ?? []));
  if (offsets.size !== 1) {
    throw new Error(`expected one zone, found ${[...offsets].join(' ')}`);
  }
  return [...offsets][0];
}

/** Parses the records of a ZooKeeper log, with their continuation lines and times in epoch ms. */
function parseRecords(lines, offset) {
  const records = [];
  lines.forEach((text, index) => {
    const match = FIRST_LINE.exec(text);
    if (match) {
      const [, time, millis, level, thread, className, sourceLine, message] = match;
      const instant = Date.parse(`${time}.${millis}Z`) - offset * 60_000;
      records.push({ instant, level, thread, className, sourceLine, message, line: index + 1, trace: [] });
    } else {
      records.at(-1).trace.push(text);
    }
  });
  return records;
}

/** Reads all files of one host. */
function readHost(folder, name) {
  const files = readdirSync(join(folder, name)).sort();
  const read = (file) => linesOf(join(folder, name, file));
  const gcName = files.find((file) => file.startsWith('gc.log'));
  const gcLines = read(gcName);
  const zone = zoneOf(gcLines);
  const metrics = files.filter((file) => file.endsWith('.txt'));
  return {
    name,
    files,
    zone,
    offset: offsetOf(zone),
    myid: Number(read('myid')[0]),
    config: Object.fromEntries(read('zoo.cfg').map((line) => line.split('='))),
    gc: { name: gcName, lines: gcLines },
    log: parseRecords(read('zookeeper.log'), offsetOf(zone)),
    logLines: read('zookeeper.log').length,
    tcpmon: metrics.map((file) => ({ file, lines: read(file) })),
  };
}

/** Reads all hosts of the incident, by myid. */
export function readIncident(folder) {
  const hosts = readdirSync(folder).map((name) => readHost(folder, name));
  return new Map(hosts.map((entry) => [entry.myid, entry]));
}

/** Splits a session id into its parts. `prefix` is the myid and uptime bits together, in hex. */
export function decodeSessionId(text) {
  const id = BigInt(text);
  return {
    text,
    myid: Number(id >> 56n),
    uptime: Number((id >> 16n) & 0xffffffffffn),
    counter: Number(id & 0xffffn),
    prefix: (id >> 16n).toString(16),
  };
}
