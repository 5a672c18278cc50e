import { t } from '#translate';
import type { PageTarget } from '../protocol/page.ts';
import { stepText } from '../protocol/steps.ts';
import {
  type OutputBlock,
  type Cell,
  type Entry,
  foldOf,
  type LabelledField,
  type LinkedStep,
  type LinkedText,
  type Page,
  withSentenceAsTitle,
  splitAtException,
  locationAndCount,
  type Quote,
  renderSentence,
} from './blocks.ts';
import { escapeHtml } from './escapeHtml.ts';
import type { Table } from './tables.ts';

/** Writes a page as one self-contained HTML file without scripts. */
export function asHtml(page: Page): string {
  return `<!doctype html>
<html lang="${t('en')}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<title>${escapeHtml(page.title)}</title>
<style>${COLOUR_STYLE}${LAYOUT_STYLE}</style>
</head>
<body>
${htmlBody(page)}
</body>
</html>
`;
}

/** The link targets of a page in an editor. A report has no links. */
export interface Links {
  /** Returns the link for a `file:line`, or undefined if that is not in a log. */
  toLocation(location: string): string | undefined;
  toCopy(command: string): string;
  toPage(target: PageTarget): string;
}

/** Writes the title and the blocks of a page. */
export const htmlBody = (page: Page, links?: Links): string =>
  [`<h1>${sentence(page.title)}</h1>`, ...page.blocks.map((block) => renderBlock(block, links))].join('\n');

const code = (text: string): string => `<code>${escapeHtml(text)}</code>`;

const sentence = (text: string): string => renderSentence(text, escapeHtml, code);

