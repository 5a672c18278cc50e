import path from 'node:path';
import { eventually } from './eventually.mjs';

export const name = 'Jumps from a client\'s "Session expired" to its GC pause with one key';

const folder = path.join(import.meta.dirname, '../../samples/recorded/client-pause');
const EXPIRED_LINE = 44;
const PAUSE_LINE = 27;

export default async (open) => {
  const openFile = path.join(folder, 'broker-1/server.log');
  const workbench = await open({ folder, openFile, line: EXPIRED_LINE });
  await workbench.page.setViewportSize({ width: 1366, height: 768 });
  await eventually(workbench.incidentCounts, (status) => status.includes('3 servers'), 'the servers');

  await workbench.press('Control+Alt+k');
  await workbench.waitForFinding(/broker-1 paused 6\.4 s for GC/);
  await eventually(() => workbench.isReadable('GC(8)', 1), Boolean, 'the GC pause in view');
  await workbench.screenshot('expired-session-cause');
  await workbench.press('Enter');
  await eventually(workbench.cursorPosition, (cursor) => cursor?.line === PAUSE_LINE, 'the landing');
};
