import { t } from '#translate';
import { runOnce, type RunOnce } from '../../files/runOnce.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { cached } from '../../log/cached.ts';
import { linkedText, type OutputBlock, type Page } from '../../output/blocks.ts';
import { commandLink } from '../../protocol/commandLink.ts';
import { PAGE_COMMANDS, type ZnodesTarget } from '../../protocol/page.ts';
import type { Znodes } from '../../protocol/znodes.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { sameCopies } from '../znodes/verdictTexts.ts';
import { detailSections, listedCopy, pathText, znodeBlocks, type ZnodeStyle } from '../znodes/znodeBlocks.ts';
import { parseZnodePath, znodes } from '../znodes/znodes.ts';

const MAX_ANCESTORS = 20;

const linkTo = (target: ZnodesTarget): string => commandLink(PAGE_COMMANDS.showPage, target);

/** The answers for the paths that were opened, so that going back reads nothing. */
const answersOf = cached(() => new Map<string, RunOnce<Znodes>>());

/** Stands in for the page while the data is read, or after that was cancelled. */
export const znodesPlaceholder = (target: ZnodesTarget, isCancelled: boolean): Page => ({
  title: t('Znodes'),
  blocks: [
    isCancelled
      ? linkedText({ text: t('Cancelled.') }, { text: t('Read the data again'), link: linkTo(target) })
      : { text: t('Reading the data…') },
  ],
});

/** Builds the page on the copies of the data, where each path opens its subtree. Rejects with the signal's reason. */
export async function znodesPage(
  target: ZnodesTarget,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<Page> {
  const path = parseZnodePath(target.path);
  const read = answersOf(snapshot).get(path) ?? runOnce((own) => znodes(snapshot, path, own));
  answersOf(snapshot).set(path, read);
  const answer = await read(control);
  const style: ZnodeStyle = {
    zone: mostCommonZone(await snapshot.ensemble(control.signal)),
    nameOf: snapshot.nameOf,
    masksSecrets: snapshot.settings.masksSecrets,
    copy: target.copy,
    linkTo: (below) => linkTo({ ...target, path: below }),
  };
  const listed = listedCopy(answer, style);
  const otherCopies = [...sameCopies(answer)].flatMap(([copy, group]) =>
    group[0]?.znodes && !group.some((same) => same === listed)
      ? linkedText({ text: t('Show the subtrees on {0}', group[0].name), link: linkTo({ ...target, copy }) })
      : [],
  );
  const opensChildren = path !== '/' && Boolean(listed?.childCount);
  return {
    title: t('Znodes'),
    blocks: [
      path === '/' ? { text: t('What each server would load from its files') } : ancestorLinks(path, style),
      ...znodeBlocks(answer, style),
      ...otherCopies,
      ...detailSections(answer, style).flatMap(({ title, table }, index): OutputBlock[] =>
        opensChildren && index === 0 ? [{ heading: title }, table] : [{ appendix: title, blocks: [table] }],
      ),
    ],
  };
}

function ancestorLinks(path: string, style: ZnodeStyle): OutputBlock {
  const names = path.split('/');
  const ancestors = names.slice(0, Math.min(MAX_ANCESTORS, names.length - 1));
  return linkedText(
    ...ancestors.flatMap((name, depth) => [
      {
        text: pathText(name, style) || t('All znodes'),
        link: style.linkTo?.(`/${names.slice(1, depth + 1).join('/')}`),
      },
      { text: '/' },
    ]),
    { text: pathText(names.slice(ancestors.length).join('/'), style) },
  );
}
