import { hasZooKeeperId } from '../clients/ids.ts';
import { clientReader } from '../clients/reader.ts';
import { readLine } from '../paste/readLine.ts';
import { NO_CLASS } from '../zookeeper/header.ts';
import { ownerOf } from '../zookeeper/lineOwner.ts';
import { hasServerSign } from '../zookeeper/serverSigns.ts';

const MAX_LINE_LENGTH = 4_096;

/** Whether a text has a line of a ZooKeeper client, or a program's own line about ZooKeeper. */
export const isClientText = (text: string): boolean =>
  text.split(/\r?\n/).some((wholeLine) => {
    const line = wholeLine.slice(0, MAX_LINE_LENGTH);
    const parsed = clientReader.parseLine(line, '');
    return (parsed !== undefined && !parsed.isAmbiguous) || hasZooKeeperId(line);
  });

/** Matches a class of ZooKeeper or Curator. */
const LIBRARY_CODE = /org\.apache\.(?:zookeeper|curator)\./;

/** Whether a text has a line that only a ZooKeeper server or client writes. */
export const hasZooKeeperLine = (text: string): boolean =>
  text.split(/\r?\n/).some((line) => isClientText(line) || namesItsWriter(line.slice(0, MAX_LINE_LENGTH)));

/** Whether a line has ZooKeeper's code, or a server's class, thread or id. Any program may log one of its phrases. */
function namesItsWriter(text: string): boolean {
  const hasCode = LIBRARY_CODE.test(text);
  if (!hasCode && !hasServerSign([text])) return false;
  const line = readLine(text);
  if (line.kind !== 'header') return hasCode && line.kind !== 'text';
  const { className, thread, myid, hasLevel } = line.header;
  const loggedClass = text.includes(className) ? className : NO_CLASS;
  return (hasCode && hasLevel) || ownerOf({ className: loggedClass, thread, myid }) === 'server';
}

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
