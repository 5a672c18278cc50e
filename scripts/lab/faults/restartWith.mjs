import { waitUntil } from '../wait.mjs';

/**
 * Stops server 1, applies `change` to it and starts it again. Meanwhile, creates marker znodes that only
 * the other servers have.
 * @param {import('../runFault.mjs').Lab} lab
 * @param {(server: import('../server.mjs').Server) => unknown} change
 * @param {string} symptom the text to wait for in the log of server 1 after its start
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
