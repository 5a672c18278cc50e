import { hasZooKeeperId } from '../clients/ids.ts';
import { clientReader } from '../clients/reader.ts';
import { readLine } from '../tolerant/readLine.ts';
import { hasServerSign } from '../zookeeper/serverSigns.ts';

const MAX_LINE_LENGTH = 4_096;

/** Whether a text has a line of a ZooKeeper client, or a program's own line about ZooKeeper. */
export const isClientText = (text: string): boolean =>
  text.split(/\r?\n/).some((wholeLine) => {
    const line = wholeLine.slice(0, MAX_LINE_LENGTH);
    const parsed = clientReader.parseLine(line, '');
    return (parsed !== undefined && !parsed.isAmbiguous) || hasZooKeeperId(line);
  });

/** A quick test for lines that a server or a client may have written, in any state. */
export function mentionsZooKeeperLog(lines: readonly string[]): boolean {
  const text = lines.join('\n');
  return (
    /zookeeper|curator|\] GC\(/i.test(text) ||
    clientReader.texts.some((known) => text.includes(known)) ||
    hasServerSign(lines)
  );
}

/** Whether a server, a client or their JVM wrote a line. Older GC logs have records of several lines. */
export function isZooKeeperLine(text: string): boolean {
  if (/\] GC\(\d+\) Pause /.test(text)) return true;
  const line = readLine(text.slice(0, MAX_LINE_LENGTH));
  return line.kind === 'header'
    ? line.header.writer !== undefined || clientReader.parseLine(line.text, '') !== undefined
    : line.kind !== 'text';
}
