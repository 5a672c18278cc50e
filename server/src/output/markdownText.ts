import { commandLink } from '../protocol/commandLink.ts';
import type { LineLocation } from '../protocol/lineLocation.ts';
import { visibleText } from '../protocol/visibleText.ts';
import type { PacketSelection } from '../protocol/wireshark.ts';

/** Escapes log text for Markdown: nothing in it becomes a link, an image, HTML or a command. */
export function escapeMarkdown(text: string): string {
  return visibleText(text)
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/[\\`*_{}[\]|!~@]/g, '\\$&')
    .replace(/\$(?=\()/g, '\\$')
    .replace(/:(?=\/\/)/g, '&#58;')
    .replace(/\bwww\./gi, (word) => `${word.slice(0, 3)}&#46;`)
    .replace(
      /^(\s*)([-+#>=]|\d+[.)])/,
      (_, spaces: string, mark: string) => `${spaces}${mark.slice(0, -1)}\\${mark.slice(-1)}`,
    )
    .replace(/ {2,}/g, (spaces) => '&nbsp;'.repeat(spaces.length));
}

/** Formats text as inline code, fenced by more backticks than it contains. */
export function inlineCode(text: string): string {
  const shown = visibleText(text);
  const longest = Math.max(0, ...[...shown.matchAll(/`+/g)].map(([run]) => run.length));
  const fence = '`'.repeat(longest + 1);
  return shown.startsWith('`') || shown.endsWith('`') || shown === ''
    ? `${fence} ${shown} ${fence}`
    : `${fence}${shown}${fence}`;
}

/** Builds a left-aligned table from cells that are already Markdown. */
export const table = (header: readonly string[], rows: readonly (readonly string[])[]): string =>
  [header, header.map(() => ':--'), ...rows]
    .map((cells) => `|${cells.map((cell) => (cell === '' ? ' |' : ` ${cell} |`)).join('')}`)
    .join('\n');

/** A part of a sentence. `text` is plain, and `link` is one of our command links. */
export interface Phrase {
  readonly text: string;
  readonly link?: string;
}

export type LinkedRow = readonly [label: string, value: readonly Phrase[]];

/** Escapes the texts of some phrases, and adds their links. */
export const renderPhrases = (phrases: readonly Phrase[]): string =>
  phrases
    .map(({ text, link }) =>
      link === undefined ? escapeMarkdown(text) : `[${escapeMarkdown(text)}](${link})`,
    )
    .join('');

type LabelledValue = readonly [label: string, value: string | readonly Phrase[], ...unknown[]];

/** Builds a two-column table without a header, and escapes its cells. */
function rowsTable(rows: readonly LabelledValue[]): string {
  const cells = rows.map(([label, value]) => [
    renderLabel(label),
    typeof value === 'string' ? escapeMarkdown(value) : renderPhrases(value),
  ]);
  return rows.length === 0 ? '' : table(['', ''], cells);
}

const MAX_NOWRAP_LENGTH = 24;

/** Escapes a label. A short one is kept on one line and padded, because a hover has little vertical space. */
const renderLabel = (label: string): string =>
  label.length > MAX_NOWRAP_LENGTH || !label.includes(' ')
    ? escapeMarkdown(label)
    : `${escapeMarkdown(label)} `.replaceAll(' ', '&nbsp;');

/**
 * Builds a hover from a title with a remark, label-value rows and notes, and escapes all of them.
 *
 * `links` are Markdown. They follow the title, because the end of a long hover is scrolled out of view.
 */
export function card(
  title: string,
  remark: string,
  rows: readonly LabelledValue[],
  notes: readonly string[] = [],
  links: readonly string[] = [],
): string {
  const heading = `**${escapeMarkdown(title)}**${remark ? ` · ${escapeMarkdown(remark)}` : ''}`;
  const top = [heading, ...links].join(' · ');
  return [top, '---', rowsTable(rows), ...notes.map(escapeMarkdown)].filter(Boolean).join('\n\n');
}

/** The client command that correlates. Its argument is `{uri, line}`. */
export const CORRELATE_COMMAND = 'logLens.correlateAroundThisLine';
/** The client command that shows all references to a token. Its argument is `{uri, line, character}`. */
const REFERENCES_COMMAND = 'logLens.findReferencesAt';
/** The client command that copies a text. Its argument is `{text}`. */
const COPY_COMMAND = 'logLens.copyText';

/** Builds a VS Code command link that shows all logs around the time of a 0-based line. */
export const correlateLink = (uri: string, line: number): string =>
  commandLink(CORRELATE_COMMAND, { uri, line });

/** Builds a VS Code command link to all references to a token. Columns count UTF-16 units. */
export const referencesLink = (uri: string, line: number, character: number): string =>
  commandLink(REFERENCES_COMMAND, { uri, line, character });

/** Builds a VS Code command link that opens a 0-based line, also in a file that has to be decoded. */
export const openLineLink = ({ uri, line }: LineLocation): string =>
  commandLink('logLens.openLine', { uri, line });

export const historyLink = (id: string): string => commandLink('logLens.showSessionHistory', { id });

export const copyLink = (text: string): string => commandLink(COPY_COMMAND, { text });
/** The client command that copies a Wireshark display filter. Its argument is a {@link PacketSelection}. */
const COPY_FILTER_COMMAND = 'logLens.copyWiresharkFilter';

export const copyFilterLink = (packets: PacketSelection): string => commandLink(COPY_FILTER_COMMAND, packets);
