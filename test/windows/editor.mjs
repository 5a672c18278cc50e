import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { LanguageServer } from '../../scripts/bench/languageServer.mjs';
import { root } from '../runner/testFiles.mjs';

/** 0-based lines of the leader's log. */
const SESSION_LINE = 283;
const TIMEOUT_LINE = 285;

/** Spells a file's URI as VS Code does. */
const editorUri = (file) =>
  pathToFileURL(file).href.replace('/C:', '/c%3A').replaceAll('(', '%28').replaceAll(')', '%29');

/**
 * Investigates the sample through the language server, with and without a workspace.
 * @param {string} folder
 * @returns {Promise<Record<string, object>>} the answer to each request
 */
export async function editorAnswers(folder) {
  const at = (name) => path.join(folder, name);
  return {
    ...(await investigate('workspace', [at('logs/zk-5/zookeeper.log'), at('logs/zk-4/gc.log')], at('logs'))),
    ...(await investigate('no workspace', [at('loose/zookeeper.log'), at('loose/gc.log')])),
  };
}

/** The first of the tabs is the leader's log. */
async function investigate(title, tabs, workspace) {
  const server = new LanguageServer(path.join(root, 'dist/server.js'));
  const answers = {};
  const ask = async (name, request) => {
    const answer = await request;
    const isEmpty = answer === null || answer.length === 0;
    answers[`${title}: ${name}`] = isEmpty ? { error: 'no answer' } : { answer };
    return answer;
  };
  // The folder has Node's spelling and the tabs have VS Code's, so the server must reconcile them.
  if (workspace) await server.initialize(workspace);
  else await server.request('initialize', { processId: null, capabilities: {} });
  for (const file of tabs)
    server.notify('textDocument/didOpen', {
      textDocument: {
        uri: editorUri(file),
        languageId: 'log',
        version: 1,
        text: fs.readFileSync(file, 'utf8'),
      },
    });
  const uri = editorUri(tabs[0]);
  const textDocument = { uri };
  const character = fs.readFileSync(tabs[0], 'utf8').split('\n')[SESSION_LINE].indexOf('0x') + 2;
  const atSession = { textDocument, position: { line: SESSION_LINE, character } };

  const { pivot } = await ask(
    'correlate',
    server.execute('logLens.correlate', { uri, line: TIMEOUT_LINE, provisional: false }),
  );
  answers[`${title}: URIs are VS Code's`] = pivot.uri === uri ? {} : { error: pivot.uri };
  const { incidents } = await ask('incidents', server.execute('logLens.incidents', {}));
  await ask('page', server.request('logLens/page', { about: { incident: incidents[0] } }));
  await ask('logs', server.request('logLens/logs', {}));
  await ask('servers', server.execute('logLens.nodes', {}));
  await ask('sessions', server.execute('logLens.sessions', {}));
  await ask(
    'references',
    server.request('textDocument/references', { ...atSession, context: { includeDeclaration: true } }),
  );
  await ask('hover', completeHover(server, atSession));
  await ask('outline', server.request('textDocument/documentSymbol', { textDocument }));
  await server.stop();
  return answers;
}

async function completeHover(server, params) {
  for (let tries = 0; ; tries++) {
    const hover = await server.request('textDocument/hover', params);
    if (!hover?.contents.value.includes('still being read') || tries === 200) return hover;
  }
}
