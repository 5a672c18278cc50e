import { inspect } from 'node:util';

/**
 * Prints the results of unit tests as they arrive, and counts them.
 * @param {AsyncIterable<{ type: string, data: object }>} events from `run` of `node:test`
 * @param {Map<string, string[]>} processes the test files of each process, by the path of its script
 * @param {boolean} listsTests print every test, not only the files
 * @returns {Promise<import('./stageResult.mjs').StageResult>}
 */
export async function report(events, processes, listsTests) {
  const result = { passed: 0, failed: 0, skipped: 0, failures: [], secondsByFile: {} };
  const fail = (name, reason) => {
    const failure = `${name}\n${reason}`;
    console.log(`✖ ${failure}`);
    result.failures.push(failure);
    result.failed++;
  };
  const unfinished = new Set([...processes.values()].flat());
  /** The current test file, its suites, and the current test. */
  const names = [];
  const errorOutput = new Map();

  for await (const { type, data } of events) {
    if (type === 'test:stdout' || type === 'test:stderr') process.stdout.write(data.message);
    if (type === 'test:stderr') errorOutput.set(data.file, (errorOutput.get(data.file) ?? '') + data.message);
    // An error that is thrown after its test has ended is reported only as a diagnostic.
    if (type === 'test:diagnostic' && data.nesting === 0 && data.message.includes('asynchronous activity'))
      fail('An error after the end of a test', data.message);
    if (type === 'test:start') names.splice(data.nesting, Infinity, data.name);
    if (type !== 'test:pass' && type !== 'test:fail') continue;

    const hasFailed = type === 'test:fail';
    const { error, type: kind, duration_ms: ms } = data.details;
    if (processes.has(data.name)) {
      const reason = `${reasonOf(error)}\n${errorOutput.get(data.name) ?? ''}`;
      if (hasFailed) fail(`The process that began with ${processes.get(data.name)[0]}`, reason);
      continue;
    }
    const mark = hasFailed ? '✖' : data.skip ? '-' : '✔';
    const name = names.slice(0, data.nesting + 1).join(' › ');
    const hasFailedChild = error?.failureType === 'subtestsFailed';
    if (unfinished.has(data.name)) result.secondsByFile[data.name] = ms / 1000;
    if (unfinished.delete(data.name)) console.log(`${mark} ${data.name} (${(ms / 1000).toFixed(1)} s)`);
    else if (listsTests) console.log(`${'  '.repeat(data.nesting)}${mark} ${data.name}`);
    if (data.skip) console.log(`- skipped: ${name}${data.skip === true ? '' : ` (${data.skip})`}`);
    if (hasFailed && !hasFailedChild) fail(name, reasonOf(error));
    else if (kind !== 'suite' && !hasFailedChild) result[data.skip || data.todo ? 'skipped' : 'passed']++;
  }

  for (const files of processes.values()) {
    const [first, ...rest] = files.filter((file) => unfinished.has(file));
    if (first) fail(first, `The process ended early. Later files that did not run: ${rest.length}.`);
  }
  return result;
}

/** Returns an error's message and diff, and its stack without Node's internal frames. */
function reasonOf(error) {
  const cause = error?.cause ?? error;
  const describe = (reason) => (reason instanceof Error ? (reason.stack ?? reason.message) : inspect(reason));
  // A property's error has the failed assertion as its cause.
  const text = [cause, cause?.cause ?? []].flat().map(describe).join('\n');
  return text
    .split('\n')
    .filter((line) => !/^ +at .*\(?node:/.test(line))
    .join('\n');
}
