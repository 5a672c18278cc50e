import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { storedTemplateTest } from '../../server/src/features/allLogs/storedFilters.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { listCases, withRecording } from '../support/recordings.ts';
import { recordsIn, storedTemplates } from './storedTemplates.ts';

const stored = storedTemplates().flatMap(([release, templates]) =>
  templates.map(([recording, place, template]) => ({ release, recording, place, template })),
);

describe('every template that a release stored still matches its line', () => {
  for (const [name, entries] of Map.groupBy(stored, ({ recording }) => recording))
    it(name, () =>
      withRecording(
        listCases([name]).find((found) => found.name === name) ?? assert.fail(),
        async (folder) => {
          const byPlace = Map.groupBy(entries, ({ place }) => place);
          const files = new Set(entries.map(({ place }) => place.replace(/:\d+$/, '')));
          const unmatched = new Set(entries);
          const { snapshot } = await openPaths([folder], DEFAULT_SETTINGS);
          for await (const [place, item] of recordsIn(folder, snapshot, (file) => files.has(file)))
            for (const entry of byPlace.get(place) ?? [])
              if (storedTemplateTest([entry.template])(item)) unmatched.delete(entry);
          assert.deepEqual([...unmatched].slice(0, 5), []);
        },
      ),
    );
});
