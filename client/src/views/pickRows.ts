import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import {
  type Correlation,
  foldCopies,
  type FoldedParts,
  foldParts,
  formatDelta,
  type Highlight,
  isSilent,
  type Landing,
  type LinePlace,
  type LogHits,
  nodeLabel,
  saidIn,
} from '#protocol';
import { fileOf, type Place, placeOf } from '../correlations.ts';
import { fileAndLine, plainLabel, shortNodeLabel, unreadIn, unreadWords } from '../words.ts';
import { gcWordsOn, uncovered } from './gcItem.ts';
import { formatIcon } from './icons.ts';

/** A row of the list that answers "Correlate Around This Line". */
export type Row = vscode.QuickPickItem & {
  /** Equal for the same row of a later answer. */
  readonly key: string;
  readonly place: Place | undefined;
  readonly uri: string;
  readonly remark?: string | undefined;
  /** The keys of rows that this one stands for: Enter lists them. */
  readonly folded?: string;
};

export const WORKSPACE_ROW: Row = {
  key: 'workspace',
  get label() {
    return `$(search)  ${t('Ask all logs in the workspace')}`;
  },
  get description() {
    return t('not only those in open tabs');
  },
  alwaysShow: true,
  place: undefined,
  uri: '',
};

/** Offers to put a clock right, on the row that it spoils. */
export const CORRECT_CLOCK: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('watch'),
  get tooltip() {
    return t('Correct This Clock…');
  },
};

/** Landings near the pivot: their row shows the nearest record, the others how far away it is. */
const NEAR: ReadonlySet<Landing> = new Set<Landing>(['exact', 'before', 'after']);
/** The row that stands for all logs with nothing to say. */
const SILENT = 'silent logs';

/** What happened, the lines that tell most, then the logs: the rows of a correlation, without those in `unfolded`. */
export function rowsOf(
  answer: Correlation,
  unfolded: ReadonlySet<string>,
  buttons: readonly vscode.QuickInputButton[],
): Row[] {
  const { logs, scope, gc = [], highlights } = answer;
  // Where nothing is known of the moment's trouble, each log speaks for itself.
  const telling = highlights === undefined ? logs : logs.filter((log) => !isSilent(log));
  // Where all are silent, the nearest has a row of its own.
  const kept = telling.length + (highlights ?? []).length > 0 ? telling : logs.slice(0, 1);
  const silent = logs.filter((log) => !kept.includes(log));
  const folds = silent.length > 1 && !unfolded.has(SILENT);
  const shown = folds ? kept : logs;
  return [
    ...incidentRow(answer),
    ...(highlights ?? []).map(highlightRow),
    ...foldCopies(foldParts(shown)).flatMap((one) =>
      'parts' in one
        ? unfolded.has(one.key)
          ? one.parts.map((part) => logRow(part, answer, buttons))
          : [foldedRow(one, answer)]
        : [logRow(one, answer, buttons)],
    ),
    ...uncoveredRow(uncovered(gc)),
    ...(folds ? [silentRow(silent)] : []),
    ...(scope.name === 'open' ? [WORKSPACE_ROW] : []),
    ...unreadRow(answer),
  ];
}

function incidentRow({ incident }: Correlation): Row[] {
  if (!incident) return [];
  const { cause, lines } = incident;
  const at =
    lines.find(({ uri, line }) => uri === cause.at?.uri && line === cause.at.line) ?? cause.at ?? lines[0];
  return [
    {
      key: 'incident',
      label: `$(warning)  ${plainLabel(incident.title)}`,
      description: plainLabel(incident.effect),
      place: at && placeOfLine(at),
      uri: at?.uri ?? '',
    },
  ];
}

function highlightRow(highlight: Highlight): Row {
  const { title, deltaMs, level, text, uri, line } = highlight;
  return {
    key: `${uri} ${line}`,
    label: `$(arrow-small-right)  ${plainLabel(title)}`,
    description: plainLabel([formatDelta(deltaMs), level, text].filter(Boolean).join('   ')),
    place: placeOfLine(highlight),
    uri,
  };
}

