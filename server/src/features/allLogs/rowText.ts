import { messageLine } from '../../facts/routine/template.ts';
import { isFromOtherProgram } from '../../files/logFile.ts';
import { plainText } from '../../log/copiedText.ts';
import { bareMessage, shortMessage } from '../../facts/routine/shortMessage.ts';
import { hostPrefix } from '../../log/syslogHeader.ts';
import { asciiPunctuation } from '../../protocol/asciiPunctuation.ts';
import { truncated } from '../../protocol/truncated.ts';
import type { MergeSource } from './sources.ts';
import type { TracedRecord } from './tracebacks.ts';

const MAX_TEXT_LENGTH = 500;
/** An exception's class and message. The message goes first, so that it is in view. */
const EXCEPTION = /:? \| (?:[a-z\d]{1,40}\.){1,12}([A-Z][\w$]{1,80}): (.+)/;
/** The addresses and the TCP header of a packet, and what it carries or shows. */
const PACKET = /^(\S{1,60} > \S{1,60} \[\S{1,10}\] length \d{1,9} win \d{1,9}) (.+)/;
const EXCEPTION_LINE =
  /^(?:Caused by: |Exception in thread ".{0,200}?" )?(?:[\w$]{1,60}\.){1,15}[\w$]{0,80}(?:Exception|Error)\b/;

/** Whether a line below a record's first names an exception or its cause. */
export const namesException = (line: string): boolean => EXCEPTION_LINE.test(line);

/** Shortens a message of another program. Its host stays, unless the row names that already. */
export function withoutPrefixes({ log, host }: MergeSource, message: string, shorten = shortMessage): string {
  if (!isFromOtherProgram(log)) return message;
  if (host !== undefined && message.startsWith(`${host} `)) return shorten(message.slice(host.length + 1));
  return hostPrefix(message) + shorten(message);
}

/**
 * Returns a record as All Logs shows it: the message first, and then its exception. Stored filters may have
 * the `former` text, with a client's id and a whole action.
 */
export function rowText(source: MergeSource, { record, lines, chain }: TracedRecord, former = false): string {
  const { log, addresses } = source;
  let text = withoutPrefixes(source, plainText(messageLine(record)), former ? bareMessage : shortMessage);
  if (log.dialect.connections?.segment) text = text.replace(PACKET, '$2 | $1');
  const exception = lines.length > 1 && !record.fields['exception'] && lines.slice(1).find(namesException);
  if (exception && !text.includes(exception)) text += ` | ${exception}`;
  text = text.replace(EXCEPTION, ' | $2 ($1)');
  if (chain) text += plainText(` | ${chain.join(' | ')}`);
  return shownText(addresses?.withClientNames(text, former ? 'id' : 'name') ?? text);
}

/** Shortens a text to the length of a row. */
export const shownText = (text: string): string => asciiPunctuation(truncated(text, MAX_TEXT_LENGTH));
