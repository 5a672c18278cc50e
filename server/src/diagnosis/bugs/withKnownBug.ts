import { t } from '#translate';
import { sentences } from '../../advice/step.ts';
import { compareVersions, parseVersion } from '../../zookeeper/version.ts';
import { type Evidence, lineLocationOf } from '../../facts/evidence.ts';
import { isVersion } from '../../facts/setup/banners.ts';
import type { Diagnosed, OutageFinding, ProblemFinding, SessionFinding } from '../rule.ts';
import type { SearchScope } from './bug.ts';
import { knownBugs } from './index.ts';
import { type BugMatch, matchBug } from './matchBug.ts';

/**
 * Adds the known bug that explains a finding, if any, with its description, evidence, workaround and upgrade
 * advice.
 */
export async function withKnownBug<Result extends OutageFinding | ProblemFinding | SessionFinding>(
  finding: Diagnosed<Result>,
  scope: SearchScope,
): Promise<Diagnosed<Result>> {
  for (const bug of knownBugs.filter(({ causes }) => causes.includes(finding.id))) {
    // Searches the logs of the finding's servers, which may not be the ones that are unavailable.
    const match = await matchBug(
      bug,
      finding.servers.length > 0 ? { ...scope, servers: finding.servers } : scope,
    );
    if (match) return addBugTo(finding, match);
  }
  return finding;
}

function addBugTo<Result extends OutageFinding | ProblemFinding | SessionFinding>(
  finding: Diagnosed<Result>,
  match: BugMatch,
): Diagnosed<Result> {
  const { id, fixedIn, workaround } = match.bug;
  const about = [attribution(match), match.bug.summary()];
  const text = sentences(...about);
  const line = evidenceOf(match);
  const { fix, prevention } = finding;
  const added: Partial<OutageFinding> = {
    knownBug: { id, fixedIn: [...fixedIn], words: text, at: lineLocationOf(line) },
    ...('sentences' in finding
      ? { sentences: [...finding.sentences, ...about] }
      : { detail: sentences(finding.detail, text) }),
    evidence: [...finding.evidence, line],
    fix: (deployment, servers) => {
      const usual = fix(deployment, servers);
      return [workaround?.(deployment, servers, usual) ?? usual, upgradeAdvice(match)];
    },
    prevention: (deployment, servers) => [prevention?.(deployment, servers), upgradeAdvice(match)],
  };
  return Object.assign({}, finding, added);
}

function attribution({
  bug: { id, fixedIn, since = [], onlyPreventsRecovery },
  certainty,
}: BugMatch): string {
  if (fixedIn.length === 0) return t('This is an intended change in {0} ({1}).', formatReleases(since), id);
  const likelihood = certainty === 'likely' ? t('probably') : t('possibly');
  return onlyPreventsRecovery
    ? t(
        'That it does not recover by itself is {0} {1}, fixed in {2}.',
        likelihood,
        id,
        formatReleases(fixedIn),
      )
    : t('This is {0} {1}, fixed in {2}.', likelihood, id, formatReleases(fixedIn));
}

const formatReleases = (all: readonly string[]): string =>
  all.length > 1 ? t('{0} and {1}', all.slice(0, -1).join(t(', ')), all.at(-1) ?? '') : all.join();

function evidenceOf({ bug, signature }: BugMatch): Evidence {
  const { uri, line, at, text } = signature;
  const title = t('signature of {0}', bug.id);
  return 'client' in signature
    ? { uri, line, title, quote: { text, instant: at, node: signature.client.id } }
    : { uri, line, title };
}

/**
 * Advises an upgrade to a branch, not to a release. The first release with one fix may have a worse bug, as
 * 3.5.6 and 3.9.3 do.
 */
function upgradeAdvice({
  bug: { id, fixedIn },
  signature,
  version,
  mayHaveBackport,
}: BugMatch): string | undefined {
  const fixed = fixedIn.map(parseVersion).filter((release) => release !== undefined);
  const target = version ? fixed.find((release) => compareVersions(release, version) > 0) : fixed[0];
  // If the bug was identified by a logged version, an earlier version already damaged the data, so no upgrade
  // is advised.
  if (!target || ('kind' in signature && isVersion(signature))) return undefined;
  if (mayHaveBackport)
    return t("This is a vendor's build, which may already have the fix for {0}. Ask the vendor.", id);
  const branch = target.slice(0, 2).join('.');
  return sentences(
    !version && t('The logs do not show the version, so check it first.'),
    'client' in signature
      ? t(
          "To be rid of {0}, upgrade the client's jar to the latest release of {1} or a later branch.",
          id,
          branch,
        )
      : t('To be rid of {0}, plan an upgrade to the latest release of {1} or a later branch.', id, branch),
  );
}
