import { inEveryLanguage } from '../../zookeeper/exceptions/systemErrors.ts';
import { TAB } from '../../log/ascii.ts';
import { type Catalogue, type ScanMode, type SearchText, THREAD_DUMP } from '../../log/catalogue.ts';
import { writerOfHeader } from '../unparsedLines.ts';
import { catalogue, SCANNED_EXCEPTIONS } from './catalogue/index.ts';
import type { CatalogueRow } from './catalogue/row.ts';

/** A text shorter than this that starts its message is searched for only at the start of messages. */
const MIN_UNANCHORED_LENGTH = 16;

/**
 * A search text is cut at the first space after this length. A longer one is more likely to miss a version
 * that prints a double space.
 */
const PREFERRED_LENGTH = 28;

/** Returns the longest fixed text of a template, cut to about {@link PREFERRED_LENGTH}. */
function longestText(template: string): string {
  const longest = template
    .split(/\{[^{}]*\}|…| {2,}/)
    .map((text) => text.trim())
    .reduce((a, b) => (b.length > a.length ? b : a));
  const blank = longest.indexOf(' ', PREFERRED_LENGTH);
  return blank < 0 ? longest : longest.slice(0, blank);
}

const textsOfRow = ({ kind, scan = true, searchText, templates }: CatalogueRow): SearchText[] =>
  templates.map((template) => {
    const text = searchText ?? longestText(template);
    const beginsMessage = text.length < MIN_UNANCHORED_LENGTH && template.startsWith(text);
    return { text, names: [kind], mode: scan, ...(beginsMessage && { beginsMessage }) };
  });

/** Whether every line with the text `longer` also has `shorter`. */
const implies = (longer: SearchText, shorter: SearchText): boolean =>
  shorter.beginsMessage
    ? longer.beginsMessage === true && longer.text.startsWith(shorter.text)
    : longer.text.includes(shorter.text);

/**
 * Derives the search texts for catalogue rows. A text is left out if a shorter one for the same kind of
 * message finds its lines.
 */
function textsOfRows(rows: readonly CatalogueRow[]): SearchText[] {
  const needed = [...Map.groupBy(rows, ({ kind }) => kind).values()].flatMap((group) => {
    const texts = group.flatMap(textsOfRow);
    return texts.filter(
      (text) => !texts.some((other) => other.text.length < text.text.length && implies(text, other)),
    );
  });
  return [...Map.groupBy(needed, ({ text }) => text)].map(([text, group]) => ({
    text,
    names: [...new Set(group.flatMap(({ names }) => names))],
    mode: group.map(({ mode }) => mode).reduce(widerMode),
    ...(group.every(({ beginsMessage }) => beginsMessage) && { beginsMessage: true }),
  }));
}

/** Returns the scan mode that keeps more records. */
const widerMode = (a: ScanMode, b: ScanMode): ScanMode => (a === 'unlimited' || b === 'counted' ? a : b);

const exceptionTexts = (name: string): SearchText[] =>
  inEveryLanguage(name).map((text) => ({ text, names: [name], mode: true, finds: 'exception' }));

const LEVEL_TEXTS = ['WARN', 'ERROR', 'FATAL'].map((text): SearchText => ({
  text,
  names: ['warnings'],
  mode: true,
  finds: 'warning',
}));

const isException = (name: string): boolean => SCANNED_EXCEPTIONS.some((text) => text === name);

const decoder = new TextDecoder();
let scanTexts: readonly SearchText[] | undefined;
const scannedNames = new Map<string, boolean>();
const textsByNames = new Map<string, readonly SearchText[]>();

function textsOf(names: readonly string[]): readonly SearchText[] {
  if (names.includes('warnings')) return LEVEL_TEXTS;
  return [
    ...textsOfRows(catalogue.filter(({ kind }) => names.includes(kind))),
    ...names.filter(isException).flatMap(exceptionTexts),
  ];
}

/** The search texts for ZooKeeper's own layout, derived from the catalogue when they are first needed. */
export const searchTexts: Catalogue = {
  beforeMessage: '] - ',
  // Stack frames are most of the lines that begin no record.
  writerOfHeader: (line) => (line[0] === TAB ? undefined : writerOfHeader(decoder.decode(line))),
  scanTexts: () =>
    (scanTexts ??= [
      ...textsOfRows(catalogue.filter(({ scan, describesServer }) => scan ?? describesServer === true)),
      ...SCANNED_EXCEPTIONS.flatMap(exceptionTexts),
      { text: THREAD_DUMP, names: [THREAD_DUMP], mode: true, finds: 'output' },
    ]),
  isScanned(name) {
    const isScanned = scannedNames.get(name) ?? catalogue.every(({ kind, scan }) => kind !== name || scan);
    scannedNames.set(name, isScanned);
    return isScanned;
  },
  textsOf(names) {
    const key = names.join('\n');
    const texts = textsByNames.get(key) ?? textsOf(names);
    textsByNames.set(key, texts);
    return texts;
  },
};
