// Turns the catalogue, the Java client's messages, the names in advice and the logged properties into claims.
import { type NameKind, ZOOKEEPER_NAMES } from '../../server/src/advice/names.ts';
import { catalogue } from '../../server/src/formats/zookeeper/catalogue/index.ts';
import type { CatalogueRow } from '../../server/src/formats/zookeeper/catalogue/row.ts';
import { LOGGED_PROPERTIES, type PropertyNames } from '../../server/src/zookeeper/environment.ts';
import { hasChange } from '../../server/src/zookeeper/version.ts';
import type { Claim, Wording } from './check.ts';
import { CLIENT_SAMPLES, isRead, textsWithoutSample } from './clientSamples.ts';
import type { Literals } from './jar.ts';
import { parseStatedVersions } from './versions.ts';
import { canPrint, isCheckable } from './wordings.ts';

/** The literal part of the rows whose templates spell out a value that ZooKeeper computes. */
const LITERAL_PARTS: Readonly<Record<string, string>> = {
  S05: 'Server environment:…',
  R02: 'Peer state changed: …',
  L04: 'Sending {word}',
  L06: 'Sending {word}',
  L17: 'Unexpected exception at …',
  L18: 'Got zxid {zxid} expected {zxid}',
  C17: 'Got user-level KeeperException when processing … Error Path:… Error:…',
  N09b: 'Error accepting new connection: …',
};

/** Classes that a row leaves out, because other programs have one of the same name. */
const MORE_CLASSES: Readonly<Record<string, string>> = { A06c: 'SecurityUtils' };

const WHY_ELSEWHERE: Readonly<Record<string, string>> = {
  E03b: '3.5 builds a longer message from the same literals',
  F01: '3.4 has an exception with the same text',
  'ssl.clientAuth': 'it had no effect at first',
  'snapshot.trust.empty': 'it was unsafe at first',
};

/** Names that are computed, or belong to a class or to another library. */
const NO_LITERAL: ReadonlySet<string> = new Set(['zk_avg_fsynctime', 'AdminServer', 'zk.WithMaxBufferSize']);

const wordingIn = (classes: readonly string[], text: string): Wording => ({
  text,
  isIn: isCheckable(text)
    ? (literals) => classes.some((name) => canPrint(text, literals.get(name) ?? []))
    : undefined,
});

export const claimOfRow = ({ id, kind, classes, templates, versions }: CatalogueRow): Claim => ({
  name: `${id} ${kind}`,
  versions,
  isStated: parseStatedVersions(versions),
  wordings: templates
    .concat(LITERAL_PARTS[id] ?? [])
    .map((text) => wordingIn(classes.concat(MORE_CLASSES[id] ?? []), text)),
  whyElsewhere: WHY_ELSEWHERE[id],
});

/** Whether a class has a name as one literal, or as a prefix such as `zookeeper.ssl.` and the rest. */
function hasName(name: string, literals: Literals): boolean {
  const all = new Set([...literals.values()].flat().map((text) => text.replaceAll('\u0001', '')));
  const forms = [name.replace(/^zk_/, ''), `zookeeper.${name}`, `zookeeper.${name}.`];
  const [, prefix = '', rest] = /^(?:zookeeper\.)?(ssl\.(?:quorum\.)?)(.+)/.exec(name) ?? [];
  return (
    forms.some((form) => all.has(form)) ||
    (rest !== undefined && all.has(`zookeeper.${prefix}`) && all.has(rest))
  );
}

export const claimOfName = (name: string, [kind, ...since]: readonly [NameKind, ...string[]]): Claim => ({
  name: `${kind} ${name}`,
  versions: since.length > 0 ? `${since.join(', ')} and later` : 'all',
  isStated: (version) => since.length === 0 || hasChange(version, since),
  wordings: [
    {
      text: name,
      isIn: kind === 'script' || NO_LITERAL.has(name) ? undefined : (literals) => hasName(name, literals),
    },
  ],
  whyElsewhere: WHY_ELSEWHERE[name],
});

/** Any of a property's names is enough, so this fails for a release that has renamed it. */
export const claimOfProperty = (property: string, { names, since }: PropertyNames): Claim => ({
  name: `logged property ${property}`,
  versions: since === undefined ? 'all' : `${since} and later`,
  isStated: (version) => since === undefined || hasChange(version, [since]),
  wordings: names.map((text) => ({
    text,
    isIn: (literals) => literals.get('Environment')?.includes(text) === true,
  })),
});

const uncheckable = (name: string): Claim => ({ name, versions: '', isStated: undefined, wordings: [] });

export const allClaims = (): Claim[] => [
  ...catalogue.map(claimOfRow),
  ...catalogue.flatMap(({ id, kind, nextLineTemplates }) =>
    nextLineTemplates ? uncheckable(`${id} ${kind}, next line`) : [],
  ),
  ...CLIENT_SAMPLES.map(([versions, ...samples]): Claim => ({
    name: `Java client "${samples[0]}"`,
    versions,
    isStated: parseStatedVersions(versions),
    // A client's lines are read without their class, and a wording that is not read does not count.
    wordings: samples.map((text) => ({
      text,
      isIn: (literals) => isRead(text) && [...literals.values()].some((own) => canPrint(text, own)),
    })),
  })),
  ...textsWithoutSample().map((text) => uncheckable(`Java client "${text}"`)),
  ...Object.entries(ZOOKEEPER_NAMES).map(([name, info]) => claimOfName(name, info)),
  ...Object.entries(LOGGED_PROPERTIES).map(([property, names]) => claimOfProperty(property, names)),
];
