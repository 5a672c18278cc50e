import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { isOnlyProcessEnd } from '../../server/src/diagnosis/traits.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { categoryOf, isUnknownCause } from '../../server/src/protocol/causeTraits.ts';
import type { Incident, Problem } from '../../server/src/protocol/incidents.ts';
import { snapshotOfText } from '../../server/src/workspace/pastedText.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { seeded } from '../log/random.ts';
import { withRecording } from '../support/recordings.ts';
import { someRecordings } from './collected.ts';
import { type Cut, cutFrom, type CutRecord, isNotable, serverRecordsIn, templateOf, textOf } from './cuts.ts';

type Finding = Incident | Problem;

/** Set `CUTS` to try more cuts of each recording, and `SEED` to try others. */
const CUTS = Number(process.env['CUTS'] ?? 3);
const SEED = Number(process.env['SEED'] ?? 1);
const SETS = ['faults', 'versions', 'messy', 'followed', 'chaos'];

async function findingsIn(cut: Cut): Promise<Finding[]> {
  const snapshot = await snapshotOfText('paste', textOf(cut), DEFAULT_SETTINGS);
  const answer = await incidents(snapshot, { isBrief: true });
  return [...answer.incidents, ...answer.problems];
}

const STEP_DOWN = /Shutdown called[^]*followers/;

/** Whether a finding of the whole cut still tells, or explains, what a record gave alone. */
function accountsFor(finding: Finding, alone: Finding, record: CutRecord): boolean {
  const { cause, words, lines } = finding;
  if (STEP_DOWN.test(record.text) && isUnknownCause(alone.cause))
    return (
      /stepped down|lost its followers/.test(words) || ('firstWasLeader' in finding && !isUnknownCause(cause))
    );
  const causes = [cause, ...('alsoSeen' in finding ? finding.alsoSeen : [])];
  if (!isUnknownCause(cause) && causes.some((own) => categoryOf(own) === categoryOf(alone.cause)))
    return true;
  const explainsItsLines = !isUnknownCause(cause) || cause.id === 'unknown/exception';
  if (explainsItsLines && lines.some(({ text }) => record.text.includes(text.slice(0, 30)))) return true;
  // What a client did explains nothing that happened to a server.
  if (cause.kind === 'clients' && !('kind' in finding)) return false;
  const mayBeEffect = isOnlyProcessEnd(alone.cause) || categoryOf(alone.cause) === 'unreachable-port';
  return isUnknownCause(alone.cause) || (mayBeEffect && !isUnknownCause(cause));
}

/** Whether a neighbour shows that a record was harmless: a join after a failure, or a pause during an fsync. */
function isCleared({ cause }: Finding, record: CutRecord, { records, form }: Cut): boolean {
  if (cause.id === 'disk/slow-fsync')
    return records.some(({ server, text }) => server === record.server && text.includes('Detected pause'));
  const isFailure =
    cause.id === 'unknown/not-joined' || isOnlyProcessEnd(cause) || categoryOf(cause) === 'unreachable-port';
  const isLater = (other: CutRecord): boolean =>
    form === 'without dates' ? records.indexOf(other) > records.indexOf(record) : other.time >= record.time;
  return isFailure && records.some((other) => isLater(other) && JOINED.test(other.text));
}

const JOINED = /- (?:FOLLOWING|LEADING)|Got zxid|broadcast|Established session/;

/** What each message gives alone, with and without its date. */
const findingsAlone = new Map<string, Finding[]>();

/** Describes each finding of a single record that is lost in the whole cut. */
async function lostFindings(cut: Cut): Promise<string[]> {
  const together = await findingsIn(cut);
  const lost: string[] = [];
  for (const record of cut.records.filter(isNotable)) {
    // A duration or a zxid decides whether a line is a finding.
    const key = `${cut.form} ${/took|pause|seen zxid/i.test(record.text) ? record.text : templateOf(record)}`;
    const all = findingsAlone.get(key) ?? (await findingsIn({ ...cut, records: [record] }));
    findingsAlone.set(key, all);
    for (const alone of all)
      if (!isCleared(alone, record, cut) && !together.some((finding) => accountsFor(finding, alone, record)))
        lost.push(
          [
            `Lost ${alone.cause.id}: ${record.text.split('\n')[0]}`,
            `Found ${together.map(({ cause, words }) => `${cause.id}: ${words}`).join('\n')}`,
            textOf(cut),
          ].join('\n'),
        );
  }
  return lost;
}

describe('a line that gives a finding alone is still told or explained among its neighbours', () => {
  for (const [index, recording] of someRecordings(SETS, 2).entries())
    it(recording.name, async () => {
      const logs = await withRecording(recording, (folder) => Promise.resolve(serverRecordsIn(folder)));
      const random = seeded(SEED * 1_000 + index);
      const lost: string[] = [];
      for (let count = 0; count < CUTS; count++) {
        const cut = cutFrom(logs, random);
        if (cut) lost.push(...(await lostFindings(cut)));
      }
      assert.ok(lost.length === 0, lost.join('\n'));
    });
});
