import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { Certainty, IncidentCause, IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { openForDiagnosis } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { namesMissingIn } from './adviceNames.ts';
import { applyDamage, type DamageName, DAMAGES } from './damage.ts';
import { checkDataSafety } from './dataSafety.ts';
import { checkGuess } from './guesses.ts';
import { LogFolder } from './logFolder.ts';
import { padLogs } from './padding.ts';
import { runCli } from './terminal.ts';

/** File contents by path. */
export type Files = Readonly<Record<string, string>>;
/** Like {@link Files}, with binary files too. */
export type AnyFiles = Readonly<Record<string, string | Buffer>>;

/**
 * Expands short lines into a ZooKeeper server log dated 2026-03-02. A short line looks like
 * `10:00:05.120 WARN Follower: Exception when following the leader`, with optional milliseconds. A line
 * without a time, such as an exception, continues the previous record.
 */
export const serverLog = (myid: number, ...lines: readonly string[]): string =>
  lines
    .flatMap((text) => text.split('\n'))
    .map((line) => {
      const [prefix, time, fraction = '000', level = '', name] =
        /^(\d\d:\d\d:\d\d)(?:\.(\d{3}))? ([A-Z]+) ([\w$]+): /.exec(line) ?? [];
      if (prefix === undefined) return `${line}\n`;
      return `2026-03-02 ${time},${fraction} [myid:${myid}] - ${level.padEnd(5)} [main:${name}@100] - ${line.slice(prefix.length)}\n`;
    })
    .join('');

/** The lines of a process that starts at a whole second, and looks for a leader. */
export const starts = (time: string): string =>
  `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
${time}.200 INFO QuorumPeerMain: Starting quorum peer
${time}.400 INFO QuorumPeer: LOOKING`;

/** The lines of a server that becomes a follower at a whole second. */
export const follows = (time: string): string =>
  `${time} INFO QuorumPeer: FOLLOWING
${time}.300 INFO Learner: Learner received UPTODATE message`;

/** The lines of a server that becomes the leader at a whole second. */
export const leads = (time: string, epoch = 1): string =>
  `${time} INFO QuorumPeer: LEADING
${time}.200 INFO Leader: Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x${epoch}00000000`;

/** A line that shows only that the server is running. */
export const runs = (time: string): string =>
  `${time} INFO NIOServerCnxn: Processing ruok command from /10.0.0.9:40000`;

/**
 * Returns the logs of three servers that start at 10:00:00, elect server 3 and run until 10:05:00. `lines`
 * has the short lines that each logs in between, by myid.
 */
export const ensemble = (lines: { readonly [Id in 1 | 2 | 3]?: readonly string[] } = {}): Files =>
  Object.fromEntries(
    ([1, 2, 3] as const).map((myid) => [
      `zk-${myid}/zookeeper.log`,
      serverLog(
        myid,
        starts('10:00:00'),
        myid === 3 ? leads('10:00:02') : follows('10:00:02'),
        ...(lines[myid] ?? []),
        runs('10:05:00'),
      ),
    ]),
  );

/** Runs `log-lens incidents --json` on some files, and checks that the advice is safe. Lines count from 1. */
export async function diagnose(
  files: AnyFiles,
  options: readonly string[] = ['--zone', 'UTC'],
): Promise<IncidentsAnswer> {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  const { out, err } = await runCli(['incidents', '.', '--json', ...options], {
    cwd: folder.path,
  });
  assert.ok(out.startsWith('{'), err);
  assert.doesNotMatch(out, /The check for \S+ failed/);
  const answer = JSON.parse(out) as IncidentsAnswer;
  for (const finding of [...answer.incidents, ...answer.problems]) {
    checkDataSafety(finding.cause.id, finding.cause.steps);
    checkGuess(finding);
  }
  return answer;
}

/** Returns the answer as views get it, with the statements that the terminal's JSON leaves out. */
export async function answerForViews(files: AnyFiles): Promise<IncidentsAnswer> {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  const settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] };
  return incidents((await openForDiagnosis([folder.path], settings)).snapshot);
}

