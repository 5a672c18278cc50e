import { t } from '#translate';
import { restoreBeforeClients } from '../../../advice/clients.ts';
import type { Deployment } from '../../../advice/deployment.ts';
import { sentences, type Steps } from '../../../advice/step.ts';
import type { Cluster } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { type Disruption, lossEvidence } from '../../../facts/sessions/disruption.ts';
import { zxidRefusals } from '../../../facts/sessions/serverLines.ts';
import { findEmptied, isDataBack, reasonBesideLosses } from '../../../facts/storage/emptied.ts';
import { certaintyIf } from '../../certainty.ts';
import type { Rule, SessionFinding } from '../../rule.ts';
import { explainHarmlessRefusal } from '../clients/refusalTexts.ts';
import { findDataLoss } from '../data/lostWrites.ts';

export const newerZxid: Rule = {
  id: 'newer-zxid/session',
  kind: 'clients',
  harmsClients: true,
  doc: {
    title: 'The session cannot reconnect, because the client is ahead of the servers',
    evidence:
      "`Refusing session … as it has seen zxid` for the client's connections, and the client does not get in again. Or its session is older than the empty servers that outvoted its own.",
    lookalike: "The refusal of another client at the same time. The client's address in its own log decides.",
    fix: 'Restart no client until the data is [restored](#restore), or known not to be needed. Then restart those that are still refused.',
  },
  async whyDisrupted(disruption, cluster) {
    // `isExact` means that the refusals name this session, or the address and port of one of its connections.
    const { messages = [], isExact } = (await zxidRefusals(disruption, cluster)) ?? {};
    const [first] = messages;
    if (!first) return findForgottenSession(disruption, cluster);
    const loss = await findDataLoss(cluster);
    const isBack = await isDataBack(messages);
    const harmless = explainHarmlessRefusal(await reasonBesideLosses(messages, cluster), first);
    const matchesOnlyByTime = !isExact && disruption.client?.address === undefined;
    const fateOfData = isBack
      ? t('A later start loaded that data again.')
      : t('The servers probably lost their data, unless the address now leads to another ensemble.');
    const stepsForData = (deployment: Deployment): Steps =>
      isBack
        ? t('Find out why the server started without its data.')
        : restoreBeforeClients(loss?.fix(deployment, loss.servers));
    return {
      certainty: certaintyIf({ proven: isExact, likely: !matchesOnlyByTime }),
      // Its steps hold whichever client was refused.
      guess: { text: t('a server refused a client with a newer zxid at that time') },
      servers: [...new Set(messages.map(({ server }) => server))],
      label: t('Client ahead of the server'),
      text: t('the client has seen a newer zxid than the servers have'),
      detail: matchesOnlyByTime
        ? t('The refusal matches only by its time, and may be that of another client.')
        : (harmless?.text ?? fateOfData),
      fix: (deployment) => [
        matchesOnlyByTime && t("Check that the refused address is that of the client's host."),
        harmless?.steps ?? stepsForData(deployment),
      ],
      evidence: [
        asEvidence(first, t('a client that is ahead of the server was refused'), messages.length),
        lossEvidence(disruption),
      ],
    };
  },
};

/** Finds a session of a standalone server, which the empty servers that replaced it did not know. */
async function findForgottenSession(
  disruption: Disruption,
  cluster: Cluster,
): Promise<SessionFinding | undefined> {
  const { outcome, startedAt, from, to } = disruption;
  if (outcome !== 'expired' || startedAt === undefined) return undefined;
  const emptied = await findEmptied(cluster);
  if (!emptied?.outvoted || startedAt >= emptied.start.at || to < emptied.start.at || from > emptied.until)
    return undefined;
  const loss = await findDataLoss(cluster);
  return (
    loss && {
      certainty: 'likely',
      servers: [],
      label: t('Client ahead of the server'),
      text: t('the new servers did not know that session'),
      detail: sentences(...loss.sentences.slice(1)),
      fix: (deployment) => loss.fix(deployment, loss.servers),
      evidence: [...loss.evidence, lossEvidence(disruption)],
    }
  );
}
