import { t } from '#translate';

const DECODED_FORMATS = new Set(['gc', 'capture', 'tcpmon', 'transaction-log']);

/** Whether we generate the messages and levels of a format's records, instead of quoting the log. */
export const isDecodedFormat = (format: string): boolean => DECODED_FORMATS.has(format);

/** Returns the prefix of a quoted line: the log's own level, or "(decoded)" if we generated the text. */
export const levelOrDecoded = (format: string, level: string | null | undefined): string =>
  isDecodedFormat(format) ? t('(decoded)') : (level ?? '');
