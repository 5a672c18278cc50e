// Judges who was cut off from whom, against the links that the lab disturbed.
import { absent, check, formatFault, harmfulFaults, nameOf, overlaps, SLACK_MS, widened } from './facts.mjs';

/** The faults that hit every link of their servers. */
const OF_ALL_LINKS = ['uplink', 'isolate', 'flap', 'lossy', 'slow-link'];

const isOfNetwork = (cause) => cause?.id.startsWith('network/') ?? false;

/** The servers whose links a finding blames. @param {import('./facts.mjs').Finding} finding @returns {string[]} */
function blamedIn({ cause, outages = [] }) {
  const servers = cause.sides?.cutOff ?? outages.filter(({ fault }) => isOfNetwork(fault));
  return [...new Set(servers.map(nameOf))].sort();
}

/** @type {import('./facts.mjs').Judge} */
export const sides = {
  *stated(finding, { truth }) {
    if (!finding.cause.sides) return;
    const cutOff = finding.cause.sides.cutOff.map(nameOf);
    const quorum = finding.cause.sides.quorum.map(nameOf);
    const disturbed = truth.disturbances.filter((link) => overlaps(widened(link, SLACK_MS), finding));
    const isCut = (one, other) =>
      disturbed.some(({ sender, receiver }) =>
        [one, other].every((end) => end === sender || end === receiver),
      );
    const sound = cutOff.flatMap((one) =>
      quorum.filter((other) => !isCut(one, other)).map((other) => `${one} and ${other}`),
    );
    yield check(
      sound.length === 0,
      `${cutOff.join(', ')} were cut off from ${quorum.join(', ')}`,
      `nothing was between ${sound.join(', nor ')}`,
    );
  },

  *expected(findings, truth, within) {
    for (const fault of harmfulFaults(truth, within).filter(({ name }) => OF_ALL_LINKS.includes(name))) {
      const side = fault.servers.toSorted().join();
      const isNamed = findings.some(
        (finding) => overlaps(finding, widened(fault, SLACK_MS)) && blamedIn(finding).join() === side,
      );
      const statement = `the side of the ${formatFault(fault)}`;
      yield isNamed ? check(true, statement, '') : absent(statement);
    }
  },
};