/** Writes a sentence in which each `file:line` of a log is a link. */
function linkedSentence(text: string, links: Links | undefined): string {
  const linked = (part: string): string => {
    const link = links?.toLocation(part);
    return link ? `<a href="${escapeHtml(link)}">${escapeHtml(part)}</a>` : escapeHtml(part);
  };
  return renderSentence(
    text,
    (plain) =>
      plain
        .split(/((?<![^\s(])[^\s(]+:\d+)/)
        .map(linked)
        .join(''),
    code,
  );
}

function renderText({ text: whole, phrases }: LinkedText): string {
  const parts = phrases?.map(({ text, link, tooltip, isDoubt }) => {
    const attributes = `${tooltip ? ` title="${escapeHtml(tooltip)}"` : ''}${isDoubt ? ' class="doubt"' : ''}`;
    return link === undefined
      ? `<span${attributes}>${escapeHtml(text)}</span>`
      : `<a href="${escapeHtml(link)}"${attributes}>${escapeHtml(text)}</a>`;
  });
  return parts?.join(' ') ?? sentence(whole);
}

function renderBlock(block: OutputBlock, links: Links | undefined): string {
  if ('svg' in block) return `<figure>${block.svg}</figure>`;
  if ('heading' in block) return `<h2>${sentence(block.heading)}</h2>`;
  if ('entry' in block) return renderEntry(block.entry, links);
  if ('step' in block) return `<div>${renderStep(block.step, links)}</div>`;
  if ('text' in block) return `<p>${renderText(block)}</p>`;
  if ('code' in block) return `<p>${code(block.code)}</p>`;
  if ('list' in block) return `<ul>${block.list.map((text) => `<li>${sentence(text)}</li>`).join('\n')}</ul>`;
  if ('fields' in block) return renderFields(block.fields, links);
  if ('appendix' in block)
    return `<details><summary>${sentence(block.appendix)}</summary>\n${block.blocks.map((part) => renderBlock(part, links)).join('\n')}</details>`;
  return 'quotes' in block ? renderQuotes(block.quotes, links) : renderTable(block, links);
}

function renderEntry(entry: Entry, links: Links | undefined): string {
  const shown = entry.prefix === '' ? entry : withSentenceAsTitle(entry);
  const { prefix, title, fields, target } = shown;
  const headline =
    target && links
      ? `<a href="${escapeHtml(links.toPage(target))}">${sentence(title)}</a>`
      : sentence(title);
  const heading = prefix && `<h3><span class="number">${escapeHtml(prefix)}</span> ${headline}</h3>`;
  const fold = foldOf(shown).map((block) => renderBlock(block, links));
  return [
    heading,
    shown.headline ? `<p>${sentence(shown.headline)}</p>` : '',
    fields.length > 0 ? renderFields(fields, links) : '',
    ...fold,
  ].join('');
}

function renderFields(fields: readonly LabelledField[], links: Links | undefined): string {
  const noLabel = fields.some(({ label }) => label !== '') ? '<td></td>' : '';
  const rows = fields.map(
    (field) =>
      `<tr>${field.label ? `<th scope="row">${escapeHtml(field.label)}</th>` : noLabel}<td>${renderFieldValue(field, links)}</td></tr>`,
  );
  return `<table class="entry"><tbody>\n${rows.join('\n')}\n</tbody></table>`;
}

function renderFieldValue(field: LabelledField, links: Links | undefined): string {
  if ('quotes' in field) return renderQuotes(field.quotes, links);
  if (field.list) return field.list.map((text) => linkedSentence(text, links)).join('<br>');
  if (field.pages && links) return linkedNumbers(field.text, field.pages, links);
  const steps = field.steps?.map((step) => renderStep(step, links)) ?? [linkedSentence(field.text, links)];
  return steps.length === 1
    ? steps.join('')
    : `<ol>${steps.map((step) => `<li>${step}</li>`).join('\n')}</ol>`;
}

function linkedNumbers(text: string, pages: ReadonlyMap<string, PageTarget>, links: Links): string {
  const unlinked = new Map(pages);
  const linked = (part: string): string => {
    const target = unlinked.get(part);
    unlinked.delete(part);
    return target ? `<a href="${escapeHtml(links.toPage(target))}">${part}</a>` : escapeHtml(part);
  };
  return text
    .split(/(\d\d:\d\d:\d\d|#\d+)/)
    .map(linked)
    .join('');
}

function renderStep(step: LinkedStep, links: Links | undefined): string {
  const { command, link } = step;
  if (links && link !== undefined) return `<a href="${escapeHtml(link)}">${sentence(step.words)}</a>`;
  if (command === undefined) return sentence(stepText(step));
  const copy = links
    ? `<a href="${escapeHtml(links.toCopy(command))}" aria-label="${escapeHtml(t('Copy {0}', command))}">${t('Copy')}</a>`
    : '';
  // A script is easier to check with each command on a line of its own.
  const lines = step.forNextTime ? command.split(/(?<=;) /) : [command];
  return `${sentence(stepText(step))}<pre><code>${lines.map(escapeHtml).join('\n')}</code>${copy}</pre>`;
}

/** These folders say nothing about a log, and make a path in an archive wrap. */
const USUAL_FOLDERS = /(?<=\/)var\/(?:log\/(?:zookeeper\/)?|lib\/tcpmon\/db\/)/;

function renderLocation(quote: Quote, links: Links | undefined): string {
  const text = escapeHtml(locationAndCount(quote));
  const link = links?.toLocation(quote.location);
  return link
    ? `<a class="place" href="${escapeHtml(link)}"><code>${text.replace(USUAL_FOLDERS, '…/')}</code></a>`
    : `<code class="place">${text}</code>`;
}

/** Writes each line's time, explanation and location, with the log's own text below. */
function renderQuotes(quotes: readonly Quote[], links: Links | undefined): string {
  if (quotes[0]?.isCause !== undefined) return renderStory(quotes, links);
  const rows = quotes.map(
    (quote) =>
      `<tr>${renderCell({ time: quote.time ?? '' })}<td>${sentence(quote.note ?? '')} ${renderLocation(quote, links)}${splitAtException(quote.text).filter(Boolean).map(code).join(' ')}</td></tr>`,
  );
  return `<table class="quotes"><tbody>\n${rows.join('\n')}\n</tbody></table>`;
}

/** Writes a row for each event: its role, time, explanation, log text and location. */
function renderStory(quotes: readonly Quote[], links: Links | undefined): string {
  const rows = quotes.map((quote) => {
    const { role, isCause, isUnusual, time = '', note = '', text } = quote;
    const roleCell = role === undefined ? '' : `<th scope="row">${escapeHtml(role)}</th>`;
    const event = [sentence(note), ...splitAtException(text).filter(Boolean).map(code)]
      .filter(Boolean)
      .join(' ');
    const rowClass = classAttribute(isCause && 'cause', isUnusual && 'unusual');
    return `<tr${rowClass}>${roleCell}${renderCell({ time })}<td><p>${event}</p></td><td>${renderLocation(quote, links)}</td></tr>`;
  });
  return `<table class="story"><tbody>\n${rows.join('\n')}\n</tbody></table>`;
}

/** Writes the first class that applies. */
function classAttribute(...names: (string | false | undefined)[]): string {
  const name = names.find(Boolean);
  return name ? ` class="${name}"` : '';
}

function renderTable({ columns, rows, isDense, footer }: Extract<OutputBlock, Table>, links?: Links): string {
  const header = columns.map((column) => `<th scope="col">${escapeHtml(column)}</th>`).join('');
  const body = rows.map((cells) => `<tr>${cells.map((cell) => renderCell(cell, links)).join('')}</tr>`);
  const tableClass = classAttribute(isDense && 'dense', footer !== undefined && 'counts');
  return `<table${tableClass}><thead><tr>${header}</tr></thead><tbody>\n${body.join('\n')}\n</tbody></table>${footer ? `<p>${sentence(footer)}</p>` : ''}`;
}

function renderCell(cell: Cell, links?: Links): string {
  if (typeof cell === 'string') return `<td>${sentence(cell)}</td>`;
  if ('command' in cell) {
    const text = sentence(cell.text);
    const link = links && cell.command;
    return `<td>${link ? `<a href="${escapeHtml(link)}">${text}</a>` : text}</td>`;
  }
  if ('text' in cell) return `<td class="phrases">${renderText(cell)}</td>`;
  if ('time' in cell) return `<td class="time">${escapeHtml(cell.time)}</td>`;
  const { link, tooltip } = cell;
  const text = splitAtException(cell.code).map(code).join(' ');
  return `<td${tooltip ? ` title="${escapeHtml(tooltip)}"` : ''}>${link ? `<a href="${escapeHtml(link)}">${text}</a>` : text}</td>`;
}

const COLOUR_STYLE = `
:root { color-scheme: light dark; --text: #1f2328; --soft: #59636e; --line: #d1d9e0; --page: #fff;
  --leader: #0b63b0; --follower: #a8cdee; --away: #8c959f; --still: #c9190b; --mark: #9a5b00; }
@media (prefers-color-scheme: dark) { :root { --text: #e6edf3; --soft: #9da7b1; --line: #3d444d; --page: #15191f;
  --leader: #5aa9f0; --follower: #2c4f70; --away: #7d8590; --still: #ff8577; --mark: #e3a73f; } }
@media print { :root { color-scheme: light; --text: #000; --soft: #444; --line: #bbb; --page: #fff;
  --leader: #0b63b0; --follower: #a8cdee; --away: #777; --still: #c9190b; --mark: #9a5b00; } }
`;

/** The layout of a page. It takes its colours from variables. */
export const LAYOUT_STYLE = `
body { max-width: 62rem; margin: 2rem auto; padding: 0 1rem; background: var(--page); color: var(--text);
  font: .94rem/1.5 system-ui, sans-serif; print-color-adjust: exact; -webkit-print-color-adjust: exact; }
h1 { font-size: 1.5rem; line-height: 1.3; } h2 { font-size: 1.1rem; margin: 2rem 0 .4rem; break-after: avoid; }
:is(h1, h3) code { font: inherit; }
figure { margin: 1.5rem 0; } svg { width: 100%; height: auto; }
table { width: 100%; border-collapse: collapse; font-size: .87rem; }
th, td { padding: .3rem .8rem .3rem 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top; }
th { color: var(--soft); font-weight: 500; } td { font-variant-numeric: tabular-nums; }
.time { white-space: nowrap; } tr { break-inside: avoid; } code { font: .8rem/1.45 ui-monospace, monospace; overflow-wrap: anywhere; }
h3 { font-size: 1rem; margin: 1.5rem 0 .2rem; break-after: avoid; } h3 + p { margin: 0; break-after: avoid; }
.entry { font-size: 1em; } .entry > * > tr { break-inside: auto; } .entry > * > * > * { border: 0; }
.entry > * > * > th { width: 6em; white-space: nowrap; }
ol { margin: 0; padding-left: 1.3em; } pre { margin: .15rem 0 .3rem; padding: .15rem .5rem; border-left: 2px solid var(--line); white-space: pre-wrap; }
.number { margin-right: .4em; color: var(--soft); font-weight: 400; white-space: pre; } :is(.entry, details) + details { margin-top: .5rem; }
.quotes .time { width: 1%; } .quotes .place { float: right; margin-left: 1em; color: var(--soft); }
.place ~ code { display: block; clear: both; }
.story th, .story .time { width: 1%; white-space: nowrap; } .story code { color: var(--soft); } .story p { margin: 0; } .story p > code { margin-left: .4em; }
.unusual p { color: var(--soft); } .unusual p code { color: var(--text); } .story .place { display: inline-block; width: max-content; max-width: min(15rem, 24vw); }
.story td:last-child { width: 1%; padding-right: 0; text-align: right; } .story .cause th { color: var(--still); } .cause th, .cause p { font-weight: 600; }
.counts { margin-top: 1.2rem; } .counts th:first-child { color: var(--text); font-weight: 600; }
.dense thead { position: absolute; clip-path: inset(50%); } .dense td { padding-block: .1rem; border: 0; }
.dense td:not(:last-child) { width: 1%; white-space: nowrap; } .dense td:nth-child(-n+2) { color: var(--soft); }
.dense td:nth-child(2) { max-width: 18em; overflow: hidden; text-overflow: ellipsis; }
.dense td:last-child:not([title], .phrases) { color: var(--still); font-weight: 600; }
h1 + p { color: var(--soft); margin-top: -.5rem; } details { margin-top: 2rem; } summary { cursor: pointer; font-weight: 600; }
@page { margin: 14mm; } @media print { html { font-size: 12.5px; } body { margin: 0; padding: 0; } }
`;
