import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import {
  type Correlation,
  type FoldedParts,
  isDebug,
  isError,
  type KeyLine,
  type Landing,
  type LineLocation,
  type LogHits,
} from '#protocol';
import { fileOf, type EditorPlace, placeOf } from '../correlations.ts';
import { fileAndLine, plainLabel, unreadIn, unreadText } from '../words.ts';
import { gcTextFor, serversWithoutGcLog } from './gcItem.ts';
import { formatIcon } from './icons.ts';
import { loggedLevel } from './loggedLevel.ts';
import {
  type CauseLine,
  causesOf,
  HIDDEN_LOGS,
  lineLabel,
  messageOf,
  type OtherLogs,
  otherLogs,
  serverOf,
} from './pickLines.ts';

/** A row of the quick pick of "Correlate Around This Line". */
export type PickRow = vscode.QuickPickItem & {
  /** Identifies the same row in a later answer. */
  readonly key: string;
  readonly place: EditorPlace | undefined;
  readonly uri: string;
  readonly remark?: string | undefined;
  /** Set on a row that represents folded rows. Enter expands it. */
  readonly folded?: string;
};

export const WORKSPACE_ROW: PickRow = {
  key: 'workspace',
  get label() {
    return `$(search)  ${t('Search all logs in the workspace')}`;
  },
  get description() {
    return t('including those that are not open');
  },
  alwaysShow: true,
  place: undefined,
  uri: '',
};

/** The button that corrects a wrong clock, shown on the rows that it affects. */
export const CORRECT_CLOCK: vscode.QuickInputButton = {
  iconPath: new vscode.ThemeIcon('watch'),
  get tooltip() {
    return t('Correct This Clock…');
  },
};

/** Landings near the pivot. Their rows show the nearest record, while other rows show how far away it is. */
const NEAR: ReadonlySet<Landing> = new Set<Landing>(['exact', 'before', 'after']);

/**
 * Builds the rows of a correlation in three sections: cause, key lines and other logs. Folded rows whose keys
 * are in `unfolded` are expanded.
 */
export function rowsOf(
  answer: Correlation,
  unfolded: ReadonlySet<string>,
  buttons: readonly vscode.QuickInputButton[],
): PickRow[] {
  const { scope, gc = [], keyLines = [] } = answer;
  const others = otherLogs(answer, unfolded);
  return [
    ...section(t('cause'), causesOf(answer).map(causeRow)),
    ...section(
      t('key lines'),
      keyLines.map((line) => keyLineRow(line, answer, buttons)),
    ),
    ...section(t('other logs'), [
      ...others.shown.flatMap((entry) =>
        'parts' in entry
          ? unfolded.has(entry.key)
            ? entry.parts.map((part) => logRow(part, answer, buttons))
            : [foldedRow(entry, answer)]
          : [logRow(entry, answer, buttons)],
      ),
      ...hiddenLogsRow(others),
      ...uncoveredRow(serversWithoutGcLog(gc)),
      ...(scope.name === 'open' ? [WORKSPACE_ROW] : []),
      ...unreadRow(answer),
    ]),
  ];
}

/** Puts a separator above rows, if there are any. */
const section = (label: string, rows: readonly PickRow[]): PickRow[] =>
  rows.length === 0
    ? []
    : [
        {
          key: `section ${label}`,
          kind: vscode.QuickPickItemKind.Separator,
          label,
          place: undefined,
          uri: '',
        },
        ...rows,
      ];

const causeRow = ({ key, title, effect, at }: CauseLine): PickRow => ({
  key,
  label: `$(warning)  ${plainLabel(title)}`,
  description: plainLabel(effect),
  place: at && placeOfLine(at),
  uri: at?.uri ?? '',
  remark: effect,
});

/**
 * Returns a line's icon: that of its level if the log gives it a notable one, or else that of the log's
 * format.
 */
