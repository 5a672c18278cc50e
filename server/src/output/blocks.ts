import { t } from '#translate';
import type { Step } from '../protocol/incidents.ts';
import type { PageTarget } from '../protocol/page.ts';

/** A part of a line or cell. Only an editor's page shows more of it than `text`. */
export interface Phrase {
  readonly text: string;
  readonly link?: string | undefined;
  readonly tooltip?: string | undefined;
  readonly isDoubt?: boolean;
}

/** A text, with its parts for an editor's page. */
export interface LinkedText {
  readonly text: string;
  readonly phrases?: readonly Phrase[];
}

export const linkedText = (...phrases: readonly Phrase[]): LinkedText => ({
  text: phrases.map(({ text }) => text).join(' '),
  phrases,
});

/** Log text in a table. Only HTML shows its tooltip, and only an editor's page has links. */
export type CodeCell = { readonly code: string } & Pick<Phrase, 'link' | 'tooltip'>;

/** A cell that runs a command in an editor. */
export interface LinkCell {
  readonly text: string;
  readonly command: string;
}

/** A table cell. `time` stays on one line. */
export type Cell = string | LinkedText | LinkCell | CodeCell | { readonly time: string };

export const isCodeCell = (cell: Cell): cell is CodeCell => typeof cell !== 'string' && 'code' in cell;

export function cellText(cell: Cell): string {
  if (typeof cell === 'string') return cell;
  if ('time' in cell) return cell.time;
  return 'text' in cell ? cell.text : cell.code;
}

/** A quoted log line. */
export interface Quote {
  /** In a story, the word for its part: `before`, `cause`. */
  readonly role?: string;
  readonly isCause?: boolean;
  /** True if the line is no evidence, so its own text matters more than the note. */
  readonly isUnusual?: boolean;
  /** For example `zk-1/zookeeper.log:428`. */
  readonly location: string;
  /** The log's own text. */
  readonly text: string;
  /** True if the text is our decoding of a packet, a socket sample or a transaction. */
  readonly isDecoded?: boolean | undefined;
  /** The number of similar lines that it represents. */
  readonly count?: number | undefined;
  /** True if `count` is a lower bound. */
  readonly atLeast?: boolean | undefined;
  /** When it was logged. */
  readonly time?: string | undefined;
  /** Our summary of the line. */
  readonly note?: string | undefined;
}

/** A step that an editor's page offers as a link. */
export type LinkedStep = Step & { readonly link?: string };

/** The parts of a finding's block that its shorter forms choose from. */
export type BlockPart = 'why' | 'when' | 'evidence' | 'steps';

export type LabelledField = { readonly label: string; readonly part?: BlockPart } &
  /** If present, `steps` or `list` is shown instead of `text`, which has the same content. */
  (
    | {
        readonly text: string;
        readonly steps?: readonly Step[] | undefined;
        readonly list?: readonly string[];
        /** Numbers or times in `text`, each with the page that its first occurrence links to in an editor. */
        readonly pages?: ReadonlyMap<string, PageTarget>;
      }
    | { readonly quotes: readonly Quote[] }
  );

/** An incident or a problem. */
export interface Entry {
  /** The number, time and ensemble: `#1  14:17:38`. Empty if a heading introduces the entry. */
  readonly prefix: string;
  /** A short label, for formats that have headings. */
  readonly title: string;
  /** What happened, and to whom. */
  readonly headline?: string | undefined;
  readonly fields: readonly LabelledField[];
  /** What a brief style left out. A page and a report fold it. */
  readonly folded?: readonly LabelledField[];
  /** The page that its heading links to in an editor. */
  readonly target?: PageTarget | undefined;
}

/**
 * A part of an answer, independent of the output format. No text in it is escaped yet. In any sentence,
 * whatever is between “ and ” is log text.
 */
export type OutputBlock =
  | { readonly heading: string }
  | LinkedText
  /** Log text. */
  | { readonly code: string }
  | { readonly list: readonly string[] }
  /** A dense table has short cells before its log text, and no visible header. */
  | {
      readonly columns: readonly string[];
      readonly rows: readonly (readonly Cell[])[];
      readonly isDense?: true;
      /** Set for a table of counts, whose header is its heading: the line about the rows that were left out. */
      readonly footer?: string;
    }
  | { readonly quotes: readonly Quote[] }
  | { readonly entry: Entry }
  /** Fields of an entry that come apart from it. */
  | { readonly fields: readonly LabelledField[] }
  | { readonly step: Step }
  /** A collapsed section and its title. */
  | { readonly appendix: string; readonly blocks: readonly OutputBlock[] }
  /** SVG, with all texts escaped. */
  | { readonly svg: string };

export interface Page {
  readonly title: string;
  /** A shorter title, for a tab. */
  readonly label?: string;
  readonly blocks: readonly OutputBlock[];
}

/** Makes the headline the title, so that heading and text do not say the same. */
export const withSentenceAsTitle = (entry: Entry): Entry =>
  entry.headline ? { ...entry, title: entry.headline.replace(/[.。]$/, ''), headline: undefined } : entry;

/** Splits the fields of an entry into those before its story, and the story with all that follows. */
export function splitAtStory({ fields }: Entry): { leading: LabelledField[]; rest: LabelledField[] } {
  const index = fields.findIndex((field) => 'quotes' in field);
  const count = index < 0 ? fields.length : index;
  return { leading: fields.slice(0, count), rest: fields.slice(count) };
}

/** Gives each folded field of an entry a collapsed section. */
export const foldOf = ({ folded = [] }: Entry): OutputBlock[] =>
  folded.map((field) => ({
    appendix: field.label,
    blocks: ['quotes' in field ? { quotes: field.quotes } : { fields: [{ ...field, label: '' }] }],
  }));

/** Returns a heading and a list, or nothing if the list is empty. */
export const listSection = (heading: string, list: readonly string[]): OutputBlock[] =>
  list.length === 0 ? [] : [{ heading }, { list }];

/** Renders a sentence, with one function for our own text and another for the log text between “ and ”. */
export const renderSentence = (
  sentence: string,
  renderOwnText: (text: string) => string,
  renderLogText: (text: string) => string,
): string =>
  sentence
    .split(/“([^”]*)”?/)
    .map((part, index) => (index % 2 === 0 ? renderOwnText(part) : `“${renderLogText(part)}”`))
    .join('');

/** Formats `zk-1/zookeeper.log:428  16×`. */
export const locationAndCount = ({ location, count = 1, atLeast, isDecoded }: Quote): string =>
  [location, count > 1 && `${atLeast ? '≥ ' : ''}${count}×`, isDecoded && t('(decoded)')]
    .filter(Boolean)
    .join('  ');

/** Splits log text into the message and its exception, which the log has on separate lines. */
export const splitAtException = (text: string): string[] =>
  text.split(
    /\n| … (?=Caused by: )|(?<!Caused by:) (?:· )?(?=[a-z]{2,8}\.[\w.$]{1,120}(?:Exception|Error)\b)/,
  );
