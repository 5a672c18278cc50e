import { t } from '#translate';
import type { Dialect, FileHead, LogFormat, Recognition } from '../../log/format.ts';
import { clientReader } from '../clients/reader.ts';
import { interpretationsOf } from '../layouts/index.ts';
import type { LineNormaliser, UsualLevel } from '../layouts/normalise.ts';
import { normalisedDialect } from '../layouts/normalisedDialect.ts';
import { recogniseSources, type SourceLog } from '../sources.ts';
import { auditDialect, auditShare } from './audit.ts';
import { classify } from './classify.ts';
import { cluesIn } from './clues.ts';
import { coloursOf } from './colours.ts';
import { connectionReader } from './connections.ts';
import { headerFinder, headerShape, levelAt } from './header.ts';
import { idsOn } from './ids.ts';
import { isMostlyServer, isClientLog, recogniseLayout, withoutLoadedClasses } from './recognise.ts';
import { readRecords } from './records.ts';
import { searchTexts } from './searchTexts.ts';
import { messageReader } from './serverMessages/index.ts';
import { serverReader } from './servers.ts';
import { hasServerSign } from './serverSigns.ts';
import { sessionReader } from './sessions.ts';
import { sharedEventReader } from './sharedEvents.ts';
import { stepAt } from './startupSteps.ts';
import { tokensOf } from './tokens.ts';

/** The share of timestamped lines that must be audit events in an audit log. */
const MIN_AUDIT_SHARE = 0.5;

const MARKS = ['[myid', 'zookeeper.server.', 'o.a.z.s', 'QuorumPeer', 'ZooKeeperServer', 'ServerCnxn'];

/** Files with the same default layout share one dialect, so that a batch of them is recognised once. */
const defaultDialects = new Map<string, Dialect>();

/** Logs of ZooKeeper servers, 3.3 to 3.9, written by log4j 1.2, log4j 2 or logback, and their audit logs. */
export const zookeeper: LogFormat = {
  id: 'zookeeper',
  languageId: 'zookeeper-log',
  title: 'ZooKeeper server log',
  shortTitle: 'server log',
  marks: MARKS,
  ownFiles: /^zookeeper(?:-[^.]{0,80}-server-.{1,200})?\.log/,
  recognise(head: FileHead): Recognition {
    const { confidence, reason, name, isPartialMatch } = recogniseLayout(head);
    if (name !== undefined) {
      const server = defaultDialects.get(name) ?? serverDialect(name);
      defaultDialects.set(name, server);
      const dialect = isClientLog(head.lines) ? { ...server, clients: clientReader } : server;
      return { format: zookeeper, confidence, reason, dialect };
    }
    const share = auditShare(head);
    if (share < MIN_AUDIT_SHARE)
      return (
        recogniseOtherLayout(head) ??
        (isPartialMatch ? undefined : unknownLayout(head)) ?? { format: zookeeper, confidence, reason }
      );
    return {
      format: zookeeper,
      confidence: 0.6 + 0.4 * share,
      reason: t('{0}% of the timestamped lines are audit events', Math.round(100 * share)),
      dialect: auditDialect,
    };
  },
};

/**
 * Matches a level, or a word that servers log often. GC logs have neither, and trying to learn their layout
 * would waste 50 ms each.
 */
const SERVER_LOG_HINT =
  /FATAL|ERROR|SEVERE|WARN|INFO|DEBUG|TRACE|LOOKING|LEADING|FOLLOWING|myid|Zoo[Kk]eeper|zookeeper\.server|o\.a\.z|Cnxn|Txn|zxid|[Qq]uorum|[Ss]ession|[Ll]eader|[Ll]earner|[Ff]ollower|[Ss]napshot|[Cc]onnection|"(?:level|severity)"|level=/;

/** Learning a layout is slow. In a longer text, it is tried only if some line may be a server's. */
const MAX_FEW_LINES = 30;

/** Recognises a log with a custom layout or a collector's prefix. Each source is recognised separately. */
function recogniseOtherLayout(head: FileHead): Recognition | undefined {
  if (!head.lines.some((line) => SERVER_LOG_HINT.test(line))) return undefined;
  if (head.lines.length > MAX_FEW_LINES && !hasServerSign(head.lines)) return undefined;
  for (const { sources, collector } of interpretationsOf(head, usualLevel)) {
    const logs = sources.flatMap(({ name, normaliser, texts, isOwn }): SourceLog[] => {
      const recognition = recogniseNormalised(texts, normaliser);
      return recognition ? [{ name, recognition, isOwn }] : [];
    });
    const combined = recogniseSources(logs, collector);
    if (combined) return { ...combined, isInferred: true };
  }
  return undefined;
}

export const usualLevel: UsualLevel = (className, message) =>
  classify(className, message.trimEnd())?.row.levels[0] ?? 'INFO';

/**
 * Reports an unknown layout if a third of the lines look like a server's, so that the file is listed as
 * unread.
 */
function unknownLayout({ lines }: FileHead): Recognition | undefined {
  const text = lines.join('\n');
  if (!MARKS.some((mark) => text.includes(mark))) return undefined;
  const candidates = withoutLoadedClasses(lines).filter(
    (line) => /\d/.test(line) && !/\sat [\w.$/]+\(/.test(line),
  );
  const marked = candidates.filter((line) => MARKS.some((mark) => line.includes(mark))).length;
  if (marked < MIN_MARKED_LINES || marked * 3 < candidates.length) return undefined;
  const reason = t(
    'this ZooKeeper server log has an unknown layout; put its log4j.properties or logback.xml in the same folder',
  );
  return { format: zookeeper, confidence: 0, reason, isPartialMatch: true };
}

const MIN_MARKED_LINES = 3;

function recogniseNormalised(
  texts: readonly string[],
  lines: LineNormaliser,
): (Recognition & { readonly dialect: Dialect }) | undefined {
  const { confidence, name } = recogniseLayout({ name: '', lines: texts });
  if (name === undefined || !isMostlyServer(texts)) return undefined;
  return {
    format: zookeeper,
    confidence,
    reason: t('most lines were logged by ZooKeeper server classes: {0}', lines.description),
    dialect: normalisedDialect(serverDialect(name), `custom layout with ${lines.description}`, lines),
  };
}

/** Creates the dialect for ZooKeeper's default layout. */
export const serverDialect = (name: string): Dialect => ({
  name,
  timeBase: 'local',
  resolution: 1,
  isInOrder: true,
  headerFinder,
  headerShape,
  levelAt,
  stepAt,
  read: readRecords,
  tokens: tokensOf,
  ids: idsOn,
  colours: coloursOf,
  servers: serverReader,
  sessions: sessionReader,
  sharedEventReader,
  messages: messageReader,
  catalogue: searchTexts,
  connections: connectionReader,
  clues: cluesIn,
});
