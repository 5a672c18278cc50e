// Names each server with its host where an answer first mentions it: "Server 4 (store-b2)".
import { t } from '#translate';
import type { Step } from '../protocol/incidents.ts';
import type { ServerHost } from '../workspace/nodes/serverHosts.ts';
import {
  type Cell,
  cellText,
  type LabelledField,
  type OutputBlock,
  type Page,
  type Quote,
} from './blocks.ts';

/** Returns a text with the hosts of the servers that no earlier text has named. */
type Namer = (text: string, place?: 'headline') => string;

/** Names the hosts in the title and then in the blocks. A tab keeps the shorter title. */
export function pageWithHosts(page: Page, hosts: readonly ServerHost[]): Page {
  if (hosts.length === 0) return page;
  let name = namerFor(hosts);
  const title = name(page.title, 'headline');
  // A remark above the first headline, as on clocks, must not take the hosts from it.
  const firstEntry = title === page.title ? page.blocks.find((block) => 'entry' in block) : undefined;
  const blocks = page.blocks.map((block) => {
    if (block === firstEntry) name = namerFor(hosts);
    return inBlock(block, name, hosts);
  });
  return { label: page.title, ...page, title, blocks };
}

export const withHosts = (
  blocks: readonly OutputBlock[],
  hosts: readonly ServerHost[],
): readonly OutputBlock[] => pageWithHosts({ title: '', blocks }, hosts).blocks;

const patternOf = (text: string, ...values: string[]): string =>
  text
    .split('\0')
    .map((part, index) => `${values[index - 1] ?? ''}${RegExp.escape(part)}`)
    .join('');

/** Chinese has a space after a number, and none after its own brackets. */
const withoutSpaceAfterBracket = (text: string): string => text.replaceAll('） ', '）');

function namerFor(hosts: readonly ServerHost[]): Namer {
  const unnamed = new Map(hosts.map(({ myid, host }) => [String(myid), host]));
  const number = String.raw`\d+(?: ?[(（](?:leader|follower|observer)[)）])?`;
  // Hosts would bury a list, except for a pair in a headline. Its servers are named where they next appear alone.
  const pair = patternOf(t('servers {0}', t('{0} and {1}', '\0', '\0')), number, number);
  const single = patternOf(t('server {0}', '\0'), number);
  const mentionOf = (pattern: string): RegExp =>
    new RegExp(String.raw`“[^”]*”?|(?<![\w(（])(?:${pattern})(?![\w']|[.:]\d) ?`, 'gi');
  const inHeadline = mentionOf(`${pair}|${single}`);
  const elsewhere = mentionOf(single);
  const numbers = new RegExp(number, 'g');
  const withHost = (written: string, textAfter: string): string => {
    const [, myid = '', role] = /^(\d+)\W{0,2}(\w+)?/.exec(written) ?? [];
    const host = unnamed.get(myid);
    unnamed.delete(myid);
    if (host === undefined || textAfter.replace(/^[ ·]+/, '').startsWith(host)) return written;
    return t('{0} ({1})', myid, role ? t('{0}, {1}', host, role) : host);
  };
  return (text, place) =>
    text.replace(place ? inHeadline : elsewhere, (found, at: number) =>
      found.startsWith('“')
        ? found
        : withoutSpaceAfterBracket(
            found.replace(numbers, (written) => withHost(written, text.slice(at + found.length))),
          ),
    );
}

/** Changes only our own text, in the order in which it is read. What is folded or linked stays as it is. */
function inBlock(block: OutputBlock, name: Namer, hosts: readonly ServerHost[]): OutputBlock {
  if ('entry' in block) {
    const { title, headline, fields } = block.entry;
    const first = headline ? { headline: name(headline, 'headline') } : { title: name(title, 'headline') };
    return { entry: { ...block.entry, ...first, fields: fields.map((field) => inField(field, name)) } };
  }
  if ('fields' in block) return { fields: block.fields.map((field) => inField(field, name)) };
  if ('rows' in block) return { ...block, rows: block.rows.map((row) => inRow(row, name, hosts)) };
  if ('list' in block) return { list: block.list.map((item) => name(item)) };
  if ('quotes' in block) return { quotes: inQuotes(block.quotes, name) };
  if ('step' in block) return { step: inStep(block.step, name) };
  return 'text' in block && !block.phrases ? { text: name(block.text) } : block;
}

function inField(field: LabelledField, name: Namer): LabelledField {
  if ('quotes' in field) return { ...field, quotes: inQuotes(field.quotes, name) };
  if (field.list) return { ...field, list: field.list.map((item) => name(item)) };
  if (field.steps) return { ...field, steps: field.steps.map((step) => inStep(step, name)) };
  // The name of a host could have a number that is to be linked.
  return field.pages ? field : { ...field, text: name(field.text) };
}

/** A table may have a column of hosts. */
function inRow(row: readonly Cell[], name: Namer, hosts: readonly ServerHost[]): readonly Cell[] {
  const hasHost = row.some((cell) => hosts.some(({ host }) => cellText(cell).split(' · ')[0] === host));
  return hasHost ? row : row.map((cell) => (typeof cell === 'string' ? name(cell) : cell));
}

const inQuotes = (quotes: readonly Quote[], name: Namer): Quote[] =>
  quotes.map((quote) => (quote.note ? { ...quote, note: name(quote.note) } : quote));

const inStep = (step: Step, name: Namer): Step => ({ ...step, words: name(step.words) });
