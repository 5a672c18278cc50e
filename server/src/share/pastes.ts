// Notes and pastes are analysed only if there is no server log. Their log lines then go in, and their prose stays out.
import { isKnownInOtherLog, isKnownOutput } from './knownLines.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { LEFT_OUT } from './sharedFile.ts';

const FENCE = /^\s*(?:```|~~~)/;

/** Returns the known lines of a text that quotes `logs`, and counts the others. */
export function knownInPaste(
  text: string,
  logs: readonly DatedLog[],
  cited: ReadonlySet<number>,
): { lines: string[]; unknownCount: number } {
  const original = text.trimEnd().split('\n');
  const ownerOf = (at: number): DatedLog | undefined => logs.find(({ log }) => log.quoted?.has(at));
  const lines: string[] = [];
  let unknownCount = 0;
  /** The last line of prose, which may say whose the next lines are. Their writer's name takes its place. */
  let label: number | undefined;
  for (const [at, line] of original.entries()) {
    const owner = ownerOf(at);
    const isOfClient = owner !== undefined && isKnownInOtherLog(line, owner.log.dialect);
    if (isOfClient || isKnownOutput(line) || (cited.has(at) && (owner ?? logs.length === 0))) {
      const isNamed = owner?.node !== undefined && owner.log.placeholderName === undefined;
      if (isNamed && label !== undefined) lines[label] = `${owner.node}:`;
      if (owner) label = undefined;
      lines.push(line);
    } else if (FENCE.test(line)) lines.push('```');
    else {
      unknownCount++;
      if (!owner) label = lines.push(LEFT_OUT) - 1;
    }
  }
  const hasLogLine = lines.some((line) => !['', '```', LEFT_OUT].includes(line.trim()));
  return { lines: hasLogLine ? lines : [], unknownCount };
}
