import { describe, it } from 'node:test';
import { CAUSE_MEANINGS as CAUSES } from '../../server/src/formats/gc/causes.ts';
import { CLUE_PATTERNS } from '../../server/src/formats/gc/clues.ts';
import { DETAILS } from '../../server/src/formats/gc/details.ts';
import { HEAP_SPACES } from '../../server/src/formats/gc/explain.ts';
import { PHASE_MEANINGS as PHASES } from '../../server/src/formats/gc/phases.ts';
import { SAFEPOINT_MEANINGS as SAFEPOINTS } from '../../server/src/formats/gc/safepoints.ts';
import { TAG_TOPICS } from '../../server/src/formats/gc/unified/tags.ts';
import { DECORATOR_MEANINGS } from '../../server/src/formats/gc/unified/tokens.ts';
import { checkTranslated } from '../support/inChinese.ts';

describe('Chinese translations of GC texts', () => {
  it('cover every GC cause', () => checkTranslated(Object.values(CAUSES)));

  it('cover every phase', () => checkTranslated(PHASES.map(([, meaning]) => meaning)));

  it('cover every safepoint operation', () => checkTranslated(SAFEPOINTS.map(([, meaning]) => meaning)));

  it('cover the title and note of every detail', () =>
    checkTranslated(DETAILS.flatMap(([, title, note]) => [title, note])));

  it('cover tags, decorators and heap spaces', () =>
    checkTranslated([
      ...CLUE_PATTERNS.map(([name]) => name),
      ...TAG_TOPICS.map(([, topic]) => topic),
      ...Object.values(DECORATOR_MEANINGS).flatMap(({ title, note }) => [title, note]),
      ...Object.values(HEAP_SPACES),
      ...['old generation', 'young generation', 'class metadata'],
    ]));
});
