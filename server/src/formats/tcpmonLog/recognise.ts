import { t } from '#translate';
import { uncolouredLine } from '../../log/copiedText.ts';
import type { FileHead } from '../../log/format.ts';
import { stampOf } from './headerFinder.ts';
import { type TcpmonLogLine, parseLine } from './line.ts';
import { isFromTcpmon } from './meanings.ts';

/** The share of non-blank lines that must start a record. The rest may be stack traces. */
const MIN_SHARE = 0.3;

/** The result of examining a file's first lines. */
export interface TcpmonLogDetection {
  readonly confidence: number;
  readonly reason: string;
  readonly layout?: {
    /** A description of the layout. */
    readonly name: string;
    /** The resolution of the timestamps in milliseconds: 1000, unless a build writes fractions. */
    readonly resolution: number;
    /**
     * The UTC offset, such as `+08:00`, if all timestamps share it and the daemon wrote them. The command
     * `tcpmon export` may have run in another time zone, so the offset in its log says nothing about the host.
     */
    readonly offset?: string;
  };
}

/**
 * Recognises tcpmon's own log. Any program may use zerolog, so the layout is not enough: a line must name
 * tcpmon's module or one of its data files, or be a tcpmon message.
 */
export function recogniseTcpmonLog(head: FileHead): TcpmonLogDetection {
  const lines = head.lines.map((line) => line.replace(/^\uFEFF/, '')).filter((line) => line.trim() !== '');
  if (lines.length === 0) return refusal(t('the file is empty'));
  const headers = lines.filter((line) => !Number.isNaN(stampOf(line)));
  if (headers.length === 0) return refusal(t('no lines in tcpmon’s log format (zerolog console or JSON)'));
  if (headers.length < MIN_SHARE * lines.length) {
    return refusal(
      t('only {0} of {1} lines are in tcpmon’s log format (zerolog)', headers.length, lines.length),
    );
  }
  const parsed = headers.map(parseLine);
  const tcpmonLines = parsed.filter(isFromTcpmon);
  if (tcpmonLines.length === 0) return refusal(t('the format is zerolog, but no message is from tcpmon'));
  const dates = headers.map((line, at) => dateOf(line, parsed[at]));
  const offsets = new Set(dates.map((date) => /(?:Z|[+-]\d\d:\d\d)$/.exec(date)?.[0] ?? ''));
  const [offset = ''] = offsets;
  const isDaemon = !parsed.some(({ caller }) => /\bcmd\/export/.test(caller ?? ''));
  return {
    confidence: 1,
    reason: t('{0} of {1} zerolog lines are from tcpmon', tcpmonLines.length, headers.length),
    layout: {
      name: nameOf(headers),
      resolution: dates.some((date) => date.includes('.')) ? 1 : 1000,
      ...(isDaemon && offsets.size === 1 && offset !== '' ? { offset: offset === 'Z' ? 'UTC' : offset } : {}),
    },
  };
}

const refusal = (reason: string): TcpmonLogDetection => ({ confidence: 0, reason });

const dateOf = (line: string, parsed: TcpmonLogLine | undefined): string =>
  line.slice(parsed?.stampRange.start, parsed?.stampRange.end);

function nameOf(headers: readonly string[]): string {
  const json = headers.filter((line) => line.startsWith('{')).length;
  if (json > headers.length / 2) return 'tcpmon log file, JSON lines';
  const coloured = headers.some((line) => uncolouredLine(line).text !== line);
  return coloured ? 'tcpmon console log with colour codes' : 'tcpmon console log';
}
