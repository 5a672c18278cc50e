import { t } from '@vscode/l10n';
import { explainsErrors, faultKey, isLossOfContact } from '../../diagnosis/traits.ts';
import { isLog, type LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { cached } from '../../log/cached.ts';
import type { Incident, IncidentsAnswer, Problem } from '../../protocol/incidents.ts';
import { Snapshot } from '../../workspace/snapshot.ts';
import { asProblem } from './undated.ts';

const MAX_EXCERPTS = 100;

/** Returns a snapshot for each excerpt of the notes that are analysed. */
const excerptsOf = cached((snapshot: Snapshot): Snapshot[] => {
  const { settings, bundles, nameOf, logs, otherLogs } = snapshot;
  const uris = new Set([...logs, ...otherLogs].flatMap(({ uri, quoted }) => (quoted ? fileOf(uri) : [])));
  return [...uris]
    .map((uri) => snapshot.find(uri))
    .flatMap((notes): readonly LogFile[] => (notes && isLog(notes) && notes.eachExcerpt?.()) || [])
    .map((excerpt) => new Snapshot({ logs: [excerpt] }, { settings, bundles, nameOf }));
});

/**
 * Adds the causes that each excerpt in Markdown notes shows by itself. Excerpts that name no server may come
 * from different ones, so they are not analysed together.
 */
export async function withSeparateExcerpts(
  answer: IncidentsAnswer,
  snapshot: Snapshot,
  diagnose: (excerpt: Snapshot) => Promise<IncidentsAnswer>,
): Promise<IncidentsAnswer> {
  const excerpts = excerptsOf(snapshot);
  const added: Problem[] = [];
  const isNew = ({ cause }: Incident | Problem): boolean =>
    explainsErrors(cause) &&
    !(isLossOfContact(cause) && answer.incidents.length > 0 && cause.certainty !== 'proven') &&
    ![...answer.incidents, ...answer.problems, ...added].some(
      (known) => faultKey(known.cause) === faultKey(cause),
    );
  for (const excerpt of excerpts.slice(-MAX_EXCERPTS)) {
    const { incidents, problems } = await diagnose(excerpt);
    for (const incident of incidents) if (isNew(incident)) added.push(await asProblem(incident, excerpt));
    added.push(...problems.filter(isNew));
  }
  const omitted =
    excerpts.length > MAX_EXCERPTS
      ? [t('Only the last {0} excerpts were also analysed one by one.', MAX_EXCERPTS)]
      : [];
  if (added.length + omitted.length === 0) return answer;
  return {
    ...answer,
    problems: [...answer.problems, ...added].sort((a, b) => a.from - b.from),
    notes: [...omitted, ...answer.notes],
    ...(omitted.length > 0 && { omissions: [...omitted, ...(answer.omissions ?? [])] }),
  };
}
