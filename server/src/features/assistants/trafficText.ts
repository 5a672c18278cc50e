import { t } from '#translate';
import { serverName } from '../../facts/names.ts';
import { takeWithin } from '../../log/runningTotals.ts';
import type { OutputStyle } from '../../output/incidentBlocks.ts';
import type { Traffic, TrafficFigure, WithTraffic } from '../../protocol/traffic.ts';
import { visibleText } from '../../protocol/visibleText.ts';

/** Both directions of one connection fit. */
const MAX_LENGTH = 2_400;

/** Lists all figures of an incident's traffic for an assistant, as many directions as fit. */
export function trafficFigureRows({ traffic = [] }: WithTraffic = {}, { nameOf }: OutputStyle): string[] {
  if (traffic.length === 0) return [];
  const all = traffic.map((direction) => directionText(direction, nameOf));
  const rows = takeWithin(all, MAX_LENGTH, ({ length }) => length + 1);
  return [
    t('Traffic during the timeout (before → at its end, with the line in each file)'),
    ...rows,
    ...(rows.length < all.length ? [t('… {0} more', all.length - rows.length)] : []),
  ];
}

function directionText({ from, to, words, figures }: Traffic, nameOf: OutputStyle['nameOf']): string {
  const rows = [...Map.groupBy(figures, ({ of, uri }) => `${of} ${uri}`).values()].map((own) => {
    const [{ of, uri }] = own as [TrafficFigure];
    const { node, myid } = of === 'sender' ? from : to;
    return `    ${serverName({ node, myid })} · ${nameOf(uri)} · ${own.map(figureText).join(', ')}`;
  });
  return [`  ${words}`, ...rows].map((row) => visibleText(row)).join('\n');
}

const figureText = ({ name, subject, first, value, line }: TrafficFigure): string =>
  [
    name,
    subject && `[${subject.replace(/[^\w.@:-]/g, '?').slice(0, 20)}]`,
    first !== undefined && `${first} →`,
    `${value} (:${line + 1})`,
  ]
    .filter(Boolean)
    .join(' ');
