import { run } from '../../server/src/terminal/run.ts';

/**
 * Returns the JSON output of a terminal command, or undefined if it exited with an error.
 * @param {string[]} argv
 */
export async function runTerminalJson(...argv) {
  const chunks = [];
  const code = await run([...argv, '--json'], (text) => Promise.resolve(Boolean(chunks.push(String(text)))));
  return code === 2 ? undefined : JSON.parse(chunks.join(''));
}
