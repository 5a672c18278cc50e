import { visibleText } from '#protocol';
import type { Details, QuotedLine } from './details.ts';
import { createElement, elementById } from './elements.ts';
import type { TimeFormatter } from './times.ts';

const GAP = 14;

const textElement = (tag: string, className: string, text: string): HTMLElement =>
  createElement(tag, className, visibleText(text));

/** `zk-5/zookeeper.log:286` */
function locationText({ uri, line }: QuotedLine): string {
  const path = (uri.split(/[?#]/)[0] ?? '').split('/').slice(-2).join('/');
  try {
    return `${decodeURIComponent(path)}:${line + 1}`;
  } catch {
    return `${path}:${line + 1}`;
  }
}

export function hideTooltip(): void {
  elementById('tip').hidden = true;
}

/** Shows details next to a point in the window, on the side that has room. */
export function showTooltip(
  { title, since, sentences = [], values = [], quotes = [] }: Details,
  at: number,
  timeFormatter: TimeFormatter,
  point: { readonly x: number; readonly y: number },
): void {
  const tip = elementById('tip');
  tip.replaceChildren(
    createElement(
      'header',
      '',
      textElement('b', '', title),
      textElement('span', 'soft', timeFormatter.time(since ?? at)),
    ),
    ...sentences.map((sentence) => textElement('p', '', sentence)),
    createElement(
      'dl',
      '',
      ...values.flatMap(([label, value]) => [textElement('dt', 'soft', label), textElement('dd', '', value)]),
    ),
    ...quotes.map((quote) => {
      const heading = [timeFormatter.time(quote.instant), quote.level, locationText(quote)]
        .filter(Boolean)
        .join(' · ');
      return createElement(
        'blockquote',
        '',
        textElement('div', 'soft', heading),
        textElement('code', '', quote.text),
      );
    }),
  );
  tip.hidden = false;
  const { clientWidth, clientHeight } = document.documentElement;
  const coordinate = (start: number, size: number, room: number): string =>
    `${Math.max(4, start + GAP + size <= room ? start + GAP : start - GAP - size)}px`;
  tip.style.left = coordinate(point.x, tip.offsetWidth, clientWidth);
  tip.style.top = coordinate(point.y, tip.offsetHeight, clientHeight);
}
