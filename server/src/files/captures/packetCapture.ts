import { t } from '#translate';
import { detectDecoded } from '../../formats/detect.ts';
import { type Span, stamp } from '../../log/instant.ts';
import { blocksWithEndpoint } from '../../decoders/packets/blocksWithEndpoint.ts';
import { blocksWithId } from '../../decoders/packets/blocksWithId.ts';
import { hasTcp } from '../../decoders/packets/eachSegment.ts';
import { headersOnly } from '../../decoders/packets/headersOnly.ts';
import { layoutOf } from '../../decoders/packets/layout.ts';
import {
  indexPackets,
  packetForKey,
  packetKey,
  timeIndexOfPackets,
} from '../../decoders/packets/packetIndex.ts';
import { PacketPrinter } from '../../decoders/packets/packetPrinter.ts';
import { type ProbedPart, probePackets } from '../../decoders/packets/packetProbe.ts';
import { PacketText } from '../../decoders/packets/packetText.ts';
import { type FirstSection, firstSection } from '../../decoders/packets/sections.ts';
import { type PacketQuery, wirePackets } from '../../decoders/packets/wirePackets.ts';
import { type WireSilence, wireSilences } from '../../decoders/packets/wireSilences.ts';
import { type ByteSource, subSource } from '../../reading/source/byteSource.ts';
import type {
  BinaryFile,
  BinaryKind,
  DecodedFile,
  NothingToRead,
  TextPart,
  WithSource,
} from '../binary/binaryKind.ts';
import { rememberIn } from '../binary/remember.ts';
import { runOnce } from '../runOnce.ts';
import { blocksIn, keptLines, keptPackets } from './keptPackets.ts';

/** A capture from tcpdump, dumpcap or Wireshark, decoded to one line per packet. */
export const packetCapture: BinaryKind = {
  mayBe: (_path, head) => firstSection(head) !== undefined,
  async open(file) {
    const first = firstSection(file.head);
    return first && !('refusal' in first) ? decodedFile(file, first) : first;
  },
};

/** How many bytes are read to find the first packets. */
const START_BYTES = 32 << 10;
/** A larger capture is not searched for a TCP packet while it is opened. */
const MAX_SEARCHED_BYTES = 64 << 20;
/** A smaller capture is quicker to index again than to look up in the cache. */
const MIN_CACHED_BYTES = 4 << 20;
/** The traffic of a connection is measured this far beyond the lines that are read. */
const HEADERS_MARGIN_MS = 30_000;

async function decodedFile(
  { source: file, read, cache, costly }: BinaryFile,
  first: FirstSection,
): Promise<DecodedFile | NothingToRead> {
  const recognition = detectDecoded(SAMPLE_LINE);
  if (!recognition) return { refusal: t('the decoded text is not in a supported format') };
  const remember = rememberIn(costly !== undefined || file.size >= MIN_CACHED_BYTES ? cache : undefined);
  const reason = t('packet capture in {0} format', first.description);
  const indexed = runOnce(async (control) => {
    // The notes of an index are translated, so a translated text is part of its name.
    const { index, layout } = await remember(`index of a ${reason}`, () =>
      read(async (source) => {
        const whole = await indexPackets(source, first, control);
        return { index: whole, layout: await layoutOf(source, whole) };
      }),
    );
    const printer = new PacketPrinter(index, layout, costly && keptLines(remember));
    return { index, printer, timeIndex: timeIndexOfPackets(index, layout.lineBytes) };
  });
  const silences = new Map<string, readonly WireSilence[]>();
  const { firstAt, lacksTcp } = await remember('start', () => readStart(file, first, read));
  if (lacksTcp)
    return {
      refusal: t(
        'no TCP packets found in the capture. Of tunnels, only VXLAN, Geneve and IP in IP are decoded',
      ),
    };
  const packets = async (query: PacketQuery): Promise<void> => {
    const { index } = await indexed();
    return read((source) =>
      costly ? keptPackets(source, index, query, remember) : wirePackets(source, index, query),
    );
  };
  const readAhead = async ({ from, to }: Span): Promise<void> => {
    const { index, printer } = await indexed();
    for (const block of blocksIn(index, { from, to })) await read((source) => printer.print(source, block));
    const span = { from: from - HEADERS_MARGIN_MS, to: to + HEADERS_MARGIN_MS };
    await packets({ span, isWanted: () => false, visit: () => undefined });
  };
  return {
    ...(firstAt !== undefined && { firstStamp: stamp(firstAt) }),
    ...(costly?.isExtracted() && { readAhead }),
    recognition: { ...recognition, reason },
    // Its results may have translated texts too.
    remember: (name, ...rest) => remember(`${name} in a ${reason}`, ...rest),
    read: async (use) => {
      const { printer } = await indexed();
      return read((source) => use(new PacketText(source, printer)));
    },
    timeIndex: async (control) => (await indexed(control)).timeIndex,
    timeIndexIfBuilt: () => indexed.done()?.timeIndex,
    partAround: async (span, control) => {
      const part = await read((source) => probePackets(source, first, span, control));
      return part && textPart(part, read);
    },
    byteAt: async (position, control) => {
      const { index, printer } = await indexed(control);
      return packetForKey(index, position) * printer.lineBytes;
    },
    blocksWith: async (wanted, control) => {
      const { index } = await indexed(control);
      return read((source) =>
        typeof wanted === 'bigint'
          ? blocksWithId(source, index, wanted, control)
          : blocksWithEndpoint(source, index, wanted, control),
      );
    },
    silences: async (ports, control) => {
      const { index } = await indexed(control);
      const found =
        silences.get(ports.join()) ?? (await read((source) => wireSilences(source, index, ports, control)));
      silences.set(ports.join(), found);
      return found;
    },
    packets,
    headersOnly: async (query) => {
      const { index } = await indexed(query);
      return read((source) => headersOnly(source, index, query));
    },
    notes: async (control) => (await indexed(control)).index.notes,
  };
}

/** Reads the time of the first packet, and whether the capture is known to have no TCP. */
async function readStart(
  file: ByteSource,
  first: FirstSection,
  read: WithSource,
): Promise<{ readonly firstAt: number | undefined; readonly lacksTcp: boolean }> {
  const start = await indexPackets(subSource(file, 0, START_BYTES), first);
  const isInDoubt = start.count > 0 && file.size <= MAX_SEARCHED_BYTES && !(await hasTcp(file, start));
  const lacksTcp =
    isInDoubt && !(await read(async (source) => hasTcp(source, await indexPackets(source, first))));
  return { firstAt: start.min[0], lacksTcp };
}

function textPart({ index, layout }: ProbedPart, read: WithSource): TextPart {
  const { lineBytes } = layout;
  const printer = new PacketPrinter(index, layout);
  const timeIndex = timeIndexOfPackets(index, lineBytes);
  return {
    timeIndex: { ...timeIndex, lines: timeIndex.lines.map(() => NaN) },
    read: (use) => read((source) => use(new PacketText(source, printer))),
    notes: index.notes,
    positionOf: (byte) => packetKey(index, byte / lineBytes),
  };
}

/** A sample line of the decoded text, from which its dialect is detected. */
const SAMPLE_LINE =
  '2026-12-18T00:50:09.109123Z 10.0.0.5:2888 > 10.0.0.3:43002 [P.] length 20 win 501 PING zxid 0x1\n';
