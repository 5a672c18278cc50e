import { globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isInstalled, measure, runRounds, shellQuote } from './commands.mjs';
import { figure, median, ms } from './figures.mjs';
import { LanguageServer } from './languageServer.mjs';

const WAITS = {
  hover: 'the first hover',
  jump: 'the first jump',
  verdict: 'the complete verdict',
  list: 'the list',
};

/**
 * Times a first visit to a folder, from the start of the language server to each answer. The server finds the code
 * that an earlier start compiled, but no index or answer.
 */
export async function firstAnswers({ server, against, rounds, folder: name }) {
  const folder = resolve(name);
  const scratch = mkdtempSync(join(tmpdir(), 'log-lens-cache-'));
  const programs = against ? [server, join(against, 'server.js')] : [server];
  const logs = globSync('**/*zookeeper*.log', { cwd: folder }).map((log) => join(folder, log));
  const places = { folder, id: findSessionId(logs), pivot: await findPivot(server, folder) };
  const results = await runRounds(rounds, async () => {
    const visits = [];
    for (const [index, program] of programs.entries())
      visits.push(await visit(program, join(scratch, String(index)), places));
    return visits;
  });
  const lnav = isInstalled('lnav') && logs.length > 0 ? await timeLnav(logs, scratch) : undefined;
  rmSync(scratch, { recursive: true });
  return Object.entries(WAITS)
    .filter(([wait]) => wait in results[0][0])
    .map(([wait, label]) => {
      const own = (field) => median(results.map(([visited]) => visited[wait][field]));
      const ratio = (field) => median(results.map(([a, b]) => a[wait][field] / b[wait][field])).toFixed(2);
      const parts = [
        `${ms(own('ms'))}, CPU ${own('cpu').toFixed(2)} s`,
        ...(against ? [`${ratio('ms')} × the other build, CPU ${ratio('cpu')} ×`] : []),
        ...(lnav ? [`${(own('ms') / lnav).toFixed(1)} × lnav`] : []),
      ];
      return figure(`\`${name}\`: from the start to ${label}`, parts.join('; '), '≤ 1 s', own('ms') <= 1_000);
    });
}

/** Finds the first session id in some logs. Undefined if the folder has only archives. */
function findSessionId(logs) {
  for (const log of logs) {
    const text = readFileSync(log, 'utf8');
    const lines = text.split('\n');
    const line = lines.findIndex((each) => /session 0x\w{12}/.test(each));
    if (line >= 0)
      return { uri: pathToFileURL(log).href, text, line, character: lines[line].indexOf('session 0x') + 12 };
  }
  return undefined;
}

async function findPivot(program, folder) {
  const server = new LanguageServer(program);
  await server.initialize(folder);
  const { incidents, problems } = await server.execute('logLens.incidents', {});
  await server.stop();
  const [evidence] = [...incidents, ...problems].flatMap(({ lines }) => lines);
  if (!evidence) throw new Error(`${folder} has no finding to correlate`);
  return { uri: evidence.uri, line: evidence.line };
}

async function visit(program, codeCache, { folder, id, pivot }) {
  const startedAt = performance.now();
  const server = new LanguageServer(program, `--code-cache=${codeCache}`);
  const waits = {};
  const time = async (wait, answer) => {
    await answer;
    waits[wait] = { ms: performance.now() - startedAt, cpu: server.cpu() };
  };
  await server.initialize(folder);
  if (id) {
    const { uri, text, ...position } = id;
    server.notify('textDocument/didOpen', {
      textDocument: { uri, languageId: 'zookeeper-log', version: 1, text },
    });
    await time('hover', server.request('textDocument/hover', { textDocument: { uri }, position }));
  }
  const question = { ...pivot, scope: 'workspace', before: false };
  await time('jump', server.execute('logLens.correlate', question));
  await time('verdict', server.execute('logLens.correlate', { ...question, provisional: false }));
  await time('list', server.execute('logLens.incidents', {}));
  await server.stop();
  return waits;
}

/** Returns the ms that lnav needs to load some logs. It keeps its state in the home folder. */
async function timeLnav(logs, home) {
  // Without a query, lnav would also print every line.
  const words = ['env', `HOME=${home}`, 'lnav', '-n', '-c', ';select 1', ...logs];
  return 1_000 * (await measure(words.map(shellQuote).join(' '))).wall;
}
