import { t } from '#translate';
import { instant } from '../../log/instant.ts';
import { formatOffset, isOffset, offsetMinutes } from '../../log/zone.ts';
import type { NodeClock } from '../../protocol/clocks.ts';
import type { Ensemble, Member } from '../nodes/ensemble.ts';
import type { NodeSkews } from './skew/measureSkews.ts';
import { messageText } from './skew/skewTexts.ts';

/** The smallest difference between time zones, in minutes. */
const QUARTER_HOUR_MINUTES = 15;
/** The largest clock error that still identifies a time zone, in ms. */
const MAX_ERROR_MS = 5 * 60_000;

/**
 * Infers the time zone of a server whose logs show none, from its messages with servers whose time zone is
 * known. Undefined unless the clocks differ by a consistent multiple of 15 minutes.
 */
export function zoneByMessages(
  member: Member,
  clocks: Ensemble['clocks'],
  measured: NodeSkews,
): NodeClock['zoneTold'] {
  const { members, skews, reference } = measured;
  const index = members.indexOf(member);
  const clock = serverClock(member, clocks);
  if (index < 0 || !reference || !clock?.zone.assumed) return undefined;
  // An era is a period in which a server's clock was not changed.
  const eras = skews.eras.flatMap(({ node }, era) => (node === index ? [era] : []));
  const erasWithKnownZone = skews.eras.flatMap(({ node }, era) => {
    const other = members[node];
    return other && other !== member && serverClock(other, clocks)?.zone.assumed === false ? [era] : [];
  });
  const offsets = new Set<number>();
  for (const era of eras)
    for (const other of erasWithKnownZone) {
      const { from, to } = skews.ahead(era, other);
      if (!Number.isFinite(from) || !Number.isFinite(to)) continue;
      const quarters = Math.round((from + to) / 2 / (QUARTER_HOUR_MINUTES * 60_000));
      const errorsMs = [from, to].map((end) => Math.abs(end - quarters * QUARTER_HOUR_MINUTES * 60_000));
      if (Math.max(...errorsMs) > MAX_ERROR_MS) return undefined;
      offsets.add(quarters);
    }
  const [quarters] = offsets;
  const firstEra = eras[0] === undefined ? undefined : skews.eras[eras[0]];
  const at = firstEra?.from;
  if (offsets.size !== 1 || quarters === undefined || at === undefined || !Number.isFinite(at))
    return undefined;
  const minutes = offsetMinutes(clock.zone.name, instant(at)) + quarters * QUARTER_HOUR_MINUTES;
  if (!isOffset(minutes)) return undefined;
  const name = formatOffset(minutes);
  const counts = Object.fromEntries(firstEra?.counts ?? []);
  const messages = messageText(counts);
  return {
    name,
    reason:
      quarters === 0
        ? t('a comparison with other servers ({0}) confirms {1}', messages, name)
        : t('a comparison with other servers ({0}) indicates {1}', messages, name),
    byMs: quarters * QUARTER_HOUR_MINUTES * 60_000,
  };
}

function serverClock({ node }: Member, clocks: Ensemble['clocks']): ReturnType<Ensemble['clocks']['get']> {
  const log = node.logs.find(({ dialect }) => dialect.messages);
  return log && clocks.get(log.uri);
}
