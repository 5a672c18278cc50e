import { t } from '#translate';
import { fileOf, isRemainder } from '../../files/partAt.ts';
import { readSyslogLine, syslogMessage } from '../../log/syslogHeader.ts';
import { ATTACHMENT_FORMATS, type AttachmentKind } from '../../zookeeper/attachments.ts';
import { type Attachment, modifiedAt, type RawLine } from '../../files/attachment.ts';
import { linesOfAttachment } from '../../files/attachmentLines.ts';
import { folderOwnerOf } from '../../files/genericFolder.ts';
import { type LogFile, readingProblem } from '../../files/logFile.ts';
import { cached } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { nameOfText } from '../../protocol/documentUris.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import type { Cluster, Server } from '../cluster.ts';
import type { Evidence } from '../evidence.ts';

export type { RawLine };

/** A file collected with the logs, such as `dmesg` output, with the lines that are relevant for its kind. */
export interface AttachedFile {
  readonly uri: string;
  /** The file's name. */
  readonly name: string;
  /** The name with its folder, for messages. */
  readonly label: string;
  /** The server that its name or folder identifies. */
  readonly server: Server | undefined;
  readonly lines: readonly RawLine[];
  /**
   * When the file was last written or copied. This is not evidence. It only dates a finding that has no other
   * time.
   */
  readonly modified: Instant;
}

/** The limit on files read for one kind. System logs have none, because few of their lines are kept. */
const MAX_FILES = 100;
const CONCURRENCY = 4;

/** Reads the files of one kind that were collected with the logs. Skipped files are reported as omissions. */
export async function attachmentsOf(cluster: Cluster, kind: AttachmentKind): Promise<AttachedFile[]> {
  const { omissions, ensemble } = cluster;
  const ofKind = [...ensemble.roster.attachments, ...sharedSyslogs(cluster)].filter(
    (file) => file.kind === kind,
  );
  for (const file of ofKind.filter(({ fitsSeveral }) => fitsSeveral))
    omissions.add(
      t(
        "{0} was not used, because it fits several ensembles. Save it beside its server's log.",
        labelOf(file),
      ),
    );
  const all = ofKind.filter(({ fitsSeveral }) => !fitsSeveral);
  const isLimited = kind !== 'system-log' && all.length > MAX_FILES;
  if (isLimited)
    omissions.add(
      t(
        'Only the newest {0} of {1} files were read: {2}.',
        MAX_FILES,
        all.length,
        ATTACHMENT_FORMATS[kind].title(),
      ),
    );
  return mapConcurrently(isLimited ? await newestFiles(all) : all, CONCURRENCY, async (file) => {
    const { uri, name } = file;
    const label = labelOf(file);
    const { lines, isTruncated } = await contentOf(file).catch((error: unknown) => {
      omissions.add(t('{0}: cannot be read: {1}.', label, readingProblem(error)));
      return { lines: [], isTruncated: false };
    });
    if (isTruncated)
      omissions.add(t('{0} was read only from line {1} on.', label, (lines[0]?.line ?? 0) + 1));
    return { uri, name, label, server: ownerOf(file, cluster), lines, modified: await modifiedOf(file) };
  });
}

function labelOf({ name, path }: Attachment): string {
  const folder = path && folderOwnerOf(path);
  return folder ? `${folder}/${name}` : name;
}

/** Whether a system log of a server's host was collected. No file is read. */
export const hasSystemLog = (server: Server, cluster: Cluster): boolean =>
  [...cluster.ensemble.roster.attachments, ...sharedSyslogs(cluster)].some(
    (file) => file.kind === 'system-log' && ownerOf(file, cluster)?.node === server.node,
  );

