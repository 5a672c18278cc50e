import { waitUntil } from '../wait.mjs';

/**
 * Stops server 1, changes it and starts it again. Markers written meanwhile exist only on the other servers.
 * @param {import('../runFault.mjs').Lab} lab
 * @param {(server: import('../server.mjs').Server) => unknown} change
 * @param {string} symptom what server 1 then logs
 */
export async function restartWith({ ensemble, workload }, change, symptom) {
  const [server, other] = ensemble.servers;
  await server.stop();
  if (other) {
    await waitUntil('the others serve', async () => (await ensemble.modes()).includes('leader'));
    await workload.createMarkers(other, 10);
  }
  await change(server);
  await server.start();
  await server.waitForLog(symptom);
}
