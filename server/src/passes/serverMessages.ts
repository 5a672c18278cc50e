import type { Dialect } from '../log/format.ts';
import type { MessageTrace, SocketEnd } from '../log/message.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { Pass } from './pass.ts';
import { searchRecords } from './searchRecords.ts';

/** Messages between servers, as one log shows them. */
export interface ServerMessages {
  readonly traces: readonly MessageTrace[];
  /** Connections to other servers that ended, in file order. */
  readonly ends: readonly SocketEnd[];
  /** Whether some were dropped because there are too many. */
  readonly isTruncated: boolean;
}

/**
 * How many lines about sessions are parsed per log. There may be millions, and each takes a few microseconds.
 */
const MAX_FREQUENT = 50_000;

/** The pass that finds messages between servers, by searching for a few fixed texts. */
export const serverMessages: Pass<ServerMessages> = { urgency: 'background', read: readMessages };

async function readMessages(
  source: ByteSource,
  dialect: Dialect,
  control: TaskControl = {},
): Promise<ServerMessages> {
  const { messages, catalogue } = dialect;
  if (!messages || !catalogue) return { traces: [], ends: [], isTruncated: false };
  const rare = catalogue.textsOf(messages.kinds);
  const texts = [...rare, ...catalogue.textsOf(messages.sessionKinds)].map(({ text }) => text);
  const collector = messages.createCollector();
  let frequentLeft = MAX_FREQUENT;
  await searchRecords(
    source,
    dialect,
    { texts, continuationLines: 2 },
    (found) => {
      const isFrequent = found.texts.every((index) => index >= rare.length);
      const record = isFrequent && frequentLeft-- <= 0 ? undefined : found.record();
      if (record) collector.add(record);
    },
    control,
  );
  return { traces: collector.traces, ends: collector.ends, isTruncated: frequentLeft < 0 };
}
