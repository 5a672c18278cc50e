// Adds a release to the fixtures of stored templates: `node test/recordings/recordTemplates.ts CHECKOUT VERSION`.
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import type * as Template from '../../server/src/facts/routine/template.ts';
import type * as Paths from '../../server/src/terminal/openPaths.ts';
import type * as Settings from '../../server/src/workspace/settings.ts';
import { listCases, withRecording } from '../support/recordings.ts';
import { FOLDER, recordsIn, type StoredTemplate } from './storedTemplates.ts';

async function main(checkout = '.', version = 'unreleased'): Promise<void> {
  const load = <Module>(path: string): Promise<Module> =>
    import(pathToFileURL(resolve(checkout, 'server/src', path)).href) as Promise<Module>;
  const { messageTemplate } = await load<typeof Template>('facts/routine/template.ts');
  const { openPaths } = await load<typeof Paths>('terminal/openPaths.ts');
  const { DEFAULT_SETTINGS } = await load<typeof Settings>('workspace/settings.ts');
  const found = new Map<string, StoredTemplate>();
  // The large recordings come first, so that the test has to open few others.
  const sets = [
    'sites',
    'secured-sites',
    'stack',
    'roots',
    'clients',
    'programs',
    'versions',
    'faults',
    'messy',
  ];
  for (const recording of sets.flatMap((set) => listCases([set])))
    await withRecording(recording, async (folder) => {
      const { snapshot } = await openPaths([folder], DEFAULT_SETTINGS);
      for await (const [place, { record }] of recordsIn(folder, snapshot)) {
        const template = messageTemplate(record);
        if (!found.has(template)) found.set(template, [recording.name, place, template]);
      }
    });
  writeFileSync(`${FOLDER}/${version}.json.gz`, gzipSync(JSON.stringify([...found.values()])));
}

void main(...process.argv.slice(2));
