import { t } from '@vscode/l10n';
import {
  type Correlation,
  formatSpan,
  type Incident,
  type LineLocation,
  openTrafficRows,
  textWidth,
  writerNames,
} from '#protocol';

/** One statement at the top of the quick pick. */
export interface VerdictRow {
  readonly key: string;
  readonly role: 'state' | 'cause' | 'traffic' | 'action';
  readonly icon: string;
  readonly text: string;
  /** The end of a long statement, which takes a second line. */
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

/** Lists the statements of the verdict: ZooKeeper's state, what happened, the traffic, and what came just before. */
export const verdictRows = (answer: Correlation): VerdictRow[] =>
  [
    ...stateRow(answer),
    ...causeRows(answer),
    ...openTrafficRows(answer.incident).map((at, index): VerdictRow => ({
      key: `traffic ${index}`,
      role: 'traffic',
      icon: 'arrow-swap',
      text: at.words,
      description: '',
      at,
    })),
    ...(answer.incident?.precededBy ?? []).map(({ words, lines: [at] }, index): VerdictRow => ({
      key: `action ${index}`,
      role: 'action',
      icon: 'history',
      text: words,
      description: '',
      at,
    })),
  ].map((row) => ({ ...row, ...wrapped(row.text, STATEMENT_WIDTH) }));

const STATE_ICONS = { yes: 'pass', no: 'error', unknown: 'question' };

function stateRow({ state, incident }: Correlation): VerdictRow[] {
  const row = { key: 'state', role: 'state', at: state?.at } as const;
  const stated = incident?.verdict?.state;
  if (stated) {
    // The finding may have lasted longer than the asked time, or have been over by then.
    const isSame = state?.writes === stated.writes && !state.resumed;
    const description = !state || state.writes === 'unknown' ? '' : isSame ? state.details : state.title;
    return [{ ...row, icon: STATE_ICONS[stated.writes], text: stated.words, description }];
  }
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
    { ...row, key: 'incident', text: verdict?.headline ?? title, description: addedEffect(incident), at },
  ];
}

/** Returns a finding's effect without what its verdict says. */
function addedEffect({ effect, verdict }: Incident): string {
  const ofState = [t('quorum kept'), ...t('quorum lost · no writes for {0}', '').split(' · ')];
  const inHeadline = new Map([
    [t('session survived'), t('lost its connection (session kept)')],
    [t('session expired'), t('lost its session')],
  ]);
  return effect
    .split(' · ')
    .filter((part) => !verdict?.state || !ofState.some((text) => part.includes(text.trim())))
    .filter((part) => !verdict?.headline.includes(inHeadline.get(part) ?? part))
    .join(' · ');
}
