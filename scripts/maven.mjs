// Fetches jars with Maven, which keeps them in its local repository and knows the user's mirrors.

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const CACHE = fileURLToPath(new URL('../node_modules/.cache/maven', import.meta.url));
const GOAL = 'org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath';
const COORDINATE = /^[\w.-]+:[\w.-]+:(?:[\w.-]+|[[(][\w.,-]+[\])])$/;

/**
 * @typedef {object} Options
 * @property {readonly string[]} [exclude] Dependencies to leave out, as `GROUP:ARTIFACT`. `*:*` leaves out all.
 * @property {string} [cache] The folder that remembers the answers.
 * @property {(folder: string) => void} [run] Replaces Maven: reads `pom.xml` in the folder, and writes `jars.txt`.
 */

/**
 * Returns the paths of the artifacts' jars and of their dependencies. Blocks while Maven runs.
 * Only the first call runs it, unless a version is a range, such as `[3.9.0,3.9.2)`.
 * @param {readonly string[]} coordinates Each as `GROUP:ARTIFACT:VERSION`.
 * @param {Options} [options]
 * @returns {string[]}
 */
export function resolveJars(coordinates, { exclude = [], cache = CACHE, run = runMaven } = {}) {
  const pom = writePom(coordinates, exclude);
  const answer = join(cache, `${createHash('sha256').update(pom).digest('hex').slice(0, 16)}.txt`);
  const read = () => readFileSync(answer, 'utf8').trim().split(delimiter);
  const hasRange = coordinates.some((coordinate) => coordinate.includes(','));
  if (!hasRange && existsSync(answer) && read().every((jar) => existsSync(jar))) return read();

  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'project-'));
  try {
    writeFileSync(join(folder, 'pom.xml'), pom);
    run(folder);
    renameSync(join(folder, 'jars.txt'), answer);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw new Error(`Cannot fetch ${coordinates.join(', ')}. ${reason}`, { cause: error });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return read();
}

/**
 * Returns the jars of `resolveJars` as a value for `java -cp`.
 * @param {readonly string[]} coordinates
 * @param {Options} [options]
 * @returns {string}
 */
export function resolveClassPath(coordinates, options) {
  return resolveJars(coordinates, options).join(delimiter);
}

/**
 * @param {readonly string[]} coordinates
 * @param {readonly string[]} exclude
 * @returns {string}
 */
function writePom(coordinates, exclude) {
  const exclusions = exclude.map((name) => `<exclusion>${toElements(name)}</exclusion>`).join('');
  const dependencies = coordinates.map((coordinate) => {
    if (!COORDINATE.test(coordinate))
      throw new Error(`"${coordinate}" is not of the form GROUP:ARTIFACT:VERSION.`);
    return `<dependency>${toElements(coordinate)}<exclusions>${exclusions}</exclusions></dependency>`;
  });
  return `<project><modelVersion>4.0.0</modelVersion>${toElements('log-lens:jars:1')}
<dependencies>${dependencies.join('\n')}</dependencies></project>`;
}

/** @param {string} coordinate */
function toElements(coordinate) {
  const tags = ['groupId', 'artifactId', 'version'];
  return coordinate
    .split(':')
    .map((part, index) => `<${tags[index]}>${part}</${tags[index]}>`)
    .join('');
}

/** @param {string} folder */
function runMaven(folder) {
  const options = ['--batch-mode', '--quiet', '-DincludeScope=runtime', '-Dmdep.outputFile=jars.txt'];
  const { error, status, stdout, stderr } = spawnSync('mvn', [...options, GOAL], {
    cwd: folder,
    encoding: 'utf8',
    env: { MAVEN_OPTS: '-XX:TieredStopAtLevel=1', ...process.env },
    // On Windows, `mvn` is a batch file.
    shell: process.platform === 'win32',
  });
  if (error) throw new Error(`Maven did not start (${error.message}). Install it, and put mvn on the PATH.`);
  if (status !== 0)
    throw new Error(`Maven failed: ${/\[ERROR\] (.+)/.exec(stdout)?.[1] ?? (stderr + stdout).trim()}`);
}