/** The hosts' own lines in the syslogs that a server writes to, and in exports. */
const sharedSyslogs = cached(({ otherLogs = [], ensemble: { roster } }: Cluster): Attachment[] =>
  otherLogs
    .map(({ log }) => log)
    .filter(
      ({ uri, recognition }) =>
        recognition.wrapsSyslog ?? (isRemainder(uri) && roster.statedHosts.get(uri)?.length),
    )
    .filter(
      (log) => !roster.attachments.some(({ uri, kind }) => uri === fileOf(log.uri) && kind === 'system-log'),
    )
    .map((log) => ({
      kind: 'system-log',
      margin: '',
      uri: log.uri,
      name: nameOf(log),
      path: log.path,
      read: (use) => log.read(use),
      ...(log.recognition.wrapsSyslog && { textOf: (line: string) => ownTextOf(log, line) }),
    })),
);

const ownTextOf = ({ isOwn, dialect }: LogFile, line: string): string =>
  isOwn?.(line) === false ? '' : (dialect.unwrap?.(line).text ?? line);

const contentOf = cached((file: Attachment) => linesOfAttachment(file));
const modifiedOf = cached((file: Attachment) => modifiedAt(file));

/** Keeps the newest {@link MAX_FILES}. Files with the same time, as in an archive, are ordered by name. */
async function newestFiles(files: readonly Attachment[]): Promise<readonly Attachment[]> {
  const timedFiles = await mapConcurrently(files, CONCURRENCY, async (file) => ({
    file,
    at: await modifiedOf(file),
  }));
  const byName = new Intl.Collator('en', { numeric: true });
  return timedFiles
    .sort((a, b) => a.at - b.at || byName.compare(a.file.name, b.file.name))
    .slice(-MAX_FILES)
    .map(({ file }) => file);
}

/** Reports that a file was not used, because its server is unknown. */
export function reportUnassigned({ label }: Pick<AttachedFile, 'label'>, cluster: Cluster): void {
  if (cluster.members.length > 0)
    cluster.omissions.add(
      t("{0} was not used, because it fits no server. Save it in its server's folder.", label),
    );
}

function ownerOf({ uri }: Attachment, cluster: Cluster): Server | undefined {
  const owner = cluster.ensemble.roster.owners.get(uri)?.node;
  return cluster.members.find(({ node }) => node === owner?.name);
}

/**
 * Finds the one server whose folder, host or pod a text names: `zk-1` in `zk-1-describe.txt`, but not in
 * `zk-10.txt`.
 */
export function serverNamedIn(text: string, cluster: Cluster): Server | undefined {
  const spacedText = spaceWords(text);
  const isNamed = ({ node: name, logs }: Server): boolean => {
    const node = cluster.ensemble.roster.nodes.find((other) => other.name === name);
    const hosts = (node?.addresses ?? []).map((host) => (/^\d/.test(host) ? host : host.split('.', 1)[0]));
    const files = logs.map(({ log }) => /^[^.]*\d(?=\.|$)/.exec(nameOf(log))?.[0]);
    return [name, ...(node?.aliases ?? []), ...hosts, ...files].some(
      (knownName = '') => knownName.length > 1 && spacedText.includes(spaceWords(knownName)),
    );
  };
  return only(cluster.members.filter(isNamed));
}

/** Lowercases a text and surrounds each word with spaces, so that `includes` matches whole words. */
const spaceWords = (text: string): string => ` ${text.toLowerCase().replaceAll(/[^a-z\d]+/g, ' ')} `;

/** Creates evidence from a line that is not a log record. Without `at`, it is shown without a time. */
export const quotedLine = (
  raw: RawLine | undefined,
  title: string,
  { server, at }: { readonly server?: Server | undefined; readonly at?: Instant | undefined } = {},
): Evidence | undefined =>
  raw && {
    uri: raw.uri,
    line: raw.line,
    title,
    quote: {
      text: (at === undefined ? raw.text : withoutDate(raw.text))
        .trim()
        .replaceAll(/\s+/g, ' ')
        .slice(0, 300),
      ...(server && { node: server.node }),
      ...(server?.myid !== undefined && { myid: server.myid }),
      ...(at !== undefined && { instant: at }),
    },
  };

function withoutDate(line: string): string {
  const parts = readSyslogLine(line);
  return parts ? syslogMessage(parts) : line;
}

/** Whether a line is in a file, which has a modification time, and not in a piped or selected text. */
export const isInFile = ({ uri }: RawLine): boolean => nameOfText(uri) === undefined;
