import type { Colour } from '../../log/colour.ts';
import { paint, colouredPart, rule } from '../colourRules.ts';

const ENDPOINT = String.raw`(?:\d[\d.]{6,14}|\[[\da-f:.]{2,45}\]):\d{1,5}`;

const RULES = [
  rule(
    new RegExp(
      String.raw`^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z) (${ENDPOINT}) {1,20}(>) (${ENDPOINT}) {1,20}\[(?:([SFRP.]{0,4}R[SFRP.]{0,4})|([SFRP.]{1,5}|none))\] {1,6}(length) (\d{1,7}) {1,6}(win) (?:(0)|(\d{1,5}))(?= |$)`,
      'dg',
    ),
    ...(['timestamp', 'address', 'operator', 'address', 'error', 'keyword'] as const),
    ...(['key', 'number', 'key', 'error', 'number'] as const),
  ),
  rule(/^ \d{4}-\d\d-\d\dT[\d:.]{8,24}Z no TCP segment, \d{1,10} bytes(?= |$)/dg, 'quiet'),
  rule(/(?<= )retransmission(?= |$)/dg, 'warning'),
  rule(/(?<= )(?:zxid|session|server|for|round)(?= )/dg, 'key'),
  rule(/(?<= )0x[\da-f]{1,16}(?= |$)/dg, 'number'),
  rule(/(?<= )[A-Z]{3,20}(?= |$)/dg, 'function'),
  rule(/(?<= )\d{1,10}(?= |$)/dg, 'number'),
];

/** Colours lines as syntaxes/packet-capture.tmLanguage.json does. */
export const coloursOf = (lines: readonly string[]): Colour[][] =>
  lines.map((line) => paint(colouredPart(line), RULES));
