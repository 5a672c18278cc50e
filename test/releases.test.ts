import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { resolveJars } from '../scripts/maven.mjs';
import { check, type Release } from '../scripts/releases/check.ts';
import { claimOfName, claimOfProperty, claimOfRow } from '../scripts/releases/claims.ts';
import { CLIENT_SAMPLES, isRead, textsWithoutSample } from '../scripts/releases/clientSamples.ts';
import { chooseReleases } from '../scripts/releases/fetch.ts';
import { literalsOfClass } from '../scripts/releases/jar.ts';
import { parseStatedVersions } from '../scripts/releases/versions.ts';
import { canPrint } from '../scripts/releases/wordings.ts';
import { catalogue } from '../server/src/formats/zookeeper/catalogue/index.ts';
import { parseVersion } from '../server/src/zookeeper/version.ts';
import { LogFolder } from './support/logFolder.ts';

const release = (name: string, ...literals: string[]): Release => ({
  name,
  version: parseVersion(name) ?? assert.fail(name),
  literals: new Map([['ZooKeeperServer', literals]]),
});

describe('the check of the releases', () => {
  const row = catalogue.find(({ id }) => id === 'N06') ?? assert.fail();
  const rest = [' as it has seen zxid 0x', ' our last zxid is 0x', ' client must try another server'];
  const releases = [
    release('3.9.0', 'Refusing session request for client ', ...rest),
    release('3.9.6', 'Refusing session(0x', ') request for client ', ...rest),
  ];

  it('fails without the new wording of a message', () => {
    assert.deepEqual(check(claimOfRow(row), releases), { verdict: 'passed', failures: [], notes: [] });
    const { failures, notes } = check(claimOfRow({ ...row, templates: row.templates.slice(0, 1) }), releases);
    assert.match(failures.join(), /^N06 .* missing from 3\.9\.6$/);
    assert.match(notes.join(), /GONE/);
  });

  it('fails for a wrong class, and for versions that are too narrow', () => {
    assert.equal(check(claimOfRow({ ...row, classes: ['Leader'] }), releases).verdict, 'failed');
    assert.match(
      check(claimOfRow({ ...row, versions: '3.9.2 and later' }), releases).failures.join(),
      /also in 3\.9\.0$/,
    );
  });

  it('lists what it cannot check', () => {
    for (const claim of [claimOfRow({ ...row, templates: ['…'] }), claimOfName('zkCli.sh', ['script'])]) {
      const { verdict, notes } = check(claim, releases);
      assert.deepEqual([verdict, notes.length], ['not checked', 1]);
    }
  });

  it('takes no longer name for a setting', () => {
    const both = [release('3.5.10', 'zookeeper.maxCnxnsPerHost'), release('3.6.0', 'zookeeper.maxCnxns')];
    assert.equal(check(claimOfName('maxCnxns', ['zoo.cfg', '3.6.0']), both).verdict, 'passed');
    assert.equal(check(claimOfName('maxCnxns', ['zoo.cfg']), both).verdict, 'failed');
  });

  it('accepts each way to build a message, but no added words', () => {
    const prints = (...literals: string[]): boolean =>
      canPrint('Closing session {session} right now', literals);
    for (const value of ['{}', '%s', '\u0001']) assert.ok(prints(`Closing session 0x${value} right now`));
    assert.ok(prints('Closing session 0x', ' right', ' now'));
    assert.ok(!prints('Closing session 0x{} of {} right now'));
    assert.ok(!prints('{}: Closing session 0x{} right now'));
  });

  it('reads stated versions', () => {
    const among = (text: string): string =>
      ['3.4.0', '3.4.14', '3.5.0', '3.6.0']
        .filter((name) => parseStatedVersions(text)?.(release(name).version))
        .join(' ');
    assert.equal(among('3.4.10, 3.5.4 and later; DEBUG from 3.4.0'), '3.4.14 3.6.0');
    assert.equal(among('3.1 to 3.4.6, 3.5.0 and later, with Netty'), '3.4.0 3.5.0 3.6.0');
    assert.equal(among('up to 3.4'), '3.4.0 3.4.14');
    for (const { versions } of catalogue)
      assert.ok(versions.startsWith('patched') || parseStatedVersions(versions), versions);
  });

  it('has a sample of each message of the Java client', () => {
    assert.deepEqual(textsWithoutSample(), []);
    for (const [, ...samples] of CLIENT_SAMPLES)
      for (const sample of samples) assert.ok(isRead(sample), sample);
  });

  it('reads only the string literals of a class', () => {
    // A long, which takes two entries, the texts "a" and "b", and a literal that refers to "b".
    const parts = ['cafebabe000000340006', '050000000000000001', '01000161', '01000162', '080004'];
    assert.deepEqual(literalsOfClass(Buffer.from(parts.join(''), 'hex')), ['b']);
    assert.throws(() => literalsOfClass(Buffer.from('no class file')));
  });

  it('chooses the first and the newest release that can be fetched', () => {
    const versions = [4, 5, 6, 7, 8, 9].flatMap((minor) =>
      [10, 11, 0, 9].map((patch) => `3.${minor}.${patch}`),
    );
    assert.deepEqual(chooseReleases(versions, (name) => name !== '3.4.11').slice(0, 4), [
      '3.4.0',
      '3.4.10',
      '3.5.0',
      '3.5.11',
    ]);
    assert.throws(() => chooseReleases(versions, () => false), /No release of 3\.4/);
  });

  it('finds a new release line by itself, and leaves out those before 3.4', () =>
    assert.deepEqual(
      chooseReleases(['3.10.0', '3.3.6', '3.4.0', '4.0.0'], () => true),
      ['3.4.0', '3.4.0', '3.10.0', '3.10.0', '4.0.0', '4.0.0'],
    ));

  it('fails if a release has renamed a logged property', () => {
    const releases = Object.entries({ '3.9.6': 'os.memory.max', '3.10.0': 'jvm.memory.max' }).map(
      ([name, property]) => ({ ...release(name), literals: new Map([['Environment', [property]]]) }),
    );
    const failuresWith = (...names: string[]): readonly string[] =>
      check(claimOfProperty('maxHeap', { names }), releases).failures;
    assert.deepEqual(failuresWith('os.memory.max', 'jvm.memory.max'), []);
    assert.match(failuresWith('os.memory.max').join(), /missing from 3\.10\.0/);
  });
});

describe('fetching jars', () => {
  it('runs Maven again only if a jar is gone', () => {
    const cache = new LogFolder().path;
    const jar = join(cache, 'b-1.jar');
    let runs = 0;
    const run = (folder: string): void => {
      runs++;
      assert.match(readFileSync(join(folder, 'pom.xml'), 'utf8'), /<artifactId>b</);
      writeFileSync(jar, '');
      writeFileSync(join(folder, 'jars.txt'), jar);
    };
    const resolve = (): string[] => resolveJars(['a:b:1'], { cache, run });
    assert.deepEqual([resolve(), resolve(), runs], [[jar], [jar], 1]);
    rmSync(jar);
    assert.deepEqual([resolve(), runs], [[jar], 2]);
    assert.throws(() => resolveJars(['a:b:<1>'], { cache, run }), /GROUP:ARTIFACT:VERSION/);
  });
});
