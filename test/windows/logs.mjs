import fs from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { filesUnder } from '../runner/filesUnder.mjs';
import { root } from '../runner/testFiles.mjs';
import { zipFile } from '../support/zipFile.ts';

/** Enough lines for a log to be read in threads, and to be extracted to a temporary file. */
const PADDING_LINES = 130_000;

/**
 * Writes the recorded sample in several forms.
 * @param {string} folder
 */
export function writeLogs(folder) {
  const logs = path.join(folder, 'logs');
  fs.cpSync(path.join(root, 'samples/recorded/incident'), logs, { recursive: true });
  const read = (name) => fs.readFileSync(path.join(logs, name));
  const write = (name, content) => {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), content);
  };

  const names = filesUnder(logs, /./).map((file) => path.relative(logs, file));
  write('logs.zip', zipFile(names.map((name) => ({ name, bytes: read(name) }))));

  write('loose/zookeeper.log', read('zk-5/zookeeper.log'));
  write('loose/zookeeper (1).log', read('zk-4/zookeeper.log'));
  write('loose/gc.log', read('zk-4/gc.log'));

  const leader = read('zk-5/zookeeper.log').toString();
  write('utf-16/zookeeper.log', Buffer.from(`\ufeff${leader.replaceAll('\n', '\r\n')}`, 'utf16le'));
  const padding = `${leader.slice(0, 23)} [myid:] - INFO  [main:Plugin@1] - Plugin is idle\n`;
  const large = padding.repeat(PADDING_LINES) + leader;
  write('large/zookeeper.log', large);
  write('compressed/zookeeper.log.gz', gzipSync(large));
}
