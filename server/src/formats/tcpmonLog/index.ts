import type { Dialect, LogFormat } from '../../log/format.ts';
import { canonicalZone } from '../../log/zone.ts';
import { coloursOf } from './colours.ts';
import { headerFinder } from './headerFinder.ts';
import { recogniseTcpmonLog } from './recognise.ts';
import { recordsOf } from './records.ts';
import { tokensOf } from './tokens.ts';

/** tcpmon's own log: rotation, exports, and failed collections, which explain gaps in its data. */
export const tcpmonLog: LogFormat = {
  id: 'tcpmon-log',
  languageId: 'tcpmon-log',
  title: 'tcpmon log',
  recognise(head) {
    const { confidence, reason, layout } = recogniseTcpmonLog(head);
    if (!layout) return { format: tcpmonLog, confidence, reason };
    const { name, resolution, offset } = layout;
    const dialect: Dialect = {
      name,
      timeBase: 'utc',
      hasOffsets: true,
      resolution,
      ...(offset === undefined || canonicalZone(offset) === undefined ? {} : { writtenOffset: offset }),
      headerFinder: () => headerFinder,
      read: recordsOf,
      tokens: tokensOf,
      colours: coloursOf,
    };
    return { format: tcpmonLog, confidence, reason, dialect };
  },
};
