import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { parse, type ParseError } from 'jsonc-parser/lib/esm/main.js';
import { hasCommentsIn, withEntry } from '../../server/src/files/jsonEntries.ts';

const PATH = ['logLens.zones'];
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
      const added = withEntry(text, PATH, 'zk-3/syslog', '+08:00');
      assert.deepEqual(Object.entries(zonesIn(added)), [
        ...Object.entries(zonesIn(text)),
        ['zk-3/syslog', '+08:00'],
      ]);
      assert.equal(withEntry(added, PATH, 'zk-3/syslog', undefined), text);
    });

    it('keeps its comments when an entry is changed or removed', () => {
      assert.ok(hasCommentsIn(text, PATH));
      for (const key of Object.keys(zonesIn(text)))
        for (const value of ['-05:00', undefined]) {
          const changed = withEntry(text, PATH, key, value);
          assert.equal(JSON.stringify(zonesIn(changed)), JSON.stringify({ ...zonesIn(text), [key]: value }));
          assert.deepEqual(commentsIn(changed), commentsIn(text));
        }
    });
  });

it('slashes in a key, and comments around the setting, are no comments in it', () =>
  assert.equal(hasCommentsIn(settings('{ "//host/logs/*": "UTC" }'), PATH), false));
