// The templates of `log/templates/` as text, which a filter can show and store.
import { cachedByText } from '../../log/cached.ts';
import { bareMessage } from './shortMessage.ts';
import type { LogRecord } from '../../log/record.ts';
import { maskNamedSecrets } from '../../log/secrets.ts';
import {
  ANY_WORD,
  findFamilies,
  isDistinctAction,
  isVariable,
  TemplateIndex,
  withAnyWords,
} from '../../log/templates/families.ts';
import { withoutPayloads } from '../../log/templates/payload.ts';
import { Shape } from '../../log/templates/shape.ts';
import { maskedText } from '../messages/repeatedWarnings.ts';

export type TemplatedMessage = Pick<LogRecord, 'kind' | 'message' | 'fields'>;

const MAX_LENGTH = 300;
const MAX_COMMAND_LENGTH = 2_000;
/** A hexadecimal id, or a number that is not part of a name such as `MD5`. */
const NUMBER = /0x[\da-f]+|(?<![A-Z\d])\d+/g;
const WORD_PART = /-?[a-z\d][\w-]*/gi;
/** An address, a time, a list, or an id with the padding of Base64. */
const VALUES = /(?:(?<![\w…])\/)?…(?:[ ,./:@]{1,2}…)*(?:==?(?!\S))?/g;

const maskedWords = cachedByText((text) => maskedText(text).replace(/^(?:… )+/, ''));
const maskedParts = cachedByText((text) =>
  maskNamedSecrets(text)
    .replace(WORD_PART, (part) => (isVariable(part) ? '…' : part))
    .replace(VALUES, '…')
    .replace(/^… /, ''),
);

/** Returns a record's message and exception as one line. */
export const messageLine = ({ message, fields: { exception } }: TemplatedMessage): string =>
  (exception ? `${message}\n${exception}` : message).trim().replaceAll('\n', ' | ');

/** Masks every path and name that has a digit. Stored filters may have this template for any message. */
const coarseTemplate = (line: string): string => maskedWords(line.slice(0, MAX_LENGTH).replace(NUMBER, '0'));

/**
 * Returns what records have in common if they differ only in numbers, ids, addresses and payloads, or in who wrote
 * them. A command or a package keeps its numbers.
 */
export function messageTemplate(record: TemplatedMessage, keepsLogger = false): string {
  const line = messageLine(record).slice(0, MAX_COMMAND_LENGTH);
  if (record.kind !== undefined) return coarseTemplate(withoutPayloads(line));
  const text = bareMessage(line, keepsLogger);
  // The names of transient units have ids.
  if (!text.startsWith('systemd: ') && isDistinctAction(line)) return maskNamedSecrets(text);
  return withoutValues(text);
}

const withoutValues = (text: string): string =>
  maskedParts(withoutPayloads(text).replace(NUMBER, '0').slice(0, MAX_LENGTH));

/** Stored filters may have a task of Ansible as a plain message, and its line of sudo as a command. */
const ansibleTemplates = (line: string): string[] =>
  /ansible-|BECOME-/.test(line) ? [withoutValues(line), maskNamedSecrets(bareMessage(line))] : [];

const shape = new Shape();
const shapeOf = (template: string): Shape =>
  shape.readText(template.replaceAll('…', '0').replaceAll(ANY_WORD, 'x'));

/** Indexes those of some templates that stand for a family. */
function indexFamilies(templates: Iterable<string>): TemplateIndex<string> {
  const families = new TemplateIndex<string>();
  for (const template of templates) {
    let masked = 0;
    for (let at = template.indexOf(ANY_WORD); at >= 0; at = template.indexOf(ANY_WORD, at + 1))
      masked |= 1 << shapeOf(template.slice(0, at)).length;
    if (masked !== 0) families.set(shapeOf(template), masked, template);
  }
  return families;
}

/** Builds the test for the records that have one of some templates. It needs no log, so a filter holds in all. */
export function templateTest(templates: readonly string[]): (record: TemplatedMessage) => boolean {
  if (templates.length === 0) return () => false;
  const texts = new Set(templates);
  const families = indexFamilies(texts);
  const isListed = (template: string, { message }: TemplatedMessage): boolean =>
    texts.has(template) ||
    (families.size > 0 && !!families.familyOf(shapeOf(template)) && !isDistinctAction(message));
  // A stored template has the thread and the logger if its release did not know their layout.
  const hasLoggers = templates.some((template) => /[\])] /.test(template));
  return (record) =>
    isListed(messageTemplate(record), record) ||
    (hasLoggers && isListed(messageTemplate(record, true), record)) ||
    texts.has(coarseTemplate(messageLine(record))) ||
    ansibleTemplates(record.message.slice(0, MAX_COMMAND_LENGTH)).some((text) => texts.has(text));
}

/** Counts records by template, and finds the templates that differ only in a word with many values. */
export class TemplateCounts {
  readonly #counts = new Map<string, number>();
  readonly #joinable: string[] = [];

  /** Counts a record under its own template, or that of its family if known. Returns that template. */
  add(record: TemplatedMessage, count = 1, template = messageTemplate(record)): string {
    const known = this.#counts.get(template);
    if (known === undefined && record.kind === undefined && !isDistinctAction(record.message))
      this.#joinable.push(template);
    this.#counts.set(template, (known ?? 0) + count);
    return template;
  }

  /** Maps each template that is in a family to the template of that family. */
  families(): Map<string, string> {
    const variants = this.#joinable.map((template) => {
      const { hashes, length, names } = shapeOf(template);
      const text = template.replaceAll('…', '0');
      const count = this.#counts.get(template) ?? 0;
      return { template, text, count, hashes: hashes.slice(0, length), length, names, masked: 0 };
    });
    const index = indexFamilies(this.#joinable);
    for (const { masked, members } of findFamilies(variants, false).families)
      if (members[0])
        index.set(members[0], masked, withAnyWords(members[0].text, masked).replaceAll('0', '…'));
    return new Map(
      variants.flatMap((variant) => {
        const family = index.familyOf(variant);
        return family === undefined ? [] : [[variant.template, family] as const];
      }),
    );
  }

  /** Returns the number of records for each family, and for each other template. */
  totals(): Map<string, number> {
    const families = this.families();
    const totals = new Map<string, number>();
    for (const [template, count] of this.#counts) {
      const key = families.get(template) ?? template;
      totals.set(key, (totals.get(key) ?? 0) + count);
    }
    return totals;
  }
}
