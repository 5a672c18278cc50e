import type { OutputBlock } from '../../output/blocks.ts';
import { outputStyleFor, withoutZoneInTimes } from '../../output/incidentBlocks.ts';
import { disruptionBlocks } from '../../output/verdictEntry.ts';
import type { SessionAnswer } from '../../protocol/session.ts';
import { isFault } from './sessionText.ts';

/** Lays out the disruptions of a session. That loads the rules, which decoding an id does not need. */
export function faultBlocks(
  { disruptions = [], earlierDisruptions }: SessionAnswer,
  zone: string,
  nameOf: (uri: string) => string,
): OutputBlock[] {
  const style = withoutZoneInTimes(outputStyleFor(zone, nameOf));
  return disruptionBlocks(disruptions.filter(isFault), style, earlierDisruptions?.count);
}