function iconOf(format: string, line: { readonly level?: string } = {}): string {
  const level = loggedLevel(format, line);
  if (isError(level)) return 'error';
  if (level === 'WARN') return 'warning';
  return isDebug(level) ? 'debug' : formatIcon(format);
}

function keyLineRow(
  keyLine: KeyLine,
  answer: Correlation,
  buttons: readonly vscode.QuickInputButton[],
): PickRow {
  const { uri, line } = keyLine;
  const format = answer.logs.find((log) => log.uri === uri)?.format ?? 'zookeeper';
  return {
    key: `${uri} ${line}`,
    label: `$(${iconOf(format, keyLine)})  ${plainLabel(lineLabel(uri, keyLine, answer))}`,
    description: plainLabel(messageOf(keyLine)),
    place: placeOfLine(keyLine),
    uri,
    buttons,
  };
}

function logRow(log: LogHits, answer: Correlation, buttons: readonly vscode.QuickInputButton[]): PickRow {
  const { uri, nearest, clockNote, remark } = log;
  const near = nearest && NEAR.has(log.landing) ? nearest : undefined;
  const zone = log.zone.assumed ? t('time zone {0} assumed', log.zone.name) : undefined;
  const probed = log.provisional && t('still being read');
  // A wrong clock comes first, because it makes the distance wrong.
  const parts = near
    ? [clockNote, messageOf(near), remark]
    : [gcTextFor(log, answer.gc ?? []), log.explanation];
  return {
    key: uri,
    label: `$(${iconOf(log.format, near)})  ${plainLabel(lineLabel(uri, nearest, answer))}`,
    description: plainLabel([...parts, zone, probed].filter(Boolean).join(' · ')),
    place: nearest && placeOf(uri, nearest),
    uri,
    remark,
    buttons: [...(nearest ? buttons : []), ...(clockNote ? [CORRECT_CLOCK] : [])],
  };
}

function foldedRow({ parts, words, key }: FoldedParts, answer: Correlation): PickRow {
  const [first] = parts;
  const isSingleServer = first && parts.every(({ node }) => node === first.node);
  const where = [isSingleServer && serverOf(first.uri, answer), words].filter(Boolean).join('  ');
  return {
    key,
    label: `$(files)  ${plainLabel(where)}`,
    description: toList(parts),
    place: undefined,
    uri: key,
    folded: key,
  };
}

/** Builds one row for the logs that have nothing near the pivot, and those that repeat a line above. */
function hiddenLogsRow({ silent, copies }: OtherLogs): PickRow[] {
  const counts = [
    silent.length > 0 && t('{0} logs have nothing near this time', silent.length),
    copies.length === 1 && t('1 log repeats a line above'),
    copies.length > 1 && t('{0} logs repeat a line above', copies.length),
  ].filter(Boolean);
  if (counts.length === 0) return [];
  return [
    {
      key: HIDDEN_LOGS,
      label: `$(ellipsis)  ${counts.join(' · ')}`,
      description: toList([...copies, ...silent]),
      place: undefined,
      uri: HIDDEN_LOGS,
      folded: HIDDEN_LOGS,
    },
  ];
}

const placeOfLine = ({ uri, line, text }: LineLocation & { readonly text?: string }): EditorPlace => ({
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

/** Builds the row that lists the files that look like logs but were not read. */
function unreadRow(answer: Correlation): PickRow[] {
  const unread = unreadIn(answer);
  if (unread.length === 0) return [];
  const key = 'not read';
  return [{ key, label: `$(circle-slash)  ${plainLabel(unreadText(unread))}`, place: undefined, uri: key }];
}

/** Builds a row that lists the servers without a GC log, which have no row of their own. */
const uncoveredRow = (nodes: readonly string[]): PickRow[] =>
  nodes.length === 0
    ? []
    : [
        {
          key: 'nodes without a GC log',
          label: `$(${formatIcon('gc')})  ${plainLabel(t('No GC log for {0}', nodes.join(t(', '))))}`,
          place: undefined,
          uri: 'nodes without a GC log',
        },
      ];
