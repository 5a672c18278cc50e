// The output modes of journalctl that a syslog's reader does not understand.
import { t } from '#translate';
import type { FileHead } from '../../log/format.ts';
import { formatOffset } from '../../log/zone.ts';
import { firstDateIn, type ParsedDate } from '../layouts/dates.ts';
import { loggerTextStart } from '../layouts/loggerTextStart.ts';

/** The header of `short-monotonic` and `short-delta`. */
const UPTIME_HEADER =
  /^(\[ {0,5}(\d{1,10}\.\d{6})[ <>*\d.]{0,24}\]) ([\w.-]{1,255}) ([^\s[:]{1,80})(\[\d{1,10}\])?: /;

const SAMPLED_LINES = 40;

/** Whether a file is a journal with uptimes in place of dates. */
export function hasUptimes({ lines }: Pick<FileHead, 'lines'>): boolean {
  const sample = lines.slice(0, SAMPLED_LINES);
  const headers = sample.map((line) => UPTIME_HEADER.exec(line)).filter((header) => header !== null);
  // Some lines of `dmesg` look alike: `[    1.204511] usb 1-1: new device`.
  const hasProgram = headers.some(({ 4: program, 5: pid }) => pid !== undefined || program === 'kernel');
  return hasProgram && headers.length * 2 > sample.length;
}

interface Entry {
  readonly line: number;
  readonly uptimeMs: number;
  /** The line after the uptime. */
  readonly rest: string;
  readonly host: string;
  readonly program: string;
  /** The date that the program's logger wrote. */
  readonly date: ParsedDate | undefined;
}

function entryOn(text: string, line: number): Entry | undefined {
  const [header, uptime = '', seconds, host = '', program = ''] = UPTIME_HEADER.exec(text) ?? [];
  if (header === undefined) return undefined;
  const message = text.slice(header.length);
  const date = loggerTextStart(message) === 0 ? firstDateIn(message) : undefined;
  const uptimeMs = Number(seconds) * 1000;
  return {
    line,
    uptimeMs,
    rest: text.slice(uptime.length),
    host,
    program,
    date: date?.wall ? date : undefined,
  };
}

/** The journal's entries from different transports are out of order by less than this. */
const MAX_TRANSPORT_DELAY_MS = 10_000;

/** Splits the entries of one host where its uptime begins again. Each list is oldest first. */
function bootsOf(entries: readonly Entry[]): Entry[][] {
  const backwardSteps = entries.filter(({ uptimeMs }, at) => uptimeMs < (entries[at - 1]?.uptimeMs ?? 0));
  const boots: Entry[][] = [];
  let previousMs = Infinity;
  for (const entry of backwardSteps.length * 2 >= entries.length ? entries.toReversed() : entries) {
    if (entry.uptimeMs < previousMs - MAX_TRANSPORT_DELAY_MS) boots.push([]);
    boots.at(-1)?.push(entry);
    previousMs = entry.uptimeMs;
  }
  return boots;
}

/** Dates the entries of one boot, each by the nearest entry that has a date of the busiest logger. */
function* datesIn(boot: readonly Entry[]): Generator<[Entry, string]> {
  const byProgram = Map.groupBy(
    boot.filter(({ date }) => date),
    ({ program }) => program,
  );
  const [anchors = []] = [...byProgram.values()].sort((a, b) => b.length - a.length);
  let nearest = 0;
  for (const entry of boot) {
    const distanceTo = (at: number): number => Math.abs((anchors[at]?.uptimeMs ?? Infinity) - entry.uptimeMs);
    while (nearest + 1 < anchors.length && distanceTo(nearest + 1) <= distanceTo(nearest)) nearest++;
    const anchor = anchors[nearest];
    if (!anchor?.date) return;
    const { wall, offset } = anchor.date;
    const date = new Date(Math.round(wall + entry.uptimeMs - anchor.uptimeMs)).toISOString();
    yield [entry, date.replace('Z', offset === undefined ? '' : formatOffset(offset))];
  }
}

/**
 * Replaces the uptimes of a journal by dates, which the loggers' own lines reveal. The lines of a boot without any
 * become blank, and `problem` says so.
 */
export function withDates(original: readonly string[]): { lines: string[]; problem: string | undefined } {
  const entries = original.flatMap((text, line) => entryOn(text, line) ?? []);
  const boots = [...Map.groupBy(entries, ({ host }) => host).values()].flatMap(bootsOf);
  const dates = new Map(boots.flatMap((boot) => [...datesIn(boot)]));
  const lines = [...original];
  for (const entry of entries) {
    const date = dates.get(entry);
    lines[entry.line] = date === undefined ? '' : date + entry.rest;
  }
  return { lines, problem: dates.size < entries.length ? adviceOn('short-monotonic') : undefined };
}

/** The modes in which some lines lose their time, host or program, each with a line that only it prints. */
const LOSSY_MODES = {
  verbose: /^\w{3} [\d-]{10} [\d:.]{15} \S{1,6} \[s=[\da-f]{32};/,
  export: /^__CURSOR=s=/,
  'with-unit': /^\w{3} [\d-]{10} [\d:]{8} \S{1,6} \S{1,255} \S{1,250}\.(?:scope|service)\[\d{1,10}\]: /,
};

/** What systemd, cron and PAM log, without the header that would date it. */
const BARE_HOST_LINE =
  /^(?:[\w@.-]{1,100}\.service: Main process exited|St(?:arted|opping) [\w@.-]{1,100}\.service |\(\w{1,32}\) CMD \(|pam_unix\()/;

/** Names the mode to use, if journalctl printed a file in one that loses evidence. */
export function journalModeAdvice({ lines }: Pick<FileHead, 'lines'>): string | undefined {
  const first = lines.slice(0, 2);
  const [mode] = Object.entries(LOSSY_MODES).find(([, sign]) => first.some((line) => sign.test(line))) ?? [];
  if (mode) return adviceOn(mode);
  if (hasUptimes({ lines })) return adviceOn('short-monotonic');
  return lines.some((line) => BARE_HOST_LINE.test(line)) ? adviceOn('cat') : undefined;
}

const adviceOn = (mode: string): string =>
  t('some lines of `journalctl -o {0}` cannot be used. Save the journal with `-o short-iso-precise`', mode);
