// Carries out advice literally, like an operator who does what it says and nothing else.
// Every sentence that asks for something must be covered by the step's command, or by a handler in
// sentenceHandlers.mjs or dataHandlers.mjs.
import { MAX_GAP_MS } from './checks.mjs';
import { dataHandlers } from './dataHandlers.mjs';
import { PLACEHOLDERS, sentenceHandlers, runOnEach } from './sentenceHandlers.mjs';
import { poll } from './wait.mjs';

/**
 * @typedef {import('./server.mjs').Server} Server
 * @typedef {object} Task The context that handlers get for one step of the advice.
 * @property {import('./runFault.mjs').Lab} lab
 * @property {string} words the text of the step
 * @property {number} since when the first step of the advice began
 * @property {string[]} faulty the names of the servers that the cause is about
 * @property {Server[]} servers the servers that the step applies to, in order
 * @property {(ownCommand?: string) => string | undefined} takeCommand returns the step's command once,
 *   and the caller must run it. Returns `ownCommand` if there is none or it was already taken.
 * @property {(action: () => unknown) => void} defer defers an action until the last step is done
 * @property {import('./dataHandlers.mjs').Notes} notes what the operator has written down so far
 *
 * @typedef {object} SentenceHandler How to carry out one kind of sentence.
 * @property {RegExp} sentence
 * @property {(task: Task, ...groups: string[]) => unknown} act gets the regex groups; throws if it fails
 */

/** A sentence that begins like this only explains something, unless it also matches REQUIREMENT. */
const STATEMENT = /^(?:A|An|The|This|That|It|Its|Their|No|Writes|Clients|Later|Without|zk\w+\.sh|\w+ shows) /;
const REQUIREMENT = /^It worked if|\b(?:must|needs?|should|has to|have to)\b/;

/** @param {string} words @returns {string[]} */
const sentencesOf = (words) => words.replace(/[“”]/g, '').split(/(?<=\.) (?=\S)/);

/** @param {string} sentence @returns {boolean} */
const isStatement = (sentence) => STATEMENT.test(sentence) && !REQUIREMENT.test(sentence);

/** @param {SentenceHandler[]} faultHandlers @returns {SentenceHandler[]} */
const withCommonHandlers = (faultHandlers) => [...faultHandlers, ...dataHandlers, ...sentenceHandlers];

/**
 * Returns the sentences of the advice that neither a handler nor a command can cover, without running anything.
 * @param {import('./diagnose.mjs').Step[]} steps
 * @param {SentenceHandler[]} faultHandlers
 * @returns {string[]}
 */
export function findUnhandled(steps, faultHandlers) {
  const handlers = withCommonHandlers(faultHandlers);
  return steps.flatMap(({ words, command }) =>
    sentencesOf(words)
      .filter((text) => !isStatement(text) && !handlers.some(({ sentence }) => sentence.test(text)))
      .slice(command ? 1 : 0),
  );
}

/**
 * Carries out the steps of a cause in order, and stops at the first that fails.
 * @param {import('./diagnose.mjs').Cause} cause
 * @param {import('./runFault.mjs').Lab} lab
 * @param {SentenceHandler[]} faultHandlers for sentences that need knowledge of this fault
 * @returns {Promise<{ startedSteps: { from: number, risk?: string }[], failure?: string }>}
 */
export async function followAdvice(cause, lab, faultHandlers) {
  const startedSteps = [];
  const deferred = [];
  const faulty = cause.servers.map(({ node }) => node);
  const handlers = withCommonHandlers(faultHandlers);
  const notes = { znodes: new Map() };
  if (!cause.steps?.length) return { startedSteps, failure: 'The cause has no steps' };
  for (const [index, step] of cause.steps.entries()) {
    if (notes.skipsToEnd && index < cause.steps.length - 1) continue;
    if (notes.skipsNext) {
      notes.skipsNext = false;
      continue;
    }
    notes.skipsToEnd = false;
    notes.skipsStep = false;
    console.log(`  ${index + 1}. ${step.words}${step.risk ? ` [${step.risk}]` : ''}`);
    if (step.command) console.log(`     $ ${step.command}`);
    const from = Date.now();
    await awaitNextWrite(lab.workload);
    startedSteps.push({ from, risk: step.risk });
    try {
      const servers = (step.servers ?? cause.servers).map(({ node }) => lab.ensemble.serverNamed(node));
      const defer = (action) => deferred.push(action);
      const context = { lab, servers, faulty, defer, notes, since: startedSteps[0].from };
      await carryOut(step, context, handlers);
      if (index === cause.steps.length - 1) for (const action of deferred) await action();
    } catch (error) {
      return { startedSteps, failure: `Step ${index + 1}: ${error.message}` };
    }
  }
  return { startedSteps };
}

/**
 * Waits for the next write unless writes have stopped, so that a gap in writes is blamed on the right step.
 * @param {import('./workload.mjs').Workload} workload
 */
async function awaitNextWrite({ writes }) {
  const count = writes.length;
  await poll(() => writes.length > count || Date.now() - (writes.at(-1) ?? 0) > MAX_GAP_MS, Infinity);
}

/**
 * @param {import('./diagnose.mjs').Step} step
 * @param {Omit<Task, 'words' | 'takeCommand'>} context
 * @param {SentenceHandler[]} handlers
 */
async function carryOut({ words, command }, context, handlers) {
  // The lab has collected the logs already.
  let pendingCommand = command?.startsWith('log-lens collect ')
    ? undefined
    : command?.replace(/\b[A-Z_]{4,}\b/g, (name) => PLACEHOLDERS[name] ?? name);
  const takeCommand = (ownCommand) => {
    const taken = pendingCommand ?? ownCommand;
    pendingCommand = undefined;
    return taken;
  };
  const task = { ...context, words, takeCommand };
  for (const sentence of sentencesOf(words)) {
    const handler = handlers.find((candidate) => candidate.sentence.test(sentence));
    if (handler) await handler.act(task, ...handler.sentence.exec(sentence).slice(1));
    else if (isStatement(sentence)) continue;
    else if (pendingCommand) await runOnEach(task);
    else throw new Error(`The lab cannot carry out "${sentence}"`);
    if (context.notes.skipsToEnd || context.notes.skipsStep) return;
  }
  if (pendingCommand) await runOnEach(task);
}
