// Compares the findings that the recipient gets with those of the sender.
import { t } from '#translate';
import { instant } from '../log/instant.ts';
import { formatMoment } from '../log/zone.ts';
import type { ListedFinding } from '../protocol/incidents.ts';
import type { SharedFinding } from '../zookeeper/shareManifest.ts';

/**
 * Returns what must be equal for both. `rename` gives the name that a server without a myid has in the zip. A name with
 * a space, such as `the server`, is one of our own.
 */
export function essenceOf(
  { cause, from, to }: ListedFinding,
  rename: (name: string) => string = String,
): SharedFinding {
  return {
    cause: cause.id,
    certainty: cause.certainty,
    servers: cause.servers
      .map(({ myid, node }) => String(myid ?? (node.includes(' ') ? '' : rename(node))))
      .sort(),
    from: new Date(Math.round(from)).toISOString(),
    to: new Date(Math.round(to)).toISOString(),
  };
}

/** The outages of an incident are its servers too. */
const outagesOf = (finding: ListedFinding): string =>
  finding.findingType === 'incident'
    ? finding.outages
        .map(({ myid }) => myid)
        .sort()
        .join()
    : '';

export interface Comparison {
  /** The findings that the zip is about. */
  readonly wanted: readonly ListedFinding[];
  /** All that the sender has. The recipient may get the others too. */
  readonly original: readonly ListedFinding[];
  readonly received: readonly ListedFinding[];
  readonly rename: (name: string) => string;
  /** The only server is named after the folder or the zip, if its myid is unknown. */
  readonly hasOneServer: boolean;
  readonly zone: string;
}

/** Says which findings the recipient will not get as they are, and which the sender does not have. */
export function differences({
  wanted,
  original,
  received,
  rename,
  hasOneServer,
  zone,
}: Comparison): string[] {
  const keyOf = (finding: ListedFinding, name?: typeof rename): string =>
    JSON.stringify(essenceOf(finding, hasOneServer ? () => '' : name)) + outagesOf(finding);
  const receivedKeys = new Set(received.map((finding) => keyOf(finding)));
  const originalKeys = new Set(original.map((finding) => keyOf(finding, rename)));
  const unmatched = new Set(received.filter((finding) => !originalKeys.has(keyOf(finding))));
  const nameOf = ({ title, from }: ListedFinding): string =>
    from === 0 ? title : t('{0} at {1}', title, formatMoment(instant(from), zone).replace(/\.\d+/, ''));
  const texts: string[] = [];
  for (const finding of original.filter((each) => !receivedKeys.has(keyOf(each, rename)))) {
    const other = unmatched.values().find(({ from, to }) => from <= finding.to && to >= finding.from);
    if (other) unmatched.delete(other);
    if (wanted.includes(finding)) texts.push(differenceText(nameOf(finding), finding, other));
  }
  return [...texts, ...[...unmatched].map((finding) => t('Only the recipient gets: {0}', nameOf(finding)))];
}

function differenceText(name: string, finding: ListedFinding, other: ListedFinding | undefined): string {
  if (!other) return t('The recipient will not get: {0}', name);
  if (other.cause.id !== finding.cause.id)
    return t('The recipient gets another cause, {1}, for: {0}', name, other.cause.id);
  if (other.cause.certainty !== finding.cause.certainty)
    return t('The recipient gets another certainty for: {0}', name);
  return t('The recipient gets other times or servers for: {0}', name);
}
