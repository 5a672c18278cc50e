import type { Colour } from '../../log/colour.ts';
import { paint, colouredPart, rule } from '../colourRules.ts';

const RULES = [
  rule(
    /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z) (session) (0x[0-9a-f]{1,16}) (cxid) (0x[0-9a-f]{1,8}) (zxid) (0x[0-9a-f]{1,16}) (?:(createSession|closeSession)|(\w{1,40}))(?: (\/.*)(?=, \d{1,9} bytes)|(?=[ ,]))/dg,
    ...(['timestamp', 'key', 'session', 'key', 'number', 'key', 'zxid'] as const),
    ...(['keyword', 'function', 'string'] as const),
  ),
  rule(/(?<=, )(\d{1,9}) (bytes)(?=$|, timeout |, wrong checksum$)/dg, 'number', 'unit'),
  rule(/(?<=, )(timeout) (-?\d{1,10}) (ms)(?=$|, )/dg, 'key', 'number', 'unit'),
  rule(/(?<=, )wrong checksum$/dg, 'warning'),
  rule(/^(snapshot)(?: of (zxid) (0x[0-9a-f]{1,16}))?(?=, \d)/dg, 'keyword', 'key', 'zxid'),
  rule(
    /^(session) (0x[0-9a-f]{1,16}) (timeout) (-?\d{1,10}) (ms)$/dg,
    ...(['key', 'session', 'key', 'number', 'unit'] as const),
  ),
];

/** Colours a line as syntaxes/transaction-log.tmLanguage.json does. */
export const coloursOn = (line: string): Colour[] => paint(colouredPart(line), RULES);
