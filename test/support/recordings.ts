import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Case } from '../../scripts/cases/caseFiles.ts';

export { type Case, listCases } from '../../scripts/cases/caseFiles.ts';

/** Writes the logs of a case from `listCases` into a temporary folder, which `use` may change. */
export async function withRecording<Result>(
  recording: Case,
  use: (folder: string) => Promise<Result>,
): Promise<Result> {
  const parent = realpathSync(mkdtempSync(join(tmpdir(), 'recording-')));
  try {
    await recording.writeTo(join(parent, 'logs'));
    return await use(join(parent, 'logs'));
  } finally {
    rmSync(parent, { recursive: true, maxRetries: 5 });
  }
}
