import { t } from '#translate';
import type { Dialect, LogFormat } from '../../log/format.ts';
import { type Measure, RETRANSMISSIONS } from '../../log/measure.ts';
import { coloursOf } from './colours.ts';
import { compactPackets } from './compact.ts';
import { headerFinder, stampOf } from './headerFinder.ts';
import { recordsOf, segmentOn } from './records.ts';
import { idsOf, tokensOf } from './tokens.ts';

const dialect: Dialect = {
  name: 'one line per packet',
  timeBase: 'utc',
  resolution: 1,
  headerFinder: () => headerFinder,
  read: recordsOf,
  tokens: tokensOf,
  ids: idsOf,
  colours: coloursOf,
  compact: compactPackets,
  connections: { segment: segmentOn },
  measure: (name) => (name === RETRANSMISSIONS ? retransmissions : undefined),
};

const retransmissions: Measure = {
  unit: 'packets',
  kind: 'events',
  texts: ['retransmission'],
  read: ({ fields }) => (fields['retransmission'] === true ? { subject: 'capture', value: 1 } : undefined),
};

/** A tcpdump or Wireshark capture, as decoded to text by `packets/`. */
export const packets: LogFormat = {
  id: 'capture',
  languageId: 'packet-capture',
  title: 'packet capture',
  isBinary: true,
  recognise({ lines }) {
    const packetLines = lines.filter((line) => line.trim() !== '' && !line.startsWith(' '));
    const isCapture =
      packetLines.length > 0 && packetLines.slice(0, 5).every((line) => !Number.isNaN(stampOf(line)));
    return isCapture
      ? { format: packets, confidence: 1, reason: t('the lines are decoded TCP segments'), dialect }
      : { format: packets, confidence: 0, reason: t('no decoded packets found') };
  },
};
