// People paste a few lines of several servers one after another. Set RUNS for more pastes, and SEED for others.
import assert from 'node:assert/strict';
import { after, describe, it } from 'node:test';
import { isOnlyProcessEnd, lacksRootCause } from '../../server/src/diagnosis/traits.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { myidOn } from '../../server/src/formats/detect.ts';
import { type ClusterIncidents, findIncidents } from '../../server/src/incidents/incidents.ts';
import { categoryOf } from '../../server/src/protocol/causeTraits.ts';
import type { Incident, IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { snapshotOfText } from '../../server/src/workspace/pastedText.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { oneOf, randomInt, seeded } from '../log/random.ts';
import { withRecording } from '../support/recordings.ts';
import { snapshotIn, someRecordings } from './collected.ts';
import { type CutRecord, isNotable, serverRecordsIn } from './cuts.ts';

const PASTES = Number(process.env['RUNS'] ?? 6);
const SEED = Number(process.env['SEED'] ?? 1);
const NEAR_MS = 30_000;

const HEADER = /^(\S+) (\S+) \[myid:\d*\] - (\w+) +\[(.*):([\w.$]+)@\d+\] - (.*)/;

const LAYOUTS: Readonly<Record<string, (text: string) => string>> = {
  'as recorded': (text) => text,
  'an empty myid': (text) => text.replace(/^(\S+) (\S+) \[myid:\d*\]/, '$1T$2 [myid:]'),
  'no myid': (text) => text.replace(HEADER, '$1 $2 $3 [$4] $5: $6'),
  "Kafka's": (text) => text.replace(HEADER, '[$1 $2] $3 $6 ($5)'),
};
const BORDERS = ['', '\n', '\nAnother server has this:\n\n'];

/** Matches the lines that name their server or its role. Without one, nothing tells a run from the next. */
const ROLE_LINE = /\b(?:LearnerHandler|Leader|Follower|Learner)@/;
const saysWhoWrote = (text: string): boolean => myidOn(text.split('\n', 1).join()) !== undefined;

interface Run {
  readonly myid: number;
  readonly texts: readonly string[];
}

/** Cuts a run of records from each of two to four logs, around one warning. */
function cutRuns(
  logs: readonly CutRecord[][],
  layout: (text: string) => string,
  random: () => number,
): Run[] {
  const pivot = oneOf(random, logs.flat().filter(isNotable));
  return logs
    .map((log) => ({ log, order: random() }))
    .sort((a, b) => a.order - b.order)
    .slice(0, randomInt(random, 2, 4))
    .flatMap(({ log }) => {
      const near = log.filter(({ time }) => Math.abs(time - pivot.time) <= NEAR_MS);
      const telling = near.filter(({ text }) => saysWhoWrote(layout(text)) || ROLE_LINE.test(text));
      const myid = log.map(({ text }) => myidOn(text)).findLast(Boolean);
      if (telling.length === 0 || myid === undefined) return [];
      const at = log.indexOf(oneOf(random, telling.some(isNotable) ? telling.filter(isNotable) : telling));
      const records = log.slice(Math.max(0, at - randomInt(random, 0, 3)), at + randomInt(random, 1, 4));
      return { myid: Number(myid), texts: records.map(({ text }) => layout(text)) };
    });
}

/** Whether a paste has an outage at a time when the whole recording shows that server as serving all along. */
function contradicts(incident: Incident, { history, cluster }: ClusterIncidents, shiftMs: number): boolean {
  return incident.outages.some(({ myid, from }) => {
    const index = cluster.members.findIndex((server) => server.myid === myid);
    const times = Array.from(
      { length: (2 * NEAR_MS) / 100 },
      (_, step) => from + shiftMs - NEAR_MS + step * 100,
    );
    return myid !== undefined && times.every((at) => history.at(at).states[index]?.serving === 'yes');
  });
}

/** Whether both prove different faults for one outage of a server. */
function hasOtherFault(incident: Incident, whole: IncidentsAnswer, shiftMs: number): boolean {
  const isProven = ({ cause }: Incident): boolean =>
    cause.certainty === 'proven' && !lacksRootCause(cause) && !isOnlyProcessEnd(cause);
  const same = whole.incidents.filter(
    (other) =>
      Math.abs(other.from - incident.from - shiftMs) <= NEAR_MS &&
      other.cause.servers.some(({ myid }) => incident.cause.servers.some((own) => own.myid === myid)),
  );
  const causes = same.filter(isProven).flatMap(({ cause, alsoSeen }) => [cause, ...alsoSeen]);
  return (
    isProven(incident) && causes.length > 0 && !causes.map(categoryOf).includes(categoryOf(incident.cause))
  );
}

describe(`runs of lines from several servers (seed ${SEED})`, () => {
  const counts = { records: 0, withoutServer: 0 };
  after(() => {
    if (process.env['RUNS'])
      console.log(`${counts.withoutServer} of ${counts.records} records have no server`);
  });

  for (const [index, recording] of someRecordings(['faults', 'versions', 'followed'], 8).entries())
    it(`keep their servers in ${recording.name}`, async () => {
      const [logs, whole, analysis] = await withRecording(recording, async (folder) => {
        const snapshot = await snapshotIn(folder);
        return [serverRecordsIn(folder), await incidents(snapshot), await findIncidents(snapshot)] as const;
      });
      const random = seeded(SEED * 1_000 + index);
      const faults: string[] = [];
      for (let count = 0; count < PASTES && logs.flat().some(isNotable); count++) {
        const runs = cutRuns(logs, oneOf(random, Object.values(LAYOUTS)), random);
        const border = oneOf(random, BORDERS);
        const text = runs.map(({ texts }) => texts.join('')).join(border);
        const snapshot = await snapshotOfText('paste', text, DEFAULT_SETTINGS);
        const ensemble = await snapshot.ensemble();
        let line = 0;
        for (const { myid, texts } of runs) {
          for (const record of texts) {
            const log = snapshot.logs.find(({ quoted }) => quoted?.has(line) ?? true);
            const found = log && ensemble.memberOf(log.uri)?.node.myid;
            counts.records++;
            if (found === undefined) counts.withoutServer++;
            else if (found !== myid) faults.push(`Line ${line + 1} is from ${myid}, not ${found}:\n${text}`);
            line += record.split('\n').length - 1;
          }
          line += border.split('\n').length - 1;
        }
        const answer = await incidents(snapshot, { isBrief: true });
        const shiftMs = ((answer.zoneOffsetMinutes ?? 0) - (whole.zoneOffsetMinutes ?? 0)) * 60_000;
        for (const incident of answer.incidents)
          if (contradicts(incident, analysis, shiftMs) || hasOtherFault(incident, whole, shiftMs))
            faults.push(`The recording has no "${incident.words}":\n${text}`);
      }
      assert.ok(faults.length === 0, faults.join('\n'));
    });
});
