// Runs one stage of `npm test`, and sends its result to the parent process.
import { stages } from './stages.mjs';

process.once('message', async ({ name, options }) => {
  // If the parent is killed, end this stage and the programs that it started.
  process.once('disconnect', () => process.kill(process.pid, 'SIGTERM'));
  const result = await stages[name](options);
  process.send(result, () => process.exit());
});
