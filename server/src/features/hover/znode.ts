import { t } from '#translate';
import { chrootsOf, findBySuffix, fullPathsOf } from '../../facts/znodes/chroots.ts';
import { findStoredZnode, instantInData } from '../../facts/znodes/collectedData.ts';
import {
  chooseHistory,
  MAX_SEARCHED_BYTES,
  type TransactionHistory,
  partialHistoryNote,
  type ZnodeEvent,
} from '../../facts/znodes/transactionHistory.ts';
import {
  type AclChange,
  formatAcl,
  readZnodeHistory,
  type ZnodeHistory,
} from '../../facts/znodes/znodeHistory.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { formatMoment } from '../../log/zone.ts';
import { formatDataSize } from '../../protocol/dataSize.ts';
import { zoneLabel } from '../../protocol/zoneTexts.ts';
import { dataCopiesOf } from '../../workspace/dataCopies.ts';
import type { AddressBook } from '../../workspace/nodes/addressBook.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { formatSessionId } from '../../zookeeper/ids.ts';
import type { Card, PopupRow } from './popup.ts';

export interface ZnodeCard {
  readonly card: Pick<Card, 'rows' | 'remark' | 'notes'>;
  /** The path with its chroot. */
  readonly fullPath?: string | undefined;
  readonly key?: KeyEvent | undefined;
}

interface KeyEvent {
  readonly event: ZnodeEvent;
  readonly linkText: string;
}

/** Finds what the data of a log's ensemble shows about a path. It has no rows if it shows nothing. */
export async function znodeCard(path: string, all: Snapshot, uri: string): Promise<ZnodeCard> {
  await all.ensemble();
  const snapshot = all.forLog(uri);
  // The same path is another znode in each ensemble.
  if (snapshot.knownEnsembles.length > 1) return { card: { rows: [] } };
  const ensemble = await snapshot.ensemble();
  const transactions = await chooseHistory(await snapshot.datedLogs(), MAX_SEARCHED_BYTES);
  const client = ensemble.clients?.find(({ log }) => log.uri === uri);
  const chroots = client ? chrootsOf(client) : [];
  const mayHaveChroot = chroots.length === 0 && (client ?? all.otherLogs.find((log) => log.uri === uri));
  const notes = [partialHistoryNote(transactions)];
  const matches: ZnodeMatch[] = [];
  try {
    for (const fullPath of fullPathsOf(path, chroots)) {
      const match = await lookUp(fullPath, transactions, snapshot);
      if (match.rows.length > 0) matches.push(match);
    }
    const longer =
      matches.length === 0 &&
      mayHaveChroot &&
      (await findBySuffix(path, transactions, dataCopiesOf(snapshot)));
    if (longer) {
      matches.push(await lookUp(longer, transactions, snapshot));
      notes.push(t('This log shows no chroot. This is the only znode found whose path ends in {0}.', path));
    }
  } catch {
    // An unreadable transaction log is reported in the list of files.
    return { card: { rows: [] } };
  }
  const [match, ...others] = matches;
  if (others.length > 0)
    notes.push(
      t(
        'Under another chroot of this client, the path means {0}.',
        others.map(({ fullPath }) => fullPath).join(t(', ')),
      ),
    );
  return {
    key: match?.key,
    fullPath: match?.fullPath,
    card: {
      rows: match?.rows ?? [],
      ...(match && { remark: zoneLabel(mostCommonZone(ensemble)) }),
      notes: notes.filter((note) => note !== undefined),
    },
  };
}

type ZnodeMatch = Omit<ZnodeCard, 'card'> & { readonly rows: PopupRow[] };

/** Reads the history of a znode. Snapshots are read only if the transactions lack its creation. */
async function lookUp(
  fullPath: string,
  transactions: TransactionHistory,
  snapshot: Snapshot,
): Promise<ZnodeMatch> {
  const ensemble = await snapshot.ensemble();
  let history = await readZnodeHistory(fullPath, transactions);
  const stored = history.creation ? undefined : await findStoredZnode(fullPath, dataCopiesOf(snapshot));
  // Before 3.6, only its owner shows that a znode went with a session.
  if (stored?.owner && !history.deletion)
    history = await readZnodeHistory(fullPath, transactions, stored.owner);
  const zone = mostCommonZone(ensemble);
  const rows = znodeRows(history, zone, ensemble.addresses);
  if (stored) {
    const { created, modified, owner, dataBytes, children } = stored;
    const time = (ms: number): string =>
      formatMoment(instantInData(ms, transactions.logs), zone).slice(0, 19);
    const client = owner && ensemble.addresses.withClientNames(formatSessionId(owner));
    if (client) rows.unshift([t('Created (ephemeral)'), t('{0} by {1}', time(created), client)]);
    else if (created > 0) rows.unshift([t('Created'), time(created)]);
    if (!history.write && modified > created) rows.push([t('Data set'), time(modified)]);
    rows.push([stored.snapshot, t('{0} of data · children: {1}', formatDataSize(dataBytes), children)]);
  }
  return { fullPath, rows, key: keyEventOf(history) };
}

/** Describes who created, changed and deleted a znode. Empty if the transactions show nothing about it. */
function znodeRows(history: ZnodeHistory, zone: string, addresses: AddressBook): PopupRow[] {
  const { creation, creations, deletion, write, writes, aclChanges, parentAclChanges, children } = history;
  const time = ({ at }: ZnodeEvent): string => formatMoment(at, zone).slice(0, 19);
  const by = (event: ZnodeEvent): string =>
    event.session === '0x0'
      ? t('{0} by the servers', time(event))
      : t('{0} by {1}', time(event), addresses.withClientNames(event.session));
  const aclText = (change: AclChange | undefined): string | undefined =>
    change && `${by(change)} · ${formatAcl(change.acl)}`;
  const deletionText = (event: NonNullable<typeof deletion>): string => {
    if (event.end === 'expired') return t('{0}, when its session expired', time(event));
    if (event.end === 'closed') return t('{0}, when its session was closed', time(event));
    return creation?.isEphemeral && creation.session !== event.session
      ? t('{0}, which did not own it', by(event))
      : by(event);
  };
  const lastOf = (count: number, event: ZnodeEvent): string =>
    count === 1 ? by(event) : t('{0} times, last {1}', count, by(event));
  const rows: [string, string | undefined][] = [
    [
      creation?.isEphemeral ? t('Created (ephemeral)') : t('Created'),
      creation && lastOf(creations, creation),
    ],
    [t('Deleted'), deletion && deletionText(deletion)],
    [t('ACL set'), aclText(aclChanges.at(-1))],
    [t("Parent's ACL set"), aclText(parentAclChanges.at(-1))],
    [t('Data set'), write && lastOf(writes, write)],
    [
      t('Children'),
      children.created + children.deleted === 0
        ? undefined
        : t('{0} created, {1} deleted', children.created, children.deleted),
    ],
    [t('Newest child'), children.lastCreation && by(children.lastCreation)],
  ];
  return rows.flatMap(([label, value]): PopupRow[] => (value === undefined ? [] : [[label, value]]));
}

/** Returns the event that most likely matters: the deletion, else a change of an ACL, else the creation. */
function keyEventOf({
  deletion,
  aclChanges,
  parentAclChanges,
  creation,
}: ZnodeHistory): KeyEvent | undefined {
  const aclChange = aclChanges.at(-1) ?? parentAclChanges.at(-1);
  if (deletion) return { event: deletion, linkText: t('Correlate the deletion') };
  if (aclChange) return { event: aclChange, linkText: t('Correlate the ACL change') };
  return creation && { event: creation, linkText: t('Correlate the creation') };
}
