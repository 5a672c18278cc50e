import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { pathToFileURL } from 'node:url';
import { durationFigure, percentile } from './figures.mjs';
import { incidentFolder } from './folders.mjs';
import { LanguageServer } from './languageServer.mjs';
import { seededRandom } from './random.mjs';

/** The largest document that editors synchronize with a server. */
const DOCUMENT_BYTES = 16e6;
const REQUESTS = 500;

/** A log of each kind, and a pattern for tokens in it that have a hover. */
const KINDS = [
  ['zookeeper-log', 'zk-2/zookeeper.log', /0x[0-9a-f]{8,}|\d\d:\d\d:\d\d/],
  ['gc-log', 'zk-2/gc.log', /Pause Young|\d+M->|User=/],
  ['tcpmon-export', 'zk-9/tcpmon-export-zk-9.txt', /Rtt=|RetransTotal=|Cwnd=/],
];

/** Times hovers in an open document of each kind. */
export async function hover({ dir, server: program }) {
  const { folder } = incidentFolder(DOCUMENT_BYTES, dir, ['zookeeper', 'gc', 'tcpmon']);
  const slowest = [];
  for (const [languageId, path, token] of KINDS) {
    const text = readFileSync(join(folder, path), 'utf8');
    const lines = text.split('\n');
    const uri = pathToFileURL(join(folder, path)).href;
    const server = new LanguageServer(program);
    await server.initialize(folder);
    server.notify('textDocument/didOpen', { textDocument: { uri, languageId, version: 1, text } });
    const random = seededRandom(77);
    const times = [];
    for (let count = 0; count <= REQUESTS; count++) {
      let line = random.below(lines.length);
      while (!token.test(lines[line])) line = (line + 1) % lines.length;
      const character = token.exec(lines[line]).index + 1;
      const startedAt = performance.now();
      await server.request('textDocument/hover', { textDocument: { uri }, position: { line, character } });
      // The first hover waits until the server has scanned the folder.
      if (count > 0) times.push(performance.now() - startedAt);
    }
    await server.stop();
    slowest.push(percentile(times, 99));
  }
  return [
    durationFigure('Editor: hover in a ZooKeeper log, GC log or tcpmon export, p99', Math.max(...slowest)),
  ];
}
