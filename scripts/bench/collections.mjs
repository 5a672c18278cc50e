import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { collectedHosts } from './collectedHosts.mjs';
import { figure, MAX_PEAK, megabytes, ratioFigure } from './figures.mjs';
import { LanguageServer } from './languageServer.mjs';
import { START } from './weeksLog.mjs';
import { checkCount, medianRuns, shareFigure } from './workloads.mjs';

const OUTAGES = 4;
const [FIRST_OUTAGE, SECOND_OUTAGE] = [30, 82.5].map((minutes) =>
  new Date(START + minutes * 60_000).toISOString(),
);
const LEADER = 'zk-5';
/** With this many clients, tcpmon's compressed files of a host have 100 MB. */
const FULL = { name: 'full', clients: 460, captureBytes: 500e6 };
const TENTH = { name: 'tenth', clients: 46, captureBytes: 50e6 };

/** Times what `collect` fetches from five hosts with full tcpmon stores and captures, beside their logs alone. */
export async function collection(run) {
  const [full, tenth] = [FULL, TENTH].map((size) => collectedHosts(size, run.dir));
  const [causes, expectedCauses] = [full, tenth].map(({ archives }) =>
    checkCount(run, archives, OUTAGES)
      .map(({ cause }) => cause?.id)
      .join(),
  );
  if (causes !== expectedCauses || !causes.startsWith('network/packet-loss'))
    throw new Error(
      `the causes are ${causes} in the full collection, and ${expectedCauses} in a tenth of it`,
    );
  const alone = { ...run, against: undefined };
  const questions = (folder) => [FIRST_OUTAGE, SECOND_OUTAGE].map((at) => ['correlate', folder, '--at', at]);
  const [listed] = await medianRuns(alone, [['incidents', full.archives]]);
  const [first, second] = await medianRuns(alone, questions(full.archives));
  const [, secondOfLogs] = await medianRuns(alone, questions(full.logs));
  const visited = await visit(run.server, full.archives, openArchive);
  const ofTenth = await visit(run.server, tenth.archives, openArchive);
  const ofLogs = await visit(run.server, full.logs, openFile);
  const other = run.against && (await visit(join(run.against, 'server.js'), full.archives, openArchive));
  const cpuRow = (label, cpu, baseCpu, base, maxRatio) =>
    ratioFigure(`${label} (CPU)`, cpu / baseCpu, base, maxRatio, { seconds: cpu });
  return [
    row('A collection of five full hosts: `incidents`', listed),
    await shareFigure(run, 'The same: `share`', full.archives),
    row('The same: `correlate`', first),
    cpuRow('After that, about another outage', second.cpu, secondOfLogs.cpu, 'the logs alone', 2),
    cpuRow('Editor: the server log, a hover and the jump', visited.jump, ofLogs.jump, 'the logs alone', 1.5),
    cpuRow('The same', visited.jump, ofTenth.jump, 'a tenth of the size', 1.2),
    row('Editor: the cause, with the traffic', visited),
    ...(other ? [cpuRow('The same', visited.cpu, other.cpu, 'the other build', 1)] : []),
  ];
}

const row = (label, { seconds, cpu, peak }) =>
  figure(
    label,
    `${seconds.toFixed(1)} s, CPU ${cpu.toFixed(1)} s, ${megabytes(peak)}`,
    `≤ ${megabytes(MAX_PEAK)}`,
    peak <= MAX_PEAK,
  );

/**
 * Opens the leader's log in a new server while the side bar lists the incidents, hovers over its first timeout, and
 * correlates there. `jump` is the CPU time until the first answer. The other figures include the final one.
 */
async function visit(program, folder, openLog) {
  const storage = mkdtempSync(join(tmpdir(), 'log-lens-storage-'));
  const startedAt = performance.now();
  const server = new LanguageServer(program);
  await server.initialize(folder, { storage, clientCommands: true });
  const listed = server.request('logLens/inventory', {}).then(() => server.execute('logLens.incidents', {}));
  const { uri, text } = await openLog(server, folder);
  server.notify('textDocument/didOpen', {
    textDocument: { uri, languageId: 'zookeeper-log', version: 1, text },
  });
  const lines = text.split('\n');
  const line = lines.findIndex((each) => each.includes('Unexpected exception in LearnerHandler'));
  const position = { line, character: lines[line].indexOf('Unexpected') };
  await server.request('textDocument/hover', { textDocument: { uri }, position });
  const { logs } = await server.execute('logLens.correlate', { uri, line, before: false });
  const jump = server.cpu();
  const { incident } = await server.execute('logLens.correlate', {
    uri,
    line,
    before: false,
    provisional: false,
  });
  await listed;
  const seconds = (performance.now() - startedAt) / 1000;
  const figures = { jump, seconds, cpu: server.cpu(), peak: server.memory('VmHWM') };
  await server.stop();
  rmSync(storage, { recursive: true, force: true });
  if (!incident || !logs.some(({ nearest, node }) => nearest && node !== LEADER))
    throw new Error(`another server's line and a cause should be found in ${folder}`);
  return figures;
}

/** Does what a click on the leader's archive does. */
async function openArchive(server, folder) {
  const archive = { uri: pathToFileURL(join(folder, `${LEADER}.tar.gz`)).href };
  await server.request('logLens/bundle/isCollected', archive);
  const { serverLog: uri } = await server.request('logLens/bundle/open', archive);
  const { bytes } = await server.request('logLens/bundle/stat', { uri });
  const { base64 } = await server.request('logLens/bundle/read', { uri, from: 0, bytes });
  return { uri, text: Buffer.from(base64, 'base64').toString() };
}

function openFile(_server, folder) {
  const path = join(folder, LEADER, 'zookeeper.log');
  return { uri: pathToFileURL(path).href, text: readFileSync(path, 'utf8') };
}