export interface Expected {
  readonly certainty: Certainty;
  /** The myids of the servers on which the operator has to act. */
  readonly servers?: readonly number[];
  /** Must match the description of the incident or problem. */
  readonly words: RegExp;
  /** Must match the text of one of the evidence lines. */
  readonly evidence: RegExp;
  /** Must match the advice. By default, any advice will do. */
  readonly fix?: RegExp;
  /** Must match the command in one of the steps of the advice. */
  readonly command?: RegExp;
}

/**
 * Checks that an incident or problem has the cause `id`, such as `network/timeout`. Also checks the advice
 * against old ZooKeeper versions, and repeats some cases with padded or damaged logs.
 */
export async function checkDiagnosis(id: string, files: AnyFiles, expected: Expected): Promise<void> {
  const { incidents, problems } = await diagnose(files);
  const all = [...incidents, ...problems];
  const finding = all.find(({ cause }) => cause.id === id);
  assert.ok(finding, `No ${id}, but: ${all.map(({ cause, words }) => `${cause.id}: ${words}`).join('\n')}`);
  const { cause, words, lines } = finding;
  assert.equal(cause.certainty, expected.certainty);
  assert.match(words, expected.words);
  if (cause.certainty === 'likely') assert.match(words, /probably|Cause.* unknown/i);
  if (cause.certainty === 'possible' && id.startsWith('unknown/'))
    assert.match(words, /possibly|Cause.* unknown/i);
  for (const text of [finding.title, finding.brief[0] ?? ''])
    assert.doesNotMatch(text, /(?:probably|possibly).*(?:probably|possibly)/, 'Add the text to hedgedTexts.');
  assert.match(lines.map(({ text }) => text).join('\n'), expected.evidence);
  assert.match(cause.fix ?? '', expected.fix ?? /\w/);
  const { command } = expected;
  if (command)
    assert.ok(
      cause.steps?.some((step) => command.test(step.command ?? '')),
      JSON.stringify(cause.steps),
    );
  if (expected.servers)
    assert.deepEqual(
      cause.servers.map(({ myid }) => myid),
      expected.servers,
    );
  await checkVersions(cause, files);
  await checkPadded(files, all);
  await checkDamaged(files, all);
}

/**
 * One case in this many is repeated as a damaged paste. `DAMAGE_EVERY=1` repeats all of them, and
 * `DAMAGE_SEED` varies the damage.
 */
const DAMAGE_EVERY = Number(process.env['DAMAGE_EVERY'] ?? 4);

/**
 * Checks that copy-and-paste damage leads to no cause of another category, and to no made-up date. Applies
 * to a seeded sample of the cases that have a single log.
 */
async function checkDamaged(
  files: AnyFiles,
  findings: readonly { readonly cause: IncidentCause }[],
): Promise<void> {
  const [[name, text] = [], ...others] = Object.entries(files);
  if (name === undefined || typeof text !== 'string' || others.length > 0 || !text.includes(' [myid:'))
    return;
  const seed = createHash('sha1')
    .update(`${process.env['DAMAGE_SEED'] ?? ''}${text}`)
    .digest()
    .readUInt32LE();
  if (seed % DAMAGE_EVERY !== 0) return;
  const categories = new Set(findings.map(({ cause }) => cause.id.split('/')[0]));
  for (const damage of Object.keys(DAMAGES) as DamageName[]) {
    const { incidents, problems, notes } = await diagnose({ [name]: applyDamage(text, damage, seed) });
    const all = [...incidents, ...problems];
    // An unknown cause, a crash or a failed start only describes what happened, so it is not a wrong cause.
    const wrong = all.filter(
      ({ cause: { id } }) =>
        !/^(?:unknown\/|ended\/(?:start-failed|crashed))/.test(id) && !categories.has(id.split('/')[0]),
    );
    assert.deepEqual(
      wrong.map(({ cause, words }) => `${cause.id}: ${words}`),
      [],
      `With ${damage}: ${wrong[0]?.cause.id}: ${wrong[0]?.words}`,
    );
    assert.doesNotMatch(JSON.stringify([all, notes]), /2000-01-0|1970-01/, `With ${damage}`);
  }
}

/**
 * One case in this many is repeated with padded logs. `PAD_EVERY=1` repeats all of them, and `PAD_SEED`
 * chooses others.
 */
const PAD_EVERY = Number(process.env['PAD_EVERY'] ?? 12);
/** The padding per log. It exceeds what is parsed at both ends, and what one query reads through the cache. */
const PAD_BYTES = 3_000_000;

