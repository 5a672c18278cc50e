import { reportsOf } from '../../facts/kubernetes/reports.ts';
import { incidents } from '../../findings/list/incidents.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import { isSameLine, type LineLocation } from '../../protocol/lineLocation.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

/** Finds the time of a line that answers quote although it is in no log: a Kubernetes event, or a setting. */
export async function timeOfQuotedLine(place: LineLocation, snapshot: Snapshot): Promise<number | undefined> {
  for (const ensemble of await snapshot.ensembles()) {
    const { cluster } = await findIncidents(ensemble);
    const report = reportsOf(cluster).find(({ file, event }) =>
      isSameLine({ uri: file.uri, line: event.line }, place),
    );
    if (report) return report.at;
  }
  const answer = await incidents(snapshot, { isBrief: true });
  const finding = [...answer.incidents, ...answer.problems].find(
    (found) => !('undated' in found) && found.lines.some((line) => isSameLine(line, place)),
  );
  const line = finding?.lines.find((other) => isSameLine(other, place));
  return line && !line.undated ? line.instant : finding && startOf(finding);
}