/** Names the server of a log by its number, and by its folder where logs of another have the same number. */
function nodeLabelAmong(log: LogHits, { pivot, logs }: Correlation): string | undefined {
  const { myid, name } = log.member ?? {};
  const isShared = [pivot, ...logs].some(({ member }) => member?.myid === myid && member?.name !== name);
  return isShared ? nodeLabel(log) : shortNodeLabel(log);
}

function logRow(log: LogHits, answer: Correlation, buttons: readonly vscode.QuickInputButton[]): Row {
  const { nearest } = log;
  const where = [nodeLabelAmong(log, answer), fileAndLine(log.uri, nearest)].filter(Boolean).join('  ');
  const near = nearest && NEAR.has(log.landing);
  const zone = log.zone.assumed ? t('zone {0} assumed', log.zone.name) : undefined;
  const probed = log.provisional && t('still being read');
  const pause = log.remark === undefined ? gcWordsOn(log, answer.gc ?? []) : undefined;
  const parts = near
    ? [formatDelta(nearest.deltaMs), pause, nearest.level, saidIn(nearest), zone, probed]
    : [pause, log.explanation, zone, probed];
  // In a line of its own, where nothing cuts it off.
  const notes = [near && log.remark, log.clockNote].filter(Boolean);
  return {
    key: log.uri,
    label: `$(${formatIcon(log.format)})  ${plainLabel(where)}`,
    description: plainLabel(parts.filter(Boolean).join('   ')),
    ...(notes.length === 0 ? {} : { detail: plainLabel(notes.join('   ')) }),
    place: nearest && placeOf(log.uri, nearest),
    uri: log.uri,
    remark: log.remark,
    buttons: [...(nearest ? buttons : []), ...(log.clockNote ? [CORRECT_CLOCK] : [])],
  };
}

function foldedRow({ parts, words, key }: FoldedParts, answer: Correlation): Row {
  const [first] = parts;
  const isOfOneNode = first && parts.every(({ node }) => node === first.node);
  const where = [isOfOneNode && nodeLabelAmong(first, answer), words].filter(Boolean).join('  ');
  return {
    key,
    label: `$(files)  ${plainLabel(where)}`,
    description: toList(parts),
    place: undefined,
    uri: key,
    folded: key,
  };
}

const silentRow = (logs: readonly LogHits[]): Row => ({
  key: SILENT,
  label: `$(mute)  ${t('{0} logs are silent about this moment', logs.length)}`,
  description: toList(logs),
  place: undefined,
  uri: SILENT,
  folded: SILENT,
});

const placeOfLine = ({ uri, line, text }: LinePlace & { readonly text?: string }): Place => ({
  uri: fileOf(uri),
  line,
  endLine: line,
  ...(text === undefined ? {} : { message: text }),
});

/** Names the logs, so that the filter finds them. */
const toList = (logs: readonly LogHits[]): string =>
  plainLabel(
    t('Enter to list {0}', [...new Set(logs.map(({ uri }) => fileAndLine(uri, undefined)))].join(', ')),
  );

/** The row that names what looks like a log and was not read. */
function unreadRow(answer: Correlation): Row[] {
  const unread = unreadIn(answer);
  if (unread.length === 0) return [];
  const key = 'not read';
  return [{ key, label: `$(circle-slash)  ${plainLabel(unreadWords(unread))}`, place: undefined, uri: key }];
}

/** A row that names the nodes without a GC log, which have no row of their own. */
const uncoveredRow = (nodes: readonly string[]): Row[] =>
  nodes.length === 0
    ? []
    : [
        {
          key: 'nodes without a GC log',
          label: `$(${formatIcon('gc')})  ${plainLabel(nodes.join(', '))}`,
          description: t('no GC log covers this: there is none'),
          place: undefined,
          uri: 'nodes without a GC log',
        },
      ];
