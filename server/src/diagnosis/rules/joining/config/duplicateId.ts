import { t } from '#translate';
import { correctMyid } from '../../../../advice/members.ts';
import { restart } from '../../../../advice/restart.ts';
import { isServing } from '../../../../facts/cluster.ts';
import { asEvidence } from '../../../../facts/evidence.ts';
import { ALL_TIME, messagesOf } from '../../../../facts/messages/messages.ts';
import { addressableName, capitalised, formatNameList, serverName } from '../../../../facts/names.ts';
import { isSuperseded, neverJoined, joinLogOf, filterByKind } from '../../../../facts/peers/joinLog.ts';
import { claimedId, findServersWithSameId } from '../../../../facts/peers/sightings.ts';
import { certaintyIf } from '../../../certainty.ts';
import type { ExcerptRule } from '../../../excerptRule.ts';
import { messageGroupOf, problemFields } from '../../../repeats.ts';
import type { Guess } from '../../../rule.ts';
import { lastLineEvidence } from '../findingParts.ts';

const guessFor = (id: number | string) =>
  ({
    label: t('Connection with own id'),
    verbPhrase: t('got a connection with its own id ({0})', id),
    verbPhraseForAll: () => t('got connections with their own ids'),
    suspects: t("two servers with the same myid, or a peer's server.N line that leads back to this server"),
    checks: () =>
      t(
        'Compare the myid files of all servers: each needs the N of its own server.N line. If no two are equal, check which server.N line of a peer leads back to this server.',
      ),
  }) satisfies Guess;

export const duplicateId: ExcerptRule = {
  id: 'duplicate-id/myid',
  kind: 'unknown',
  blocksJoining: true,
  needsRestart: true,
  doc: {
    title: 'Two servers have the same myid',
    evidence:
      '`We got a connection request from a server with our own ID`, or two servers run with one id at the same time.',
    lookalike:
      'A `server.N` line of a peer that leads back to the server itself, which causes the same warning. The ids in the other logs, or the `myid` files, decide.',
    fix: "Write the N of its own `server.N` line into the `myid` file of each server, and [restart](#restart) those that changed. Docker's `ZOO_MY_ID` only creates a missing file, so change both.",
  },
  async inExcerpt(server) {
    const warnings = messageGroupOf(await messagesOf(server, ['duplicate-myid'], ALL_TIME));
    if (!warnings) return undefined;
    const guess = guessFor(server.myid ?? '?');
    const text = t('{0} got a connection with its own id', serverName(server));
    return {
      ...problemFields(warnings, text),
      certainty: 'possible',
      guess,
      label: guess.label,
      sentences: [t('{0} {1}.', capitalised(serverName(server)), guess.verbPhrase)],
      fix: guess.checks,
    };
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const { own } = await joinLogOf(outage, cluster);
    const warnings = filterByKind(own, 'duplicate-myid').filter((line) => !isSuperseded(line, outage));
    const { myid, line: myidLine } = await claimedId(outage, cluster);
    const serversWithSameId = await findServersWithSameId(outage, cluster);
    const hasIdChanged = myid !== server.myid;
    if (warnings.length === 0 && (serversWithSameId.length === 0 || !(hasIdChanged || neverJoined(outage))))
      return undefined;
    const id = myid ?? '?';
    const others = formatNameList(serversWithSameId.map(addressableName));
    // Each sign alone has other explanations, so the cause is proven only by two or more.
    const signCount = [warnings.length > 0, serversWithSameId.length > 0, hasIdChanged].filter(
      Boolean,
    ).length;
    const mayConnectToItself = serversWithSameId.length === 0 && !hasIdChanged;
    return {
      certainty: certaintyIf({ proven: signCount > 1, likely: !mayConnectToItself }),
      guess: guessFor(id),
      servers: [server, ...serversWithSameId.filter(({ periods }) => !periods.some(isServing))],
      label: t('Duplicate myid'),
      verbPhrase:
        serversWithSameId.length > 0
          ? t('ran with the same myid ({0}) as {1}', id, others)
          : t('ran with the same myid ({0}) as another server', id),
      verbPhraseForAll: () => t('ran with the same myid ({0})', id),
      ...(serversWithSameId.length > 1 && {
        detail: t(
          'These logs show myid {0}: {1}.',
          id,
          formatNameList([server, ...serversWithSameId].map(addressableName)),
        ),
      }),
      fix: (deployment, servers) => [correctMyid(deployment, servers), restart(deployment, servers)],
      evidence: [
        lastLineEvidence(warnings, (name) => t('{0} got a connection with its own id', name)),
        asEvidence(myidLine, t('{0} uses myid {1}', addressableName(server), id)),
      ],
    };
  },
};
