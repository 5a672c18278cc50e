// `npm run releases -- [VERSION…]`: see README.md.
import { parseVersion } from '../../server/src/zookeeper/version.ts';
import { check, type Release } from './check.ts';
import { allClaims } from './claims.ts';
import { chooseReleases, fetchJar, inOrder, listVersions } from './fetch.ts';
import { literalsOfJar } from './jar.ts';

const reasonOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

function isAvailable(version: string): boolean {
  try {
    fetchJar(version);
    return true;
  } catch (error) {
    console.error(reasonOf(error));
    return false;
  }
}

async function checkReleases(more: readonly string[]): Promise<number> {
  if (!more.every((name) => parseVersion(name))) throw new Error('Usage: npm run releases -- [VERSION…]');
  const published = inOrder(listVersions());
  const names = inOrder([...chooseReleases(published, isAvailable), ...more]);
  const releases: Release[] = [];
  for (const name of names) {
    const version = parseVersion(name);
    if (version) releases.push({ name, version, literals: await literalsOfJar(fetchJar(name)) });
  }
  const results = allClaims().map((claim) => check(claim, releases));
  console.log('Not checked:');
  for (const note of results.flatMap(({ notes }) => notes)) console.log(`  ${note}`);
  console.log(`\nReleases: ${names.join(', ')}. The newest published one is ${published.at(-1)}.`);
  for (const failure of results.flatMap(({ failures }) => failures)) console.log(`FAILED ${failure}`);
  const count = (wanted: string): number => results.filter(({ verdict }) => verdict === wanted).length;
  console.log(`${count('not checked')} not checked, ${count('passed')} passed, ${count('failed')} failed`);
  return count('failed') > 0 ? 1 : 0;
}

process.exitCode = await checkReleases(process.argv.slice(2)).catch((error: unknown) => {
  console.error(reasonOf(error));
  return 2;
});
