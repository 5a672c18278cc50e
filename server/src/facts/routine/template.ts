import { cachedByText } from '../../log/cached.ts';
import type { LogRecord } from '../../log/record.ts';
import { maskedText } from '../messages/repeatedWarnings.ts';

const MAX_LENGTH = 300;
/** A hexadecimal id, or a number that is not part of a name such as `MD5`. */
const NUMBER = /0x[\da-f]+|(?<![A-Z\d])\d+/g;

const masked = cachedByText((text) => maskedText(text).replace(/^(?:… )+/, ''));

/** Returns a record's message and exception as one line. */
export const messageLine = ({ message, fields: { exception } }: LogRecord): string =>
  (exception ? `${message}\n${exception}` : message).trim().replaceAll('\n', ' | ');

/** Returns what records have in common if they differ only in numbers, ids and addresses. */
export const messageTemplate = (record: LogRecord): string =>
  masked(messageLine(record).slice(0, MAX_LENGTH).replace(NUMBER, '0'));
