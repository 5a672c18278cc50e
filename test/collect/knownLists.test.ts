// Holds the lists of what `collect.sh` copies against what the engine reads. The lab runs the script itself.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { fileURLToPath } from 'node:url';
import { ZOOKEEPER_NAMES } from '../../server/src/advice/names.ts';
import { CONFIGURATION_FILES } from '../../server/src/formats/layouts/configuration.ts';
import { TIMINGS } from '../../server/src/workspace/nodes/clusterFiles.ts';
import { ATTACHMENT_FORMATS } from '../../server/src/zookeeper/attachments.ts';
import { pathsUnder } from '../support/platform.ts';

const SOURCE = fileURLToPath(new URL('../../server/src', import.meta.url));
const script = readFileSync(join(SOURCE, 'collect/collect.sh'), 'utf8');

/** Returns one of the script's lists as the alternatives of a pattern. */
function list(name: string): string {
  const words = new RegExp(`^${name}='([^']+)'`, 'm').exec(script)?.[1];
  assert.ok(words, `The script has no ${name}`);
  return `(?:${words.split(/\s+/).join('|')})`;
}

const knownKey = new RegExp(`^${list('KNOWN_KEYS')}$`);
const isPassword = (key: string): boolean => key.endsWith('.password');

/** Finds the keys of zoo.cfg that the engine names in a lookup. */
function keysInSource(): string[] {
  const lookup = /(?:\bvalues\.(?:get|has)\(|\bconfigEvidence\(\w+, )'([^']+)'/g;
  return pathsUnder(SOURCE)
    .filter((path) => path.endsWith('.ts'))
    .map((path) => readFileSync(join(SOURCE, path), 'utf8'))
    .filter((text) => /\b(?:settings|settingsOf|ZooCfg|configEvidence|configFilesOf)\b/.test(text))
    .flatMap((text) => [...text.matchAll(lookup)].map(([, key = '']) => key));
}

describe('what the collecting script copies', () => {
  it('has every key of zoo.cfg that the engine reads', () => {
    const keys = [...keysInSource(), ...TIMINGS, 'server.12', 'group.1', 'weight.12'];
    assert.ok(keys.includes('sslQuorum') && keys.includes('oraclePath'), keys.join(' '));
    assert.deepEqual(
      keys.filter((key) => !knownKey.test(key)),
      [],
    );
  });

  it('has every key of zoo.cfg that advice names, except passwords', () => {
    for (const [name, [kind]] of Object.entries(ZOOKEEPER_NAMES)) {
      const key = name === 'authProvider' ? 'authProvider.1' : name;
      if (kind === 'zoo.cfg') assert.equal(knownKey.test(key), !isPassword(key), key);
    }
  });

  it('has no key that holds a secret, and none that only resembles a known one', () => {
    const keys = [
      'DigestAuthenticationProvider.superDigest',
      'ssl.quorum.keyStore.password',
      'metricsProvider.ssl.keyStore.password',
      'server.key',
      'tickTimeToken',
    ];
    for (const key of keys) assert.doesNotMatch(key, knownKey);
    assert.doesNotMatch(list('KNOWN_KEYS'), /\.[*+]/);
  });

  it('has the value of every property that the script follows', () => {
    const knownArgument = new RegExp(`^${list('KNOWN_ARGUMENTS')}$`);
    const followed = [...script.matchAll(/(?<= )(-D[\w.]+=)\*/g)].map(([, name]) => `${name}/a/b`);
    assert.ok(followed.includes('-Duser.timezone=/a/b'), followed.join(' '));
    for (const argument of followed) assert.match(argument, knownArgument);
    assert.doesNotMatch('-Dlog4j.configuration=https://app:tulip@example.test/a', knownArgument);
  });

  it('has every line of a crash report that the engine reads', () => {
    const knownLine = new RegExp(`^${list('KNOWN_CRASH_LINES')}`);
    const argumentLine = new RegExp(`^${list('ARGUMENT_LINES')}`);
    // The script keeps the comments with which a report begins.
    const needles = ATTACHMENT_FORMATS['jvm-crash'].needles.filter((needle) => needle !== '# ');
    const banners = [
      '---------------  S U M M A R Y ------------',
      '---------------  T H R E A D  ---------------',
    ];
    for (const line of [...needles, ...banners])
      assert.ok(knownLine.test(line) || argumentLine.test(line), line);
  });

  it('has every logging configuration that the engine reads', () => {
    const names = /for file in (.*); do add_logging/.exec(script)?.[1]?.split(' ');
    for (const name of CONFIGURATION_FILES) assert.ok(names?.includes(name), name);
  });
});
