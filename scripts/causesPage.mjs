// Writes docs/causes.md from the rules of the diagnosis engine.
import { writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { bugGroups } from '../server/src/diagnosis/bugs/index.ts';
import { ruleGroups } from '../server/src/diagnosis/rules/index.ts';
import { proceduresSection } from './proceduresSection.mjs';

const INTRODUCTION = `# Causes

<!-- Generated from server/src/diagnosis/rules by \`npm run docs\`. Do not edit. -->

Every incident and problem names one of these causes, with its evidence and what to do. The steps come from shared [procedures](#procedures). The id is stable, and is \`cause.id\` in JSON.

| Certainty | Reads as | Means |
| --- | --- | --- |
| \`proven\` | a plain statement | A line in the logs states it |
| \`likely\` | "probably" | It is inferred, and the logs have evidence against the most similar other cause |
| \`possible\` | "possibly", or "Cause unknown" | Other causes fit as well |

## Repaired faults

Each run of a server's process is judged by its own lines, so the cause stays when the logs go on past its repair. The answer then says when the fault was fixed, and leaves out the repair steps. In JSON, that time is \`cause.fixedAt\`.

| Fault | Counts as fixed when |
| --- | --- |
| One that prevents joining, such as a wrong address, certificate or myid | The server joins |
| A full heap, or a sync that exceeds \`initLimit\` | A later start logs a higher limit. A restart alone fixes neither |
| Diverged data on one learner | It gets a full snapshot from the leader |
| Any that kept out a server which has still not joined | It has run for three timeouts since a restart, without that fault |

## Accuracy

### Several faults at once

The lab's [chaos mode](../CONTRIBUTING.md#chaos-mode) ran 20 new seeds (101 to 120). Each had two or three faults on three real 3.8.0 servers, with server logs and \`zoo.cfg\` as the only evidence. Every answer was compared with what the lab did, and with the gaps in a client's writes. The results are model-labelled.

| Answer | Means | At the first run |
| --- | --- | --- |
| Right | Nothing is false, and every fault that stopped writes through a server is named | 5 |
| Incomplete | Nothing is false, but such a fault is missing, or its cause is unknown or only "possibly" named | 10 |
| False | A wrong statement, a wrong cause (also with "probably"), or a duration that is more than 5 s off | 5 |

Connection resets, MTU black holes and freezes that last until the logs end were the usual unexplained faults. The machine was overloaded, so a restart often took over 20 s, and many logs end before a repaired server has rejoined.

### Other inputs

Each input was given to \`log-lens incidents\`, and the cause that it named was compared with the known one.

| Inputs | Used to write the rules | Right cause |
| --- | --- | --- |
| 6 faults provoked on real 3.8.0 ensembles | Not before the first run | 6 at the first run |
| 16 public reports, as excerpts of 1 to 12 lines, model-labelled | Not before the first run | 7 at the first run. The others were unexplained |
| 30 public pastes, a third of them from clients, model-labelled | Not before the first run | 19 at the first run. 10 were unexplained, and 1 was a false all-clear |
| 40 more pastes on standard input, 16 from clients, model-labelled | Not before the first run | 19 at the first run. 17 were unexplained, and 4 were false |
| 30 more, after the fixes for those 40 | Not before the first run | 21 at the first run. 8 were unexplained, and 1 was false |
| 30 more, after the fixes for those 30 | Not before the first run | 17 at the first run. 13 were unexplained, and none was false |
| 41 recorded runs of real ZooKeeper 3.8.0 ensembles: provoked faults, and healthy controls | Yes | 41 |
| 32 inputs written after public bug reports, model-labelled | Yes | 32 |
| 36 recorded runs of 3.4.14, 3.5.9, 3.6.4 and 3.9.5, some collected after the repair | Yes | 36 |

Only the first runs indicate what to expect on new logs, and these samples are small. Where a paste shows only a symptom or harmless lines, an answer that says so counts as right. The figures cover only the cause: in those first runs, two answers had unsuitable advice and one a false statement about the impact. The inputs are not part of this repository. See also [what to collect](logs.md#what-to-collect) and [the limits](logs.md#limits).
`;

const KNOWN_BUGS = `## Known bugs

A cause names a known ZooKeeper bug if the logs have its signature: "probably" if the process that logged it has an affected version, and "possibly" if its version is unknown. A bug is never named for a version that has the fix. It is \`cause.knownBug\` in JSON.

A branch that is not under "Fixed in" has the fix only if it began later. The versions are from ZooKeeper's source up to 3.9.5.

- ¹ Versions without the bug log the same, so it is named only for a known version.
- ² Other faults look the same, so it is at most "possibly" named.
`;

const bugRow = ({ id, since, fixedIn, summary, needsVersion, isAmbiguous, doc }) =>
  `| [${id}](https://issues.apache.org/jira/browse/${id}) | ${summary()} | ${doc.signature}${needsVersion ? ' ¹' : ''}${isAmbiguous ? ' ²' : ''} | ${since?.join(', ') ?? 'Any'} | ${fixedIn.join(', ') || 'Intended'} | ${doc.workaround} |\n`;

const bugTable = ([heading, bugs]) =>
  `### ${heading}\n\n| Bug | What goes wrong | Signature | Since | Fixed in | Workaround |\n| --- | --- | --- | --- | --- | --- |\n${bugs.map(bugRow).join('')}`;

/** The whole page: rules, known bugs and procedures. */
export const causesPage = () =>
  [
    INTRODUCTION,
    ...Object.entries(ruleGroups).flatMap(([heading, rules]) => [`## ${heading}\n`, ...rules.map(section)]),
    KNOWN_BUGS,
    ...Object.entries(bugGroups).map(bugTable),
    proceduresSection(),
  ].join('\n');

const section = ({ id, doc: { title, evidence, lookalike, fix } }) =>
  `### ${id}\n\n**${title}.** ${evidence}\n\n${lookalike ? `**Not to be confused with:** ${lookalike}\n\n` : ''}**What to do:** ${fix}\n`;

if (process.argv[1] === fileURLToPath(import.meta.url))
  await writeFile(new URL('../docs/causes.md', import.meta.url), causesPage());
