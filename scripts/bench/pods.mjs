// Sixteen pods, as plain files and as the one file that `kubectl logs --prefix` writes.
import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ratioFigure } from './figures.mjs';
import { START, writeWeeks } from './weeksLog.mjs';
import { medianRuns } from './workloads.mjs';

const [SERVERS, BROKERS] = [5, 11];
const SPAN_MS = 21 * 86_400_000;
const BROKER_LINE_BYTES = 158;
const TURNS = 400;

/** Creates the lines of a busy broker, which loses its connection and retries at the end. */
function brokerLines(id, size) {
  const count = Math.round(size / BROKER_LINE_BYTES);
  const [session, server] = [`0x1${id.toString(16)}0003b7d410000`, 'zk-1/10.7.0.1:2181'];
  const retries = Math.round(count / 20);
  return Array.from({ length: count }, (_, index) => {
    const retry = index - (count - retries);
    const at = START + (retry < 0 ? (index * SPAN_MS) / (count - retries) : SPAN_MS + 500 * retry);
    const header = `[${new Date(at).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',')}] INFO`;
    const client = (text) => `${header} ${text} (org.apache.zookeeper.ClientCnxn)`;
    if (index === 0)
      return client(
        `Session establishment complete on server ${server}, session id = ${session}, negotiated timeout = 18000`,
      );
    if (retry === 0)
      return client(
        `Unable to read additional data from server sessionid ${session}, likely server has closed socket`,
      );
    if (retry > 0)
      return client(
        retry % 2
          ? `Opening socket connection to server ${server}.`
          : `Socket error occurred: ${server}: Connection refused`,
      );
    return `${header} [Log partition=orders-${index % 60}, dir=/var/lib/kafka] Rolled new log segment at offset ${index * 977} in 2 ms. (kafka.log.Log)`;
  });
}

/** Writes the folders `plain`, `fetched` (one pod after another) and `followed` (line by line), of about `size` bytes. */
function writePods(folder, size) {
  const sizeOfPod = size / (SERVERS + BROKERS);
  rmSync(folder, { recursive: true, force: true });
  writeWeeks(join(folder, 'plain'), { size: 0.88 * sizeOfPod, files: 1 });
  const pods = [];
  for (let id = 1; id <= SERVERS; id++) {
    const text = readFileSync(join(folder, `plain/zk-${id}/zookeeper.log`), 'latin1');
    pods.push({ prefix: `[pod/zk-${id}/zookeeper] `, lines: text.trimEnd().split('\n') });
  }
  for (let id = 1; id <= BROKERS; id++) {
    const lines = brokerLines(id, sizeOfPod);
    mkdirSync(join(folder, `plain/mq-${id}/kafka`), { recursive: true });
    writeFileSync(join(folder, `plain/mq-${id}/kafka/server.log`), `${lines.join('\n')}\n`);
    pods.push({ prefix: `[pod/mq-${id}/kafka] `, lines });
  }
  const append = (name, lines) => {
    mkdirSync(join(folder, name), { recursive: true });
    appendFileSync(join(folder, name, 'pods.log'), `${lines.join('\n')}\n`, 'latin1');
  };
  for (const { prefix, lines } of pods)
    append(
      'fetched',
      lines.map((line) => prefix + line),
    );
  for (let turn = 0; turn < TURNS; turn++) {
    const rows = pods.flatMap(({ prefix, lines }) =>
      lines
        .slice((turn * lines.length) / TURNS, ((turn + 1) * lines.length) / TURNS)
        .map((line, at, { length }) => ({ line: prefix + line, place: at / length })),
    );
    append(
      'followed',
      rows.sort((a, b) => a.place - b.place).map(({ line }) => line),
    );
  }
}

function findingsIn({ cli }, folder) {
  const json = execFileSync(process.execPath, [cli, 'incidents', folder, '--json', '--no-cache'], {
    maxBuffer: 2 ** 30,
  });
  const { incidents, problems } = JSON.parse(json);
  return [...incidents, ...problems]
    .map(({ cause, from }) => `${cause.id} ${from}`)
    .sort()
    .join();
}

/** Times `incidents` on one prefixed file beside the same lines in plain files. Throws if the findings differ. */
export async function pods(run) {
  const size = 2.5 * run.size;
  const folder = join(run.dir ?? join(tmpdir(), 'log-lens-bench'), `pods-${size}`);
  if (!existsSync(folder)) {
    writePods(`${folder}-unfinished`, size);
    renameSync(`${folder}-unfinished`, folder);
  }
  const measure = async (name) => ({
    findings: findingsIn(run, join(folder, name)),
    ...(await medianRuns({ ...run, against: undefined }, [['incidents', join(folder, name)]]))[0],
  });
  const plain = await measure('plain');
  const figures = [];
  for (const name of ['fetched', 'followed']) {
    const { findings, cpu, seconds, peak } = await measure(name);
    if (findings !== plain.findings)
      throw new Error(`The ${name} pods have other findings than the plain files.`);
    const label = `16 pods ${name} into one file of ${size / 1e6} MB: \`incidents\``;
    figures.push(
      ratioFigure(label, cpu / plain.cpu, 'the CPU time of plain files', 3, {
        seconds,
        peak,
        maxPeak: 350e6,
      }),
    );
  }
  return figures;
}
