// Each kind of warning and error once, from the table of messages.
import { t } from '#translate';
import { formatNameList, formatServerList } from '../../facts/names.ts';
import { identityOf } from '../../facts/routine/acrossLogs.ts';
import type { LoggedMessage, Occurrence } from '../../facts/routine/logMessages.ts';
import { reportsTrouble } from '../../facts/routine/routine.ts';
import { shortMessage } from '../../facts/routine/shortMessage.ts';
import { readLines, recordOnLine } from '../../files/blockCache.ts';
import { isFromOtherProgram } from '../../files/logFile.ts';
import { isWarning } from '../../log/record.ts';
import { splitSyslogMessage } from '../../log/syslogHeader.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { maskerOf } from '../../workspace/masker.ts';
import type { RosterNode } from '../../workspace/nodes/rosterNode.ts';
import { originOf } from '../../workspace/origin.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { serverOf } from '../allLogs/sources.ts';
import { AFTER_MS } from '../correlate/hostChanges.ts';
import { countLogsBefore } from '../unusual/countLogs.ts';
import { traitsOf } from '../unusual/messageTraits.ts';

/** The warnings or errors of any log that differ only in numbers, ids and addresses. Its place is the nearest one's. */
export interface WarningKind extends LineLocation {
  readonly first: number;
  readonly nearest: number;
  readonly count: number;
  readonly source: string;
  /** The message, and its innermost exception. */
  readonly text: string;
}

const MAX_KINDS = 25;
const MAX_NAMED_HOSTS = 3;
const MAX_MESSAGE_LENGTH = 150;
const MAX_EXCEPTION_LENGTH = 120;
/** How far below its message the causes of a stack trace are looked for. */
const MAX_TRACE_LINES = 2_000;
/** A Java exception without its package, up to the end of its line. In JSON, that is escaped. */
const EXCEPTION =
  /(?<=\b[a-z]\w{0,30}\.)[A-Z][\w$]{0,80}(?:Exception|Error)(?![\w$.(])(?::(?:[^\n\\]|\\[^n])*)?/g;
/** A failure to clean up after the exception, and the causes of that failure. */
const SUPPRESSED = /^\s+Suppressed: |^\t+Caused by: /;

interface Kind {
  readonly occurrences: readonly Occurrence[];
  readonly nearest: Occurrence;
  readonly message: LoggedMessage;
  readonly distanceMs: number;
}

/** In a log without levels, such a word stands alone, and not in a field or the name of a file. */
export const TROUBLE_WORD =
  /(?<![\w=/.-])(?:warn(?:ing)?|errors?|fail(?:ed|ure|s)?|fatal|panic|kill(?:ed|ing)?|time(?:d )?out|out of memory)(?![\w=/-])/i;

function isWarningOrError(message: LoggedMessage): boolean {
  const { activity, factor, text } = traitsOf(message);
  return (
    reportsTrouble(message) &&
    factor > 0 &&
    !activity &&
    (isWarning(message.template) || TROUBLE_WORD.test(text))
  );
}

/** Lists the nearest kinds of warnings and errors up to `afterMs` after an instant. Rejects with the signal's reason. */
export async function warningKindsAround(
  at: number,
  snapshot: Snapshot,
  control: TaskControl,
  afterMs = AFTER_MS,
): Promise<{ nearestFirst: WarningKind[]; total: number }> {
  const end = Math.min(at + afterMs, Number.MAX_SAFE_INTEGER);
  const { logs } = await countLogsBefore(end, snapshot, control);
  const warnings = logs.flatMap(({ messages }) => messages).filter(isWarningOrError);
  const distanceOf = ({ from, to }: Occurrence): number => Math.max(0, from - at, at - to);
  const kinds = [...Map.groupBy(warnings, identityOf).values()].flatMap((same): Kind[] => {
    const occurrences = same
      .flatMap((message) => message.occurrences)
      .filter(({ from }) => from <= end)
      .sort((a, b) => a.from - b.from);
    const [first] = occurrences;
    const [message] = same;
    if (!first || !message) return [];
    const nearest = occurrences.reduce((best, next) => (distanceOf(next) < distanceOf(best) ? next : best));
    // What comes all the time is always near.
    const distanceMs = same.some(({ isSteady }) => isSteady)
      ? Math.abs(first.from - at)
      : distanceOf(nearest);
    return [{ occurrences, nearest, message, distanceMs }];
  });
  const nearest = kinds.sort((a, b) => a.distanceMs - b.distanceMs).slice(0, MAX_KINDS);
  return {
    nearestFirst: await mapConcurrently(nearest, 1, (kind) => describe(kind, snapshot)),
    total: kinds.length,
  };
}

async function describe({ occurrences, nearest, message }: Kind, snapshot: Snapshot): Promise<WarningKind> {
  const { log } = nearest.dated;
  const { line } = nearest.period;
  const mask = maskerOf(snapshot);
  const record = await recordOnLine(log, line).catch(() => undefined);
  const trace =
    record && !log.decoded
      ? await readLines(log, record.line, Math.min(record.endLine, record.line + MAX_TRACE_LINES)).catch(
          () => [],
        )
      : [];
  const [whole = ''] = (record?.message ?? message.template.text).trim().split('\n', 1);
  const text = truncatedToWidth(shortMessage(mask(whole)), MAX_MESSAGE_LENGTH);
  const lastCause = trace.findLast((row) => row.search(EXCEPTION) >= 0 && !SUPPRESSED.test(row)) ?? '';
  const exception = truncatedToWidth(
    mask(lastCause).match(EXCEPTION)?.at(-1)?.trim() ?? '',
    MAX_EXCEPTION_LENGTH,
  );
  const logs = [...new Set(occurrences.map(({ dated }) => dated))];
  const serverIn = (dated: DatedLog): RosterNode | undefined =>
    isFromOtherProgram(dated.log) ? undefined : serverOf(dated, snapshot);
  const servers = [...new Set(logs.flatMap((dated) => serverIn(dated) ?? []))];
  const hosts = logs
    .filter((dated) => !serverIn(dated))
    .map(({ log: { uri } }) => {
      const { host, statedHost = host, isCentral } = originOf(uri, snapshot);
      return (isCentral ? splitSyslogMessage(whole).host : statedHost) || t('host unknown');
    });
  const sources = [
    ...(servers.length > 0
      ? [formatServerList(servers.map(({ name, myid }) => ({ node: name, myid })))]
      : []),
    ...new Set(hosts.sort()),
  ];
  return {
    uri: log.uri,
    line,
    first: occurrences[0]?.from ?? nearest.from,
    nearest: nearest.from,
    count: occurrences.reduce((sum, { period }) => sum + period.count, 0),
    source: formatNameList(sources, MAX_NAMED_HOSTS),
    text: text.includes(exception) ? text : `${text} … ${exception}`,
  };
}
