import { advise } from '../../advice/advise.ts';
import { afterJoin, afterRepair } from '../../advice/repaired.ts';
import { type Advice, sentences } from '../../advice/step.ts';
import type { Diagnosed, OutageFinding, ProblemFinding } from '../../diagnosis/rule.ts';
import { type Cluster, type Server } from '../../facts/cluster.ts';
import { lineLocationOf } from '../../facts/evidence.ts';
import type { IncidentCause, ServerName } from '../../protocol/incidents.ts';

export const toProtocolName = ({ node, myid }: Server): ServerName => ({
  node,
  ...(myid === undefined ? {} : { myid }),
});

export const decidingLine = ({
  evidence: [line],
}: Pick<OutageFinding, 'evidence'>): Pick<IncidentCause, 'at'> => (line ? { at: lineLocationOf(line) } : {});

function adviceOf(
  { repair, fix, prevention }: OutageFinding | ProblemFinding,
  stillOut: readonly Server[],
): Advice {
  if (!repair) return fix;
  return repair.isOnlyJoin ? afterJoin(fix) : afterRepair(prevention, stillOut);
}

export const toProtocolCause = async (
  cause: Diagnosed<OutageFinding | ProblemFinding>,
  cluster: Cluster,
  from: number,
  affected = cause.servers,
  stillOut: readonly Server[] = [],
): Promise<IncidentCause> => ({
  kind: cause.kind,
  words: 'sentences' in cause ? sentences(...cause.sentences) : (cause.text ?? cause.verbPhrase),
  ...decidingLine(cause),
  id: cause.id,
  certainty: cause.certainty,
  servers: cause.servers.map(toProtocolName),
  ...('verbPhrase' in cause &&
    cause.sides && {
      sides: {
        cutOff: cause.sides.cutOff.map(toProtocolName),
        quorum: cause.sides.quorum.map(toProtocolName),
      },
    }),
  ...(cause.knownBug && { knownBug: cause.knownBug }),
  ...(cause.repair && { fixedAt: cause.repair.at }),
  ...(await advise(adviceOf(cause, stillOut), affected, cluster, {
    certainty: cause.certainty,
    stillOut,
    from,
  })),
});
