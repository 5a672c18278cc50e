import type { CollectedFile } from './groups.ts';
import { hostWords, withoutCopyMark } from './hostWords.ts';
import {
  countOtherAddresses,
  haveOtherHostNames,
  type Identity,
  identityOf,
  isLoopbackIp,
  shareHost,
  shareNetwork,
} from './identity.ts';

/** A log with its rotated files. */
interface Series extends Identity {
  readonly logs: readonly CollectedFile[];
  readonly from: number;
  readonly to: number;
  /** The words in its folder's name and its own that may identify its host. */
  readonly label: string;
}

/** A log that begins within this time of another one's end continues it, in ms. */
const CONTINUATION_MS = 60_000;
/** How many sets, and how many of the latest logs of each, a log is compared with. */
const MAX_COMPARED = 32;

/**
 * Divides the server logs of one myid into sets that evidence links, oldest first. If there are several sets,
 * it is a guess that one server wrote them. `peerAddresses` lists the addresses in each other server's logs.
 */
export function linkedLogs(
  logs: readonly CollectedFile[],
  peerAddresses: () => readonly (readonly string[])[],
): CollectedFile[][] {
  const dated = logs.filter(({ activity, assignedTo }) => activity && assignedTo === undefined);
  const rotations = [
    ...Map.groupBy(dated, ({ stem, uri, hasAdoptedStem }) => (hasAdoptedStem ? uri : stem)).values(),
  ];
  if (rotations.length < 2) return rotations;
  const peers = peerAddresses();
  const sets: Series[][] = [];
  for (const series of rotations.map(seriesOf).sort((a, b) => a.from - b.from)) {
    const linked = sets
      .slice(-MAX_COMPARED)
      .filter((set) => set.slice(-MAX_COMPARED).some((earlier) => areLinked(earlier, series, peers)));
    const [first, ...others] = linked;
    for (const set of others) sets.splice(sets.lastIndexOf(set), 1);
    if (first) first.push(...others.flat(), series);
    else sets.push([series]);
  }
  return sets.map((set) => set.flatMap((series) => series.logs));
}

function seriesOf(logs: readonly CollectedFile[]): Series {
  const { name = '', fileName = '' } = logs[0] ?? {};
  // A browser puts the downloads from all hosts into one folder.
  const folder = withoutCopyMark(fileName) === fileName ? name : '';
  return {
    ...identityOf(logs.flatMap(({ facts }) => facts)),
    logs,
    from: Math.min(...logs.map(({ activity }) => activity?.from ?? Infinity)),
    to: Math.max(...logs.map(({ activity }) => activity?.to ?? -Infinity)),
    label: hostWords(folder).join() || hostWords(fileName).join(),
  };
}

function areLinked(earlier: Series, later: Series, peers: readonly (readonly string[])[]): boolean {
  const isOtherHost = haveOtherHostNames(earlier, later);
  const addresses = earlier.addresses.filter((address) => !(isOtherHost && isLoopbackIp(address)));
  const knowsBoth = (known: readonly string[]): boolean =>
    shareHost(known, addresses) && shareHost(known, later.addresses);
  if (shareHost(addresses, later.addresses) || peers.some(knowsBoth)) return true;
  if (isOtherHost) return false;
  const hasMoved =
    countOtherAddresses(addresses, later.addresses) > 0 && !shareNetwork(addresses, later.addresses);
  const continues = later.from - earlier.to < CONTINUATION_MS;
  // The pods of two ensembles may have the same names.
  if (shareHost(earlier.hostNames, later.hostNames)) return !hasMoved || continues;
  return !hasMoved && (continues || (earlier.label !== '' && earlier.label === later.label));
}
