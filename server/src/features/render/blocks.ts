import { t } from '@vscode/l10n';
import { sentences } from '../../advice/step.ts';
import type { FindingVerdict, Step } from '../../protocol/incidents.ts';
import type { PageTarget } from '../../protocol/page.ts';
import { textWidth } from '../../protocol/textWidth.ts';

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

/** A cell that opens a finding. In an editor it can also run a command. */
export interface LinkCell {
  readonly text: string;
  readonly opens: PageTarget | { readonly command: string };
}

/** A table cell. `time` stays on one line. */
export type Cell = string | LinkedText | LinkCell | CodeCell | { readonly time: string };

export const isCodeCell = (cell: Cell): cell is CodeCell => typeof cell !== 'string' && 'code' in cell;

export const cellText = (cell: Cell): string =>
  typeof cell === 'string' ? cell : 'time' in cell ? cell.time : 'text' in cell ? cell.text : cell.code;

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
  /**
   * A short form of `note`, for outputs without room for it. Set only for a line that does not explain
   * itself.
   */
  readonly brief?: string | undefined;
}

/** A step that an editor's page offers as a link. */
export type LinkedStep = Step & { readonly link?: string };

export type LabelledField = { readonly label: string } &
  /** If present, `steps` or `list` is shown instead of `text`, which has the same content. */
  (
    | {
        readonly text: string;
        readonly steps?: readonly Step[] | undefined;
        readonly list?: readonly string[];
        /** Numbers or times in `text`, each with the page that its first occurrence links to in an editor. */
        readonly pages?: ReadonlyMap<string, PageTarget>;
      }
    | {
        readonly quotes: readonly Quote[];
        /** Replaces the label where there is room for a longer one. */
        readonly heading?: string;
      }
  );

/** An incident or a problem. */
export interface Entry {
  /**
   * The number, time and ensemble: `1. 2023-10-25 14:17:38.214 +08:00`. Empty if a heading introduces the
   * entry.
   */
  readonly prefix: string;
  /** The start time, from which a truncated answer can be continued. */
  readonly from?: number;
  /** A short label, for formats that have headings. */
  readonly title: string;
  /** The details, which follow the headline or the verdict. */
  readonly text: string;
  /** What happened. Absent if there is a verdict, or the summary above says it. */
  readonly headline?: string | undefined;
  readonly verdict?: FindingVerdict | undefined;
  readonly fields: readonly LabelledField[];
  /** Identifies the entry for links from the overview. */
  readonly target?: PageTarget;
}

/** A finding in the overview. Its title links to its details. */
export interface OverviewRow {
  /** The numbers of its incidents: `#2, #5–11`. */
  readonly marker: string;
  /** The page of each of those numbers. */
  readonly pages?: ReadonlyMap<string, PageTarget>;
  /** Its start, and its ensemble if there are several. */
  readonly time: string;
  readonly title: string;
  /** Set if the title begins a verdict. Each of its statements gets a line. */
  readonly lead?: readonly string[] | undefined;
  readonly text: string;
  readonly target: PageTarget;
  readonly fields?: readonly LabelledField[];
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
  /** The few lines at the top of a page. Plain text leaves out the labels. */
  | { readonly summary: readonly LabelledField[] }
  /** Headlines are sentences. Other rows are labels in columns. */
  | { readonly overview: readonly OverviewRow[]; readonly areHeadlines?: boolean }
  /** A collapsed section and its title. */
  | { readonly appendix: string; readonly blocks: readonly OutputBlock[] }
  /** SVG, with all texts escaped. */
  | { readonly svg: string };

export interface Page {
  readonly title: string;
  /** Set if the title is a verdict. */
  readonly verdict?: FindingVerdict | undefined;
  /** A shorter title, for a tab. */
  readonly label?: string;
  readonly blocks: readonly OutputBlock[];
}

const MAX_HEADING_WIDTH = 80;

/** Makes a short first sentence the title, so that heading and text do not say the same. */
export function withSentenceAsTitle(entry: Entry): Entry {
  const { headline } = entry;
  if (!headline || textWidth(headline) > MAX_HEADING_WIDTH) return entry;
  return { ...entry, title: headline.replace(/[.。]$/, ''), headline: undefined };
}

/** Lists the statements of an entry's verdict, and then its text. Each begins a line. */
export const entryTexts = ({ verdict, headline, text }: Entry): string[] =>
  [...(verdict?.statements ?? []), sentences(headline, text)].filter(Boolean);

/** Splits the fields of an entry into those before its story, and the story with all that follows. */
export function splitAtStory({ fields }: Entry): { leading: LabelledField[]; rest: LabelledField[] } {
  const index = fields.findIndex((field) => 'quotes' in field);
  const count = index < 0 ? fields.length : index;
  return { leading: fields.slice(0, count), rest: fields.slice(count) };
}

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
