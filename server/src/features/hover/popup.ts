import { card, type LinkedRow } from '../../output/markdownText.ts';
import { textWidth } from '../../protocol/textWidth.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';

/**
 * Options for a hover of limited size. Used for VS Code, whose hover is 750 × 250 px and scrolls beyond that.
 */
export interface Popup {
  readonly copyLink: (text: string) => string;
}

/** A row of a hover. Rows marked `optional` are dropped first when space runs out. */
export type PopupRow = readonly [label: string, value: string, optional?: 'optional'];

/** The content of a hover. All of it is plain text except `links` and `footer`, which are Markdown. */
export interface Card {
  readonly title: string;
  readonly remark?: string;
  readonly links?: readonly string[];
  readonly rows: readonly PopupRow[];
  /** They follow `rows`, and are never cut, so they must be few and short. */
  readonly linkedRows?: readonly LinkedRow[];
  readonly notes?: readonly string[];
  /** Shown before the notes if there is space. */
  readonly optionalNotes?: readonly string[];
  readonly footer?: string;
}

/** Renders a card as Markdown. For a popup it is cut down until it needs no scrolling. */
export function renderCard(fullCard: Card, popup: Popup | undefined): string {
  const {
    title,
    remark = '',
    rows,
    linkedRows = [],
    notes = [],
    optionalNotes = [],
    links,
    footer,
  } = popup ? fitToPopup(fullCard) : fullCard;
  const body = card(title, remark, [...rows, ...linkedRows], [...optionalNotes, ...notes], links);
  return footer === undefined ? body : `${body}\n\n${footer}`;
}

// Measured in VS Code with its default fonts. A column is a character of average width, with a margin for
// word wrap.
const MAX_HEIGHT_PX = 250;
const COLUMNS = 102;
const LINE_PX = 19;
const FRAME_PX = 24;
const ROW_GAP_PX = 4;
const PARAGRAPH_GAP_PX = 8;
/** Longer labels wrap. */
const MAX_LABEL_COLUMNS = 36;

/** Ways to save space, least harmful first. Each returns undefined when it cannot save more. */
const REDUCTIONS: readonly ((content: Card) => Card | undefined)[] = [
  withoutOptional,
  withRowsJoined,
  (content) => withLongestCut(content, 2),
  (content) => withLongestCut(content, 1),
  withoutLast,
];

function fitToPopup(fullCard: Card): Card {
  let content: Card = { ...fullCard, title: truncatedToWidth(fullCard.title, COLUMNS) };
  for (const reduce of REDUCTIONS) {
    while (heightOf(content) > MAX_HEIGHT_PX) {
      const smaller = reduce(content);
      if (!smaller) break;
      content = smaller;
    }
  }
  return content;
}

const allRowsOf = ({ rows, linkedRows = [] }: Card): PopupRow[] => [
  ...rows,
  ...linkedRows.map(([label, phrases]): PopupRow => [label, phrases.map(({ text }) => text).join('')]),
];

function heightOf(content: Card): number {
  const { title, remark = '', links = [], notes = [], optionalNotes = [], footer } = content;
  const rows = allRowsOf(content);
  const heading = [title, remark, ...links.map((link) => link.split('](', 1)[0])].join(' · ');
  const width = valueColumns(rows);
  const heights = [
    FRAME_PX + LINE_PX * lineCountOf(heading, COLUMNS),
    ...rows.map(([, value]) => ROW_GAP_PX + LINE_PX * lineCountOf(value, width)),
    ...[...optionalNotes, ...notes].map((note) => PARAGRAPH_GAP_PX + LINE_PX * lineCountOf(note, COLUMNS)),
    footer === undefined ? 0 : PARAGRAPH_GAP_PX + LINE_PX,
  ];
  return heights.reduce((sum, height) => sum + height);
}

/** The width of a text in a proportional font, where digits and capitals are a fifth wider than average. */
const widthOf = (text: string): number => textWidth(text) + (text.match(/[\dA-Z]/g)?.length ?? 0) / 5;

const lineCountOf = (text: string, columns: number): number =>
  Math.max(1, Math.ceil(widthOf(text) / columns));

const truncate = (text: string, columns: number): string =>
  truncatedToWidth(text, Math.floor((columns * textWidth(text)) / widthOf(text)));

const valueColumns = (rows: readonly PopupRow[]): number =>
  COLUMNS - 2 - Math.min(MAX_LABEL_COLUMNS, Math.max(0, ...rows.map(([label]) => widthOf(label))));

function withoutOptional(content: Card): Card | undefined {
  const { rows, optionalNotes = [] } = content;
  if (optionalNotes.length > 0) return { ...content, optionalNotes: optionalNotes.slice(0, -1) };
  const last = rows.findLastIndex(([, , optional]) => optional);
  return last < 0 ? undefined : { ...content, rows: rows.filter((_, index) => index !== last) };
}

/** Joins consecutive short rows into one line. */
function withRowsJoined(content: Card): Card | undefined {
  const width = valueColumns(allRowsOf(content));
  const rows: PopupRow[] = [];
  for (const [label, value] of content.rows) {
    const previous = rows.at(-1);
    const joined = previous && `${previous[1]} · ${label === '' ? value : `${label}: ${value}`}`;
    if (joined && widthOf(joined) <= width) rows[rows.length - 1] = [previous[0], joined];
    else rows.push([label, value]);
  }
  return rows.length < content.rows.length ? { ...content, rows } : undefined;
}

/**
 * Shortens the longest text by one line, but not below `minLines`. Of several equally long texts, the last is
 * shortened.
 */
function withLongestCut(content: Card, minLines: number): Card | undefined {
  const { rows, notes = [] } = content;
  const width = valueColumns(allRowsOf(content));
  const lines = [
    ...rows.map(([, value]) => lineCountOf(value, width)),
    ...notes.map((note) => lineCountOf(note, COLUMNS)),
  ];
  const longest = Math.max(0, ...lines);
  if (longest <= minLines) return undefined;
  const longestIndex = lines.lastIndexOf(longest);
  const keptLines = Math.min(longest - 1, Math.floor(MAX_HEIGHT_PX / LINE_PX));
  return {
    ...content,
    rows: rows.map((row, index) =>
      index === longestIndex ? [row[0], truncate(row[1], keptLines * width)] : row,
    ),
    notes: notes.map((note, index) =>
      rows.length + index === longestIndex ? truncate(note, keptLines * COLUMNS) : note,
    ),
  };
}

/** Removes the last note, or else the last row. An ellipsis marks the cut, unless there is a footer. */
function withoutLast(content: Card): Card | undefined {
  const { rows, notes = [] } = content;
  if (notes.length > 0) return { ...content, notes: notes.slice(0, -1), footer: content.footer ?? '…' };
  return rows.length > 1 ? { ...content, rows: rows.slice(0, -1), footer: content.footer ?? '…' } : undefined;
}
