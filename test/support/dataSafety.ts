import assert from 'node:assert/strict';
import type { Step } from '../../server/src/protocol/incidents.ts';

/** Matches texts and commands that change data files, whether or not their step is marked as a risk. */
export const CHANGES_DATA =
  /\b(?:move|replace|rename|delete|put back) (?:only )?(?:the |that |those )?(?:version-2|\{0\}|snapshot|log\.\* to|PVC|volume|file|damaged)|\brestore (?:it|the data|a backup)|\bGo back to|trust\.empty=true|\b(?:mv|rm) \S{0,200}version-2|Rename-Item|delete-pod-and-pvc/i;
/** Matches texts that ask for the start of a server. */
export const STARTS_SERVER =
  /(?:^|[.,] |\b(?:and|then) )(?:re)?start(?:\.| (?:\{\d\}|servers? \d|all servers|the servers?|any other server|it\b|them\b))/i;
const REPLACES_CONTAINER = /delete (?:the |its )?pod|new container|restart all pods/i;

/** Checks that no server starts before the copy, the comparison and the order of the starts. */
export function checkStartSafety(id: string, steps: readonly Step[] = []): void {
  const index = steps.findIndex(({ words }) => STARTS_SERVER.test(words));
  if (index < 0) return;
  assert.match(
    steps
      .slice(0, index)
      .map(({ words }) => words)
      .join('\n'),
    /^Before you stop anything, copy .*\nCompare [^]*(?:must run first|copy the chosen data|all but the chosen)/m,
    `Step ${index + 1} of ${id} starts a server too early: ${steps[index]?.words}`,
  );
}

/** Checks that no step can lose data before the data was copied and compared. */
export function checkDataSafety(id: string, steps: readonly Step[] = []): void {
  const texts = steps.map(({ words, command = '' }) => `${words} ${command}`);
  const indexOf = (pattern: RegExp): number => texts.findIndex((text) => pattern.test(text));
  const copy = indexOf(
    /^Before you stop anything, copy version-2 .* from (?:all servers|the server) to another machine/,
  );
  const comparison = indexOf(/^(?:Compare the copies|Read the copy), and note the znodes/);
  const volumeCheck = indexOf(
    /^(?:Check that the data is on a persistent volume.* first|No pod has a PVC.* First) copy .* and compare /,
  );
  for (const [index, text] of texts.entries()) {
    if (copy >= 0 && copy < comparison && comparison < index) break;
    const isUnsafe =
      steps[index]?.risk === 'data' ||
      CHANGES_DATA.test(text) ||
      (REPLACES_CONTAINER.test(text) && (volumeCheck < 0 || index < volumeCheck)) ||
      (index < copy && /(?<!the )\b(?:stop|start|restart)\b/i.test(text));
    assert.ok(!isUnsafe, `Step ${index + 1} of ${id} can lose data that has no copy:\n${texts.join('\n')}`);
  }
}