/** Checks that a seeded sample of cases has the same causes when harmless lines make its logs large. */
async function checkPadded(
  files: AnyFiles,
  findings: readonly { readonly cause: IncidentCause }[],
): Promise<void> {
  const hash = createHash('sha1').update(`${process.env['PAD_SEED'] ?? ''}${JSON.stringify(files)}`);
  if (hash.digest().readUInt32BE() % PAD_EVERY !== 0) return;
  await checkCausesWhenPadded(files, causesOf(findings));
}

const causesOf = (findings: readonly { readonly cause: IncidentCause }[]): string[] =>
  findings.map(({ cause }) => `${cause.id} ${cause.certainty}`);

/** Checks the causes in padded logs, whatever the sample. A cause is written as `network/timeout likely`. */
export async function checkCausesWhenPadded(files: AnyFiles, causes: readonly string[]): Promise<void> {
  const { incidents, problems } = await diagnose(padLogs(files, PAD_BYTES));
  assert.deepEqual(causesOf([...incidents, ...problems]), causes, 'Other causes in large logs.');
}

const OLD_VERSIONS = ['3.4.14', '3.5.9'];
/** Patterns for cause ids and log text that need a newer ZooKeeper, each with the oldest version to check. */
const FIRST_VERSIONS: readonly (readonly [RegExp, string])[] = [
  [/^tls\/(?!client-wrong-port)|reconfiguration|wildcard|NotSslRecordException|AdminServer/, '3.5.9'],
  [/fips-mode|per-server/, '3.9'],
];

/**
 * Checks that advice for an old ZooKeeper version names no setting, script or metric that the version lacks.
 * Runs the case again with that version added to its logs.
 */
async function checkVersions({ id, steps = [] }: IncidentCause, files: AnyFiles): Promise<void> {
  const text = Object.values(files).join('');
  const first = FIRST_VERSIONS.find(([pattern]) => pattern.test(`${id} ${text}`))?.[1] ?? '';
  // Logs that state their version test only that version.
  if (text.includes('zookeeper.version=')) return;
  // Ignore names that occur in the logs, since the version that wrote the logs must have them.
  const unquoted = (names: readonly string[]): string[] => names.filter((name) => !text.includes(name));
  for (const version of OLD_VERSIONS) {
    if (version < first || unquoted(namesMissingIn(version, steps)).length === 0) continue;
    const { incidents, problems } = await diagnose(withVersion(files, version));
    const rerun = [...incidents, ...problems].find(({ cause }) => cause.id === id)?.cause;
    assert.ok(rerun?.steps, `No ${id} on ${version}.`);
    assert.deepEqual(
      unquoted(namesMissingIn(version, rerun.steps)),
      [],
      `${version} lacks these: ${rerun.fix}`,
    );
  }
}

/** Adds a `zookeeper.version` line after each server start, or near the top of a log without a start. */
const withVersion = (files: AnyFiles, version: string): AnyFiles =>
  Object.fromEntries(
    Object.entries(files).map(([name, content]): [string, string | Buffer] => {
      const banner = `$&$1INFO  [main:ZooKeeperServer@100] - Server environment:zookeeper.version=${version}\n`;
      if (typeof content !== 'string') return [name, content];
      const start = /^(.{23} \[myid:\d*\] - ).*Reading configuration from.*\n/gm;
      return [
        name,
        content.replace(
          content.includes('Reading configuration from') ? start : /^(.{23} \[myid:\d*\] - ).*\n(?!\D)/m,
          banner,
        ),
      ];
    }),
  );

/** Checks that no incident or problem has the cause `id`, and that at least one server log was read. */
export async function checkNoDiagnosis(id: string, files: AnyFiles): Promise<void> {
  const { incidents, problems, servers } = await diagnose(files);
  assert.ok(servers > 0, 'No server log was read.');
  const causes: IncidentCause[] = [
    ...incidents.flatMap(({ cause, alsoSeen }) => [cause, ...alsoSeen]),
    ...problems.map(({ cause }) => cause),
  ];
  assert.deepEqual(
    causes.filter((cause) => cause.id === id),
    [],
  );
  await checkPadded(files, [...incidents, ...problems]);
}
