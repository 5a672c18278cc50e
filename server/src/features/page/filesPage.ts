import { t } from '#translate';
import { fileOf } from '../../files/partAt.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { type Cell, linkedText, type OutputBlock, type Page, type Phrase } from '../../output/blocks.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { commandLink } from '../../protocol/commandLink.ts';
import type { FileSelection, ListedFile } from '../../protocol/files.ts';
import { PAGE_COMMANDS, type PageTarget } from '../../protocol/page.ts';
import { isZoneMissing, zoneLabel } from '../../protocol/zoneTexts.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { unusedSettingNotes } from '../../workspace/unusedSettings.ts';
import {
  fileCount,
  type FileRow,
  fileRows,
  ownerText,
  remarksOf,
  spanFormat,
  toFileRow,
} from '../logs/fileRows.ts';
import { listFiles } from '../logs/listFiles.ts';

type NameOf = Snapshot['nameOf'];

/**
 * Builds the Files page, with the doubtful files first. With `rotatedWith`, it lists each file of one row.
 * Rejects with the signal's reason.
 */
export async function filesPage(
  snapshot: Snapshot,
  { rotatedWith, notes = [] }: { readonly rotatedWith?: string; readonly notes?: string[] },
  signal?: AbortSignal,
): Promise<Page> {
  const { nameOf, skippedNote } = snapshot;
  const all = await listFiles(snapshot, signal);
  const used = all.filter(({ use }) => use !== 'ignored');
  const folded = fileRows(used);
  const rotated = folded.find((row) => row.files.some(({ uri }) => uri === rotatedWith))?.files;
  const rows = rotated?.map((file) => toFileRow([file])) ?? folded;
  const { caption, spanText } = spanFormat(rotated ?? used, mostCommonZone(await snapshot.ensemble(signal)));
  const table = {
    columns: [t('File'), t('Server'), t('Time zone'), t('Covers'), t('Remarks')],
    rows: rows.map((row) => [
      nameCell(row, nameOf),
      serverCell(row),
      zoneCell(row),
      { time: spanText(row) },
      remarkCell(row),
    ]),
  };
  const noLog = t(
    'No supported log was found. Open a log, or the folder that contains the logs of all servers.',
  );
  const { shown: caveats } = await prepareForDisplay({ list: rotated ? [] : notes }, snapshot);
  return {
    title: t('Files'),
    blocks: [
      ...(rotated ? [] : unusedSettingNotes(snapshot).map((note) => linkedText(doubtPhrase(note)))),
      ...(rows.length > 0
        ? [{ text: caption }, ...zoneLines(rotated ?? used, nameOf), table]
        : [{ text: noLog }]),
      ...(skippedNote === '' ? [] : [{ text: t('{0}.', skippedNote) }]),
      ...(caveats.list.length > 0 ? [{ heading: t('Scope and caveats') }, caveats] : []),
      ...(rotated ? [] : ignoredSection(all, nameOf)),
    ],
  };
}

const selectionOf = (files: readonly ListedFile[]): FileSelection => ({ uris: files.map(({ uri }) => uri) });

const doubtPhrase = (text: string): Phrase => ({ text: `⚠ ${text}`, isDoubt: true });

/** Returns a line for each assumed time zone, with links that correct all of its files at once. */
function zoneLines(files: readonly ListedFile[], nameOf: NameOf): OutputBlock[] {
  const assumed = files.filter(
    ({ zone, suggestedZone }) => zone?.assumed && (isZoneMissing(zone) || suggestedZone !== undefined),
  );
  const groups = Map.groupBy(
    assumed,
    ({ zone, suggestedZone = '' }) => `${zoneLabel(zone?.name ?? '')}\n${suggestedZone}`,
  );
  return [...groups].map(([key, group]) => {
    const [zone = '', suggested = ''] = key.split('\n');
    const selection = selectionOf(group);
    const text =
      group.length === 1
        ? t('No time zone found for {0}. Assuming {1}.', nameOf(selection.uris.join()), zone)
        : t('No time zone found for {0} logs. Assuming {1}.', group.length, zone);
    const suggestion = {
      text: t('Use {0} for {1}', zoneLabel(suggested), fileCount(group.length)),
      link: commandLink(PAGE_COMMANDS.setClock, { ...selection, zone: suggested }),
    };
    const change = { text: t('Set the Clock…'), link: commandLink(PAGE_COMMANDS.setClock, selection) };
    return linkedText(doubtPhrase(text), ...(suggested === '' ? [] : [suggestion, { text: '·' }]), change);
  });
}

function nameCell({ uri, use, files }: FileRow, nameOf: NameOf): Cell {
  if (files.length > 1) {
    const target: PageTarget = { is: 'files', rotatedWith: uri };
    const text = t('{0} and {1} more', nameOf(uri), files.length - 1);
    return linkedText({ text, link: commandLink(PAGE_COMMANDS.showPage, target) });
  }
  const link =
    use === 'unread' ? undefined : commandLink(PAGE_COMMANDS.openLine, { uri: fileOf(uri), line: 0 });
  return linkedText({ text: nameOf(uri), link });
}

function serverCell(row: FileRow): Cell {
  const { uri, use, server, client, files } = row;
  if (use === 'unread' || use === 'notes') return '';
  // An assignment applies to a whole file, and would join all the servers in it.
  const link = fileOf(uri) === uri ? commandLink(PAGE_COMMANDS.assignServer, selectionOf(files)) : undefined;
  const tooltip = server ? t('{0}: {1}', server.node, server.reason) : client;
  return linkedText({ text: ownerText(row) || t('unknown'), link, tooltip });
}

function zoneCell({ use, zone, files }: FileRow): Cell {
  if (!zone) return use === 'log' ? t('no dates') : '';
  const link = commandLink(PAGE_COMMANDS.setClock, selectionOf(files));
  return linkedText(
    { text: zoneLabel(zone.name), link, tooltip: zone.reason },
    { text: zone.brief, tooltip: zone.reason, isDoubt: isZoneMissing(zone) },
  );
}

const remarkCell = (row: FileRow): Cell =>
  linkedText({ text: remarksOf(row).join(t('; ')) }, ...row.doubts.map(doubtPhrase));

function ignoredSection(files: readonly ListedFile[], nameOf: NameOf): OutputBlock[] {
  const list = files.flatMap(({ uri, use, remark = '' }) =>
    use === 'ignored' ? t('{0}: {1}', nameOf(uri), remark) : [],
  );
  return list.length === 0
    ? []
    : [{ appendix: t('Ignored: {0}', fileCount(list.length)), blocks: [{ list }] }];
}
