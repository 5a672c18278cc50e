import { plainText } from '../../log/copiedText.ts';
import { markdownBlocks } from '../../markdown/blocks.ts';
import type { NotesLead } from '../../protocol/notes.ts';
import { isLog } from '../../files/logFile.ts';
import { truncatedToWidth } from '../../protocol/truncated.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { type NotesAccess, notesText } from './notedLines.ts';

const MAX_TITLE_LENGTH = 140;
const MAX_TEXT_LENGTH = 2_000;
/** Matches a link or an image. The first group is its text. */
const LINK = /!?\[([^[\]]{0,500})\]\([^()]{0,2000}\)/g;
const LINK_TO_LINE = /#L\d{1,12}>?\)/;

/** Finds the heading with which the first of some notes begins, and the paragraph below it. */
export async function findNotesLead(
  snapshot: Snapshot,
  uris: readonly string[],
  { texts }: NotesAccess,
): Promise<NotesLead | undefined> {
  for (const uri of uris) {
    const file = snapshot.find(uri);
    const text =
      (file && isLog(file) ? file.notesText : undefined) ?? (await notesText(snapshot, uri, texts));
    const lead = await leadOf(plainText(text ?? ''));
    if (lead) return lead;
  }
  return undefined;
}

async function leadOf(text: string): Promise<NotesLead | undefined> {
  const withoutFrontMatter = text.replace(/^---\n[^]{0,4000}?\n---\n/, '');
  const [heading, next] = await markdownBlocks(withoutFrontMatter.split(/\r?\n/));
  const title = heading?.kind === 'heading' ? withoutMarkup(heading.lines) : '';
  if (title === '') return undefined;
  // An entry of Add to Notes is listed with the noted lines.
  const isParagraph =
    next?.kind === 'paragraph' && !next.isNested && !next.lines.some((line) => LINK_TO_LINE.test(line));
  const paragraph = isParagraph ? withoutMarkup(next.lines) : '';
  return {
    title: truncatedToWidth(title, MAX_TITLE_LENGTH),
    ...(paragraph !== '' && { text: truncatedToWidth(paragraph, MAX_TEXT_LENGTH) }),
  };
}

const withoutMarkup = (lines: readonly string[]): string =>
  lines
    .join(' ')
    .replace(LINK, '$1')
    .replace(/`|\*\*/g, '')
    .trim();
