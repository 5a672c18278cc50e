// Writes one zip that can be attached to a ticket, and checks first that it gives the same findings.
import { mkdir, mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { t } from '#translate';
import { CannotAnswer } from '../correlation/pivot.ts';
import { enclosingSpan } from '../facts/omissions.ts';
import { uriOfFile } from '../files/fileUris.ts';
import { readingProblem } from '../files/logFile.ts';
import { mostCommonZone } from '../findings/clusterHistory.ts';
import { incidents } from '../findings/list/incidents.ts';
import { utcClock } from '../log/clock.ts';
import type { IncidentsAnswer, LineLocation, ListedFinding } from '../protocol/incidents.ts';
import type { ReportSubject } from '../protocol/report.ts';
import type { ShareSummary } from '../protocol/share.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { maskerOf } from '../workspace/masker.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import {
  type Cuts,
  SHARE_FORMAT,
  SHARE_MANIFEST_NAME,
  type ShareManifest,
} from '../zookeeper/shareManifest.ts';
import { notedLines, type NotesAccess } from '../features/notes/notedLines.ts';
import { requestedFinding, requestedSpanOf } from '../features/report/report.ts';
import { findMainStoryRows } from '../features/unusual/storyRows.ts';
import { chooseFiles, type Evidence, kindOf } from './chooseFiles.ts';
import { differences, essenceOf } from './compare.ts';
import { type Cut, cutsFor } from './cut.ts';
import { addKnownNames } from './names/knownNames.ts';
import { StandIns } from './names/standIns.ts';
import { checkForLeftovers, openReceived, reportOn } from './received.ts';
import { namesText, summaryOf } from './summary.ts';
import { writeFolder } from './writeFolder.ts';
import { pack, writeZip } from './writeZip.ts';

const REPORT_NAME = 'report.html';

export interface ShareRequest {
  readonly about: ReportSubject;
  /** Absolute. A file there is replaced. */
  readonly zipPath: string;
  readonly keepsNames: boolean;
  readonly notes: NotesAccess;
  /** The release of Log Lens. */
  readonly version: string;
}

/** What the sender has. */
interface Original extends Evidence {
  readonly all: readonly ListedFinding[];
  /** The findings that the zip is about. */
  readonly wanted: readonly ListedFinding[];
}

/** The files of one cut, in a temporary folder. */
interface Draft {
  readonly folder: string;
  readonly paths: readonly string[];
  readonly standIns: StandIns;
  readonly leftOut: Cuts;
  readonly readable: readonly string[];
  readonly received: Snapshot;
  readonly differences: readonly string[];
}

/**
 * Rejects with {@link CannotAnswer} or the signal's reason, and then leaves no file. `progress` gets the share of the
 * files that is written.
 */
export async function share(
  snapshot: Snapshot,
  request: ShareRequest,
  control: TaskControl,
): Promise<ShareSummary> {
  const { signal } = control;
  const answer = await listFindings(snapshot, request.about, { signal });
  const original = await originalOf(snapshot, answer, request, { signal });
  const { from, to = answer.span?.to } = request.about;
  const instants = [from, to].filter((at) => at !== undefined);
  const textLogs = original.logs.filter(({ log }) => kindOf(log) === 'text');
  const [usual, wider] = await cutsFor(original.wanted, instants, textLogs, snapshot, { signal });
  const temp = await realpath(await mkdtemp(join(tmpdir(), 'log-lens-share-')));
  try {
    const first = await draftOf(join(temp, 'usual'), usual, original, request, control);
    const second =
      first.differences.length > 0
        ? await draftOf(join(temp, 'wider'), wider, original, request, control)
        : first;
    const draft = second.differences.length < first.differences.length ? second : first;
    return await finish(draft, original, request, { signal });
  } catch (error) {
    signal?.throwIfAborted();
    if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    throw new CannotAnswer(t('Cannot write {0}: {1}.', basename(request.zipPath), readingProblem(error)));
  } finally {
    await rm(temp, { recursive: true, force: true });
  }
}

/** If the list has only the latest incidents, a request for a time gets those of that time. */
async function listFindings(
  snapshot: Snapshot,
  about: ReportSubject,
  control: TaskControl,
): Promise<IncidentsAnswer> {
  const latest = await incidents(snapshot, { isBrief: true }, control);
  if (latest.totalOutages === undefined || about.incident !== undefined) return latest;
  return incidents(snapshot, { ...requestedSpanOf(about), isBrief: true }, control);
}

async function originalOf(
  snapshot: Snapshot,
  answer: IncidentsAnswer,
  { about, notes }: ShareRequest,
  control: TaskControl,
): Promise<Original> {
  const hasOtherLogs = answer.servers > 0 && snapshot.otherLogs.length > 0;
  const withRows = hasOtherLogs ? (await findMainStoryRows(answer, snapshot, control)).addTo(answer) : answer;
  const numbered = withRows.incidents.map((incident, index) => ({ ...incident, number: index + 1 }));
  const all = [...numbered, ...withRows.problems];
  const { from = -Infinity, to = Infinity } = about;
  const chosen = requestedFinding(about, numbered, withRows.problems);
  const wanted = chosen
    ? [chosen]
    : all.filter((finding) => 'undated' in finding || (finding.from <= to && finding.to >= from));
  const noted = await notedLines(snapshot, notes, control);
  return {
    snapshot,
    logs: await allLogsOf(snapshot, control),
    cited: locationsIn([wanted, chosen ? [] : withRows.recurrences, noted.map(({ original }) => original)]),
    mask: maskerOf(snapshot, true),
    all,
    wanted,
  };
}

/** A paste without dates is analysed too, but has no clock. */
async function allLogsOf(snapshot: Snapshot, control: TaskControl): Promise<DatedLog[]> {
  const dated = [
    ...(await snapshot.datedLogs({ ...control, readAll: true })),
    ...(await snapshot.dateOtherLogs()),
  ];
  const uris = new Set(dated.map(({ log }) => log.uri));
  const clock = { ...utcClock({ name: 'UTC', reason: '', assumed: true }), undated: '' };
  const undated = snapshot.otherLogs.filter(({ uri }) => !uris.has(uri));
  return [...dated, ...undated.map((log) => ({ log, clock, node: undefined }))];
}

/** Finds every line that a part of an answer leads to. */
function locationsIn(value: unknown): LineLocation[] {
  if (typeof value !== 'object' || value === null) return [];
  const { uri, line } = value as Partial<LineLocation>;
  const own = typeof uri === 'string' && typeof line === 'number' ? [{ uri, line }] : [];
  return [...own, ...Object.values(value).flatMap(locationsIn)];
}

async function draftOf(
  parent: string,
  cut: Cut,
  original: Original,
  { zipPath, keepsNames, version }: ShareRequest,
  control: TaskControl,
): Promise<Draft> {
  const { snapshot, mask, wanted, all } = original;
  const { signal } = control;
  const folder = join(parent, 'files');
  await mkdir(folder, { recursive: true });
  const standIns = new StandIns();
  await addKnownNames(snapshot, standIns);
  const { files: chosen, leftOut } = await chooseFiles(original, cut, { signal });
  const { files, readable } = await writeFolder(folder, chosen, { mask, standIns, keepsNames }, control);
  if (files.length === 0)
    throw new CannotAnswer(t('These files have no known log lines, so there is nothing to share.'));
  const rename = (name: string): string => (keepsNames ? name : standIns.replaceName(name));
  const manifest: ShareManifest = {
    format: SHARE_FORMAT,
    version: 1,
    writtenBy: version,
    isAnonymised: !keepsNames,
    leftOut,
    findings: wanted.map((finding) => essenceOf(finding, rename)),
    files,
  };
  await writeFile(join(folder, SHARE_MANIFEST_NAME), `${JSON.stringify(manifest, undefined, 2)}\n`);
  const paths = files.map(({ path }) => path);
  // A server without a folder of its own is named after the zip.
  const trial = join(parent, basename(zipPath));
  await pack(trial, { folder, paths: [SHARE_MANIFEST_NAME, ...paths] }, { compress: false, signal });
  const received = await openReceived(trial, { signal });
  const answer = await incidents(received, { isBrief: true }, { signal });
  const comparison = {
    wanted,
    original: all,
    received: [...answer.incidents, ...answer.problems],
    rename,
    hasOneServer: answer.servers <= 1,
    zone: mostCommonZone(await snapshot.ensemble()),
  };
  return { folder, paths, standIns, leftOut, readable, received, differences: differences(comparison) };
}

async function finish(
  draft: Draft,
  { wanted, snapshot }: Original,
  { about, zipPath, keepsNames }: ShareRequest,
  control: TaskControl,
): Promise<ShareSummary> {
  const { folder, standIns, readable } = draft;
  if (!keepsNames) await checkForLeftovers(draft, draft.received, standIns, control);
  // The manifest and the report are made from the checked files. Our own words in them may equal a replaced name.
  const isOneFinding = about.incident !== undefined || about.began !== undefined;
  const period = isOneFinding ? enclosingSpan(wanted) : about;
  const report = await reportOn(draft.received, period, control);
  if (report !== undefined) await writeFile(join(folder, REPORT_NAME), report);
  const paths = [SHARE_MANIFEST_NAME, ...(report === undefined ? [] : [REPORT_NAME]), ...draft.paths];
  const names = keepsNames ? undefined : namesText({ zipPath, readable }, standIns);
  const { bytes, namesPath } = await writeZip(zipPath, { folder, paths }, names, control);
  const list = namesPath === undefined ? undefined : { path: namesPath, standIns };
  const { zones, offsets, servers } = snapshot.settings;
  const hasCorrections = zones.length + offsets.length + servers.length > 0;
  const summary = summaryOf({
    ...draft,
    zipPath,
    bytes,
    hasCorrections,
    findings: wanted.length,
    names: list,
  });
  return { ...summary, ...(list && { namesUri: uriOfFile(list.path) }) };
}
