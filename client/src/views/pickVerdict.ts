import { t } from '#translate';
import {
  type Correlation,
  type FindingAtLine,
  formatSpan,
  isStateFirst,
  type LineLocation,
  openTrafficRows,
  textsIn,
  textWidth,
  writerNames,
} from '#protocol';

/** One statement at the top of the quick pick. */
export interface VerdictRow {
  readonly key: string;
  readonly role: 'loss' | 'state' | 'cause' | 'traffic' | 'action';
  readonly icon: string;
  readonly text: string;
  /** What follows the colon or the first sentence of a long statement, which takes a second line. */
  readonly rest?: string;
  readonly description: string;
  readonly at: (LineLocation & { readonly text?: string }) | undefined;
}

/** How many characters of a statement are in view. */
const STATEMENT_WIDTH = 76;

/** Splits a text that is wider than `width` after its last word that fits. */
export function wrapped(text: string, width: number): { text: string; rest?: string } {
  if (textWidth(text) <= width) return { text };
  let end = width;
  while (textWidth(text.slice(0, end)) > width) end--;
  const space = text.lastIndexOf(' ', end);
  if (space > 0) end = space;
  return { text: text.slice(0, end), rest: text.slice(end).trim() };
}

/** Breaks a long row at its last colon or full stop in view. The second line is dim, so it never ends a clause. */
function brokenRow(row: VerdictRow): VerdictRow {
  const { text, role } = row;
  if (textWidth(text) <= STATEMENT_WIDTH) return row;
  // The outcome of a direction follows its colon, and must stay bright.
  const breaks = role === 'traffic' ? /, |，(?=.)/g : /[:.] |[：。](?=.)/g;
  // A break early in a quote would dim the words that matter, as in “eth0: NIC Link is Down”.
  const isEarlyInQuote = (index: number): boolean =>
    index < STATEMENT_WIDTH / 2 && text.lastIndexOf('“', index) > text.lastIndexOf('”', index);
  const ends = [...text.matchAll(breaks)].flatMap(({ index }) => (isEarlyInQuote(index) ? [] : index + 1));
  const end = ends.findLast((index) => textWidth(text.slice(0, index)) <= STATEMENT_WIDTH);
  const rest = text.slice(end).trim();
  // The editor would cut off the end of a command, which may decide.
  if (role === 'action' && textWidth(rest) > STATEMENT_WIDTH)
    return { ...row, ...wrapped(text, STATEMENT_WIDTH) };
  return end === undefined ? row : { ...row, text: text.slice(0, end), rest };
}

/** Lists the statements of the verdict in their order, and then the traffic. */
export function verdictRows(answer: Correlation): VerdictRow[] {
  const { incident } = answer;
  const actions = (incident?.precededBy ?? []).map(({ words, lines: [at] }, index): VerdictRow => ({
    key: `action ${index}`,
    role: 'action',
    icon: 'history',
    text: words,
    description: '',
    at,
  }));
  const traffic = openTrafficRows(incident).map((at, index): VerdictRow => ({
    key: `traffic ${index}`,
    role: 'traffic',
    icon: 'arrow-swap',
    text: at.words,
    description: '',
    at,
  }));
  const news = [...causeRows(answer), ...actions];
  const state = stateRow(answer);
  // A state that is not part of the verdict follows it. At the top, a quorum would read as an all-clear.
  const isFirst = !incident || (incident.verdict?.state !== undefined && isStateFirst(incident.statements));
  const verdict = isFirst ? [...state, ...news] : [...lossRows(incident), ...news, ...state];
  return [...verdict, ...traffic].map(brokenRow);
}

/** Lists the statement that data was lost before a client's trouble. It takes the place of the state. */
export const lossRows = ({ statements }: FindingAtLine): VerdictRow[] =>
  statements
    .filter(({ role }) => role === 'loss')
    .map(({ text }) => ({ key: 'loss', role: 'loss', icon: 'error', text, description: '', at: undefined }));

/** Returns what happened to the servers, if a client only suffered from their incident. */
function outageBehind({ listedAs, statements }: FindingAtLine): string | undefined {
  return listedAs?.is === 'incident' ? textsIn(statements, 'detail')[0] : undefined;
}

const STATE_ICONS = { yes: 'pass', no: 'error', unknown: 'question' };

function stateRow({ state, incident }: Correlation): VerdictRow[] {
  const row = { key: 'state', role: 'state', at: state?.at } as const;
  const stated = incident?.verdict?.state;
  if (incident && stated) {
    // The finding may have lasted longer than the asked time, or have been over by then.
    const isSame = state?.writes === stated.writes && !state.resumed;
    const known = state?.writes === 'unknown' ? undefined : state;
    const atPivot = (isSame ? known?.details : known?.title) ?? '';
    const description = (isSame && stated.writes === 'no' && outageBehind(incident)) || atPivot;
    return [{ ...row, icon: STATE_ICONS[stated.writes], text: stated.words, description }];
  }
  // Why the servers were down says more than that no log shows their state.
  const behind = incident && state?.writes === 'unknown' && !state.clients && outageBehind(incident);
  if (behind) return [{ ...row, icon: 'error', text: behind, description: '', at: incident.cause.at }];
  // Beside a finding, a bare "unknown" would seem to doubt it.
  if (!state || (incident && state.writes === 'unknown' && state.details === '')) return [];
  const icon = state.resumed ? 'info' : STATE_ICONS[state.writes];
  return [{ ...row, icon, text: state.title, description: state.details }];
}

/**
 * Lists the pause that explains a reported duration, then the finding. If both have the same line, only the
 * finding is listed.
 */
export function causeRows(answer: Correlation): VerdictRow[] {
  const { incident, overlappingPauses = [] } = answer;
  const cause = incident?.cause.at;
  const isCauseLine = ({ uri, line }: LineLocation): boolean => uri === cause?.uri && line === cause.line;
  const row = { role: 'cause', icon: 'warning' } as const;
  const pauses = overlappingPauses
    .filter((pause) => pause.isCause && !isCauseLine(pause))
    .map((pause) => ({
      ...row,
      key: 'pause',
      text: [t('JVM pause {0}', formatSpan(pause.to - pause.from)), writerNames(answer)(answer.pivot)]
        .filter(Boolean)
        .join(' · '),
      description: `${pause.words} · ${pause.text}`,
      at: pause,
    }));
  if (!incident) return pauses;
  const { title, verdict, lines } = incident;
  const at = lines.find(isCauseLine) ?? cause ?? lines[0];
  return [
    ...pauses,
    { ...row, key: 'incident', text: verdict?.headline ?? title, description: impactText(incident), at },
  ];
}

/** Returns a finding's further faults and its impact, or how often a problem occurred. */
const impactText = ({ statements, findingType, effect }: FindingAtLine): string =>
  textsIn(
    statements.filter(({ isRedundant }) => !isRedundant),
    'also',
    'impact',
  ).join(' ') || (findingType === 'occurrence' ? effect : '');
