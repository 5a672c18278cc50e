import { findIncidents } from '../../incidents/incidents.ts';
import { readAction } from '../../log/hostActivity.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import type { BeforeParams } from '../../protocol/correlation.ts';
import type { Unusual } from '../../protocol/unusual.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { countLogsBefore } from '../unusual/countLogs.ts';
import type { UnusualEvent } from '../unusual/events.ts';
import { isFloodOfActors } from '../unusual/floods.ts';
import type { Focus } from '../unusual/focus.ts';
import { isOrdinaryInfo, traitsOf } from '../unusual/messageTraits.ts';
import { isEffectOfEarlier } from '../unusual/otherFindings.ts';
import { hostsOf, isOnAnyHost, isOtherAction } from '../unusual/relatedness.ts';
import { findUnusual, outageSpansIn } from '../unusual/unusual.ts';
import { nearMoment } from '../unusual/worthListing.ts';
import { hasOrdinarySize } from './folderSize.ts';
import { hostChangesAround, AFTER_MS } from './hostChanges.ts';
import { openReportRows } from './reportRows.ts';

const MAX_ROWS = 16;
const MAX_OPEN_ROWS = 4;
/** An open row has at least this weight, and this share of the best one's. */
const MIN_WEIGHT = 0.3;
const MIN_SHARE = 0.4;
/** Of what came longer before the trouble, only one changed setting on a suffering host is open. */
const MAX_LEAD_MS = 180_000;
/** A service that started longer before the trouble is folded, because every host starts some. */
const MAX_START_LEAD_MS = 60_000;
const CHANGED = /\b(?:set|changed?)\b/i;

/** Lists what was unusual before a pivot and before its finding began, with secrets masked. Rejects with the signal's reason. */
export async function rowsBefore(
  { pivot, incident, keyLines = [] }: BeforeParams,
  snapshot: Snapshot,
  control: TaskControl = {},
): Promise<Unusual> {
  const { uri, line, instant, resolutionMs = 1, text } = pivot;
  const outages = incident ? await outageSpansIn(snapshot, control) : [];
  /** Whether an event would only distract from the finding. */
  const isOfOther = (event: UnusualEvent): boolean => {
    if (!incident) return false;
    const start = Math.min(incident.from, incident.listedAs?.began ?? Infinity);
    return (
      isEffectOfEarlier(event, start, outages) || (!!incident.precededBy && isOtherAction(event, incident))
    );
  };
  let open: UnusualEvent[] = [];
  const question = {
    at: { from: instant, to: instant + resolutionMs - 1, uri, line, text },
    findings: incident ? [incident] : [],
    isChosen: true,
    except: [...keyLines, ...(incident?.precededBy ?? []).flatMap(({ lines }) => lines)],
    scope: 'near' as const,
    maxRows: MAX_ROWS,
    choose(events: readonly UnusualEvent[], focus: Focus): UnusualEvent[] {
      const candidates = events.filter((event) => !isOfOther(event));
      const hosts = incident && hostsOf([incident], snapshot);
      const flood = candidates.find(
        ({ members: [first] }) => isFloodOfActors(first) && first.sign && focus.isMomentIn(first.sign),
      );
      const others = chooseOpen(candidates, focus.starts[0] ?? instant, hosts);
      open = [...new Set([...(flood ? [flood] : []), ...others])].slice(0, MAX_OPEN_ROWS);
      return [...new Set([...open, ...nearMoment(events)])];
    },
  };
  const { shown } = await prepareForDisplay(await findUnusual(snapshot, question, control), snapshot);
  const near = { from: instant - MAX_LEAD_MS, to: instant + resolutionMs + AFTER_MS };
  const reported = await openReportRows(pivot, near, question.except, snapshot, control);
  const openCount = Math.min(open.length, MAX_OPEN_ROWS - reported.length);
  const folded = shown.rows.filter(({ rank = 0 }) => rank >= openCount);
  const rows = [...reported, ...shown.rows.filter((row) => !folded.includes(row))].sort(
    (a, b) => a.instant - b.instant,
  );
  const changes = await hostChangesAround(instant + resolutionMs - 1, snapshot, control);
  return { ...shown, rows, folded, omitted: shown.omitted + folded.length, ...(changes && { changes }) };
}

/** Chooses the events that are not folded, best first. `hosts` are those of the finding, if there is one. */
function chooseOpen(
  bestFirst: readonly UnusualEvent[],
  start: number,
  hosts: readonly string[] | undefined,
): UnusualEvent[] {
  const isRelated = ({ members: [{ all }] }: UnusualEvent): boolean =>
    all.some(({ relatedness }) => relatedness >= 1);
  const candidates = bestFirst.filter((event) => {
    const [{ kind, message }] = event.members;
    const { template } = message;
    const { activity, reach } = traitsOf(message);
    if (event.weight < MIN_WEIGHT || kind === 'stopped' || isOrdinaryInfo(message)) return false;
    if (template.kind === 'transaction') return true;
    return !hosts || (!activity && reach === 'event') || isRelated(event);
  });
  const isRecent = ({ members: [{ citations, message }] }: UnusualEvent): boolean => {
    const isStart = readAction(message.template.text)?.kind === 'start';
    return start - citations[0].at <= (isStart ? MAX_START_LEAD_MS : MAX_LEAD_MS);
  };
  const olderSetting = candidates.find((event) => {
    const { reach, isRun, text } = traitsOf(event.members[0].message);
    const isChange = reach === 'setting' && (isRun || CHANGED.test(text));
    return isChange && !isRecent(event) && (hosts ? isOnAnyHost(event, hosts) : isRelated(event));
  });
  return candidates
    .filter(isRecent)
    .filter(({ weight }, _, [best]) => weight >= MIN_SHARE * (best?.weight ?? 0))
    .slice(0, MAX_OPEN_ROWS - Number(olderSetting !== undefined))
    .concat(olderSetting ?? []);
}

/** Analyses and counts the logs of a folder of ordinary size, so that a correlation has all its rows at once. */
export async function prepareCorrelation(snapshot: Snapshot): Promise<void> {
  if (!(await hasOrdinarySize(snapshot))) return;
  for (const ensemble of await snapshot.ensembles()) await findIncidents(ensemble);
  await countLogsBefore(0, snapshot, {});
}
