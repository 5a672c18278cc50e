import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import * as fc from 'fast-check';
import { parse, type ParseError } from 'jsonc-parser';
import { withEntries } from '../../client/src/settings/settingsText.ts';
import { commentedSettings } from '../support/commentedSettings.mjs';

const withEntry = (text: string, key: string, value: unknown): string =>
  withEntries(text, [], 'logLens.zones', { [key]: value }) ?? assert.fail(text);
const settings = (zones: string): string => `{\n  // Ours\n  "logLens.zones": ${zones},\n  "a": 1\n}\n`;

const OBJECTS = {
  'comments above and after entries':
    '{\n    // Tokyo\n    "zk-1": "+09:00", // asked\n    "zk-2": "UTC" // guessed\n  }',
  'a trailing comma': '{\n    "zk-1": "+09:00",\n    "zk-2": "UTC", // guessed\n  }',
  'one line': '{ "zk-1": "+09:00" /* asked */, "zk-2": "UTC" }',
  'only a comment': '{\n    // "zk-1": "+09:00"\n  }',
  CRLF: '{\r\n    // Tokyo\r\n    "zk-1": "+09:00"\r\n  }',
};

function zonesIn(text: string): object {
  const errors: ParseError[] = [];
  const parsed = parse(text, errors, { allowTrailingComma: true }) as Record<string, object>;
  assert.deepEqual(errors, [], text);
  return parsed['logLens.zones'] ?? {};
}

const commentsIn = (text: string): string[] => text.match(/\/\/.*|\/\*.*?\*\//g) ?? [];

for (const [name, zones] of Object.entries(OBJECTS))
  describe(`a setting with ${name}`, () => {
    const text = settings(zones);

    it('gets a last entry, and is as before once that is removed', () => {
      const added = withEntry(text, 'zk-3/syslog', '+08:00');
      assert.deepEqual(Object.entries(zonesIn(added)), [
        ...Object.entries(zonesIn(text)),
        ['zk-3/syslog', '+08:00'],
      ]);
      assert.equal(withEntry(added, 'zk-3/syslog', undefined), text);
    });

    it('keeps its comments when an entry is changed or removed', () => {
      for (const key of Object.keys(zonesIn(text)))
        for (const value of ['-05:00', undefined]) {
          const changed = withEntry(text, key, value);
          assert.equal(JSON.stringify(zonesIn(changed)), JSON.stringify({ ...zonesIn(text), [key]: value }));
          assert.deepEqual(commentsIn(changed), commentsIn(text));
        }
    });
  });

describe('a file without the setting', () => {
  const added = (text: string, section: string[] = []): string | undefined =>
    withEntries(text, section, 'logLens.zones', { a: 'UTC' });

  it('gets it, also if it is empty or has only a comment', () => {
    const setting = '{\n  "logLens.zones": {\n    "a": "UTC"\n  }\n}';
    assert.equal(added(''), `${setting}\n`);
    assert.equal(added('{}'), setting);
    assert.equal(added('\ufeff// Ours'), `\ufeff// Ours\n${setting}\n`);
  });

  it('gets it in the section of a workspace, and keeps a nested form', () => {
    assert.equal(
      added('{"folders": []}', ['settings']),
      '{"folders": [],"settings": {"logLens.zones": {"a": "UTC"}}}',
    );
    assert.equal(added('{"logLens": {"zones": {}}}'), '{"logLens": {"zones": {"a": "UTC"}}}');
  });

  it('is refused if it is damaged', () => {
    for (const text of ['{ "a": 1', '[]', '{ "logLens.zones": "UTC" }'])
      assert.equal(added(text), undefined, text);
  });
});

it('any change keeps every comment of a file, in its order', () =>
  fc.assert(
    fc.property(
      fc.nat(),
      fc.dictionary(fc.constantFrom('zk-1', 'zk-2', '机房/a.log'), fc.constantFrom('+08:00', undefined)),
      (seed, values) => {
        const text = commentedSettings(seed).replace('\ufeff', '');
        const changed = withEntries(text, [], 'logLens.zones', values) ?? assert.fail(text);
        assert.deepEqual(commentsIn(changed), commentsIn(text));
        const expected: unknown = JSON.parse(JSON.stringify({ ...zonesIn(text), ...values }));
        assert.deepEqual({ ...zonesIn(changed) }, expected);
      },
    ),
    { seed: Number(process.env['SEED'] ?? 1), numRuns: 500 },
  ));
