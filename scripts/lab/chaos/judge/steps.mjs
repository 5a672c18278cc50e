// Judges the advice for an incident that lasts: it names every server that is out, and its test fails until the repair.
import { absent, check, isOutAtEnd, nameOf, overlaps } from './facts.mjs';
import { openOutages } from './outages.mjs';

/** @param {{ servers?: object[] }} step */
const serversOf = ({ servers = [] }) => servers.map(nameOf);

/** Whether a step's test passes when the logs are collected, or undefined if the truth cannot tell. */
function passesAlready(step, truth) {
  const named = serversOf(step);
  if (named.length === 0 || !step.verifies) return undefined;
  if (step.verifies === 'serving') return !named.some((name) => isOutAtEnd(truth, name));
  return !truth.faults.some(
    ({ isOpen, servers, peer }) => isOpen && [...servers, peer].some((name) => named.includes(name)),
  );
}

/** @type {import('./facts.mjs').Judge} */
export const steps = {
  *stated(finding, { truth }) {
    if (!finding.open || !truth.faults.some((fault) => fault.isOpen && overlaps(fault, finding))) return;
    for (const step of finding.cause.steps ?? []) {
      const passes = passesAlready(step, truth);
      if (passes !== undefined) yield check(!passes, `“${step.words}”`, 'that is so before the repair');
    }
  },

  *expected(findings, truth, within) {
    const lasting = truth.faults.filter(
      (fault) => fault.isOpen && fault.name !== 'client-freeze' && overlaps(fault, within),
    );
    for (const name of new Set(lasting.flatMap(({ servers }) => servers))) {
      if (!isOutAtEnd(truth, name)) continue;
      const advice = findings
        .filter((finding) => openOutages(finding).some((outage) => nameOf(outage) === name))
        .flatMap(({ cause }) => cause.steps ?? []);
      const statement = `the steps name ${name}, which is still out`;
      yield advice.some((step) => serversOf(step).includes(name))
        ? check(true, statement, '')
        : absent(statement);
    }
  },
};
