// Compares the answers about a fault of Kafka with what the lab did. Failures are returned as sentences.

/** @import { Answers, Expected, Truth } from './judge.d.mts' */

/** @param {Answers} answers */
const findingsOf = ({ incidents: { incidents, problems } }) => [...incidents, ...problems];

/** @param {readonly string[]} names @returns {string} */
const list = (names) => `[${names.join(', ')}]`;

/** Whether the names are those of the brokers, one for each. @param {readonly string[]} names @param {readonly string[]} brokers */
const namesEachOnce = (names, brokers) =>
  names.length === brokers.length && brokers.every((broker) => names.some((name) => name.includes(broker)));

/** What must hold whichever logs are given. @param {Answers} answers @param {Truth} truth @param {Expected} expected */
function judgeAnyLogs(answers, { lost, others }, { cause, alsoTrue = [] }) {
  const failures = findingsOf(answers)
    .map((finding) => finding.cause.id)
    .filter((id) => id !== cause && !id.startsWith('unknown/') && !alsoTrue.includes(id))
    .map((id) => `${id} is a wrong cause`);
  failures.push(...(answers.incidents.omissions ?? []));
  const brokers = [...lost, ...others];
  const clients = [...new Set(answers.sessions.sessions.flatMap(({ client }) => client ?? []))];
  // The lab's own sessions have no log, and so at most an address.
  const named = clients.filter((name) => /[a-z]/.test(name));
  if (!namesEachOnce(named, brokers))
    failures.push(`${brokers.length} brokers are the clients ${list(named)}`);
  return failures;
}

/** @param {Answers} answers @param {Truth} truth @param {Expected} expected @returns {string[]} */
export function judgeAllLogs(answers, truth, expected) {
  const failures = judgeAnyLogs(answers, truth, expected);
  const { length } = findingsOf(answers).filter(({ cause }) => cause.id === expected.cause);
  if (length !== 1) failures.push(`${expected.cause} is listed ${length} times`);
  const { incidents } = answers.incidents;
  if (incidents.length > 1) failures.push(`One fault gives ${incidents.length} incidents`);
  const writes = answers.correlation.state?.writes;
  if (writes === (expected.stopsZooKeeper ? 'yes' : 'no')) failures.push(`state.writes is "${writes}"`);
  return failures;
}

/** @param {Answers} answers @param {Truth} truth @param {Expected} expected @returns {string[]} */
export function judgeBrokersLogs(answers, truth, expected) {
  const failures = judgeAnyLogs(answers, truth, expected);
  const findings = findingsOf(answers);
  if (findings.length > 1 || (findings.length === 0 && !expected.isHarmless))
    failures.push(`One fault gives ${findings.length} findings`);
  const { writes, clients } = answers.correlation.state ?? {};
  if (writes !== 'unknown') failures.push(`state.writes is "${writes}"`);
  if (!clients) return [...failures, 'state.clients is missing'];
  for (const key of /** @type {const} */ (['lost', 'others']))
    if (!namesEachOnce(clients[key], truth[key]))
      failures.push(`state.clients.${key} is ${list(clients[key])}, not ${list(truth[key])}`);
  return failures;
}
