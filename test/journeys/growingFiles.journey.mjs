import fs from 'node:fs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { replayInAllViews } from './growingLogs.mjs';

export const name = 'Keeps all views current while logs grow and rotate, without a folder';

export default async (open) => {
  const folder = createLogFolder();
  try {
    await replayInAllViews(open, folder, false);
  } finally {
    fs.rmSync(folder, { recursive: true, force: true });
  }
};
