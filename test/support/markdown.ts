import assert from 'node:assert/strict';
import MarkdownIt from 'markdown-it';

/** As permissive as any editor: HTML is passed through, and anything that looks like a link becomes one. */
const renderer = new MarkdownIt({ html: true, linkify: true });
renderer.linkify.set({ fuzzyLink: false, fuzzyEmail: true });

export const htmlOf = (markdown: string): string => renderer.render(markdown);

/**
 * Renders Markdown to its visible text: one line per paragraph or heading, with table cells joined by ` | `.
 */
export function visibleLines(markdown: string): string[] {
  return htmlOf(markdown)
    .replace(/(?:&nbsp;|\u00a0)?<\/t[dh]>\s*<t[dh][^>]*>/g, ' | ')
    .replace(/<hr\s*\/?>/g, '')
    .split(/\n|<\/(?:p|h\d|tr)>/)
    .map((line) => decodeEntities(line.replace(/<[^>]*>/g, '')).trim())
    .filter((line) => /[^|\s]/.test(line));
}

const decodeEntities = (html: string): string =>
  html
    .replace(/&lt;/g, '<')
    .replace(/&gt;/g, '>')
    .replace(/&quot;/g, '"')
    .replace(/&nbsp;|\u00a0/g, ' ')
    .replace(/&amp;/g, '&');

/** The elements that our own Markdown uses. */
const ALLOWED_ELEMENTS = new Set(
  'p strong em code hr table thead tbody tr td th h1 h2 h3 h4 ul ol li pre br'.split(' '),
);

/**
 * Fails if the Markdown renders to a link that is not `allowed`, an image, or any element that we do not use.
 */
export function assertHarmless(markdown: string, allowed: readonly string[] = []): void {
  const html = htmlOf(markdown);
  for (const [element, name] of html.matchAll(/<\/?([a-zA-Z][\w:-]*)[^>]*>/g)) {
    if (name === 'a') {
      const target = /^<a href="([^"]*)"/.exec(element)?.[1];
      assert.ok(target === undefined || allowed.includes(decodeEntities(target)), `${element} in ${html}`);
      continue;
    }
    assert.ok(ALLOWED_ELEMENTS.has(name!.toLowerCase()), `${element} in ${html}`);
    assert.ok(!/\s(?:on\w+|src|href|style=(?!"text-align))/i.test(element), `${element} in ${html}`);
  }
  assert.doesNotMatch(
    markdown,
    /[\u202a-\u202e\u2066-\u2069\u200e\u200f]/,
    'no mark changes the text direction',
  );
  const prose = markdown.replace(/(`+)[^`](?:.*?[^`])?\1(?!`)/gs, '');
  assert.doesNotMatch(prose, /(?<!\\)\$\(/, 'no icon');
  assert.doesNotMatch(prose, /\bwww\./i, 'nothing that an editor links by itself');
}
