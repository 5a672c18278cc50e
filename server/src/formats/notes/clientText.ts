import { hasZooKeeperId } from '../clients/ids.ts';
import { clientReader } from '../clients/reader.ts';

const MAX_LINE_LENGTH = 4_096;

/** Whether a text has a line of a ZooKeeper client, or a program's own line about ZooKeeper. */
export const isClientText = (text: string): boolean =>
  text.split(/\r?\n/).some((wholeLine) => {
    const line = wholeLine.slice(0, MAX_LINE_LENGTH);
    const parsed = clientReader.parseLine(line, '');
    return (parsed !== undefined && !parsed.isAmbiguous) || hasZooKeeperId(line);
  });
