import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { HoverRequest, type MarkupContent } from 'vscode-languageserver/node';
import type { Correlation } from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

const WRAPPED = `2026-03-02 10:01:00,000 [myid:3] – INFO  [SessionTracker:ZooKeeperServer@398] –
Expiring session 0x30000af48080001, timeout of 6000ms exceeded
2026-03-02 10:01:07,000 [myid:3] – WARN  [SyncThread:3:FileTxnLog@338] – fsync-ing
the write ahead log in SyncThread:3 took 8200ms which will adversely effect
operation latency. See the ZooKeeper troubleshooting guide
`;
/** A terminal has cut each id in two. */
const CUT =
  `2026-03-02 10:01:00,000 [myid:3] - INFO  [SessionTracker:ZooKeeperServer@398] - Expiring session 0x30000af48080001, timeout of 6000ms exceeded
2026-03-02 10:01:00,000 [myid:3] - INFO  [SessionTracker:ZooKeeperServer@398] - Expiring session 0x30000af48080002, timeout of 6000ms exceeded
`.replaceAll(/(?<=0x30000af48)/g, '\n');

const DOCUMENTS = {
  'mail.log': (text: string) => text,
  'mail.txt': (text: string) => `We see this:\n\n${text}`,
  'notes.md': (text: string) => `# Monday\n\n${text.replaceAll(/^(?=.)/gm, '> ')}`,
};

for (const [name, documentOf] of Object.entries(DOCUMENTS))
  describe(`a wrapped line in ${name}`, () => {
    /** Hovers over a text, and correlates from its line. */
    async function pointAt(target: string, pasted: string) {
      const text = documentOf(pasted);
      const lines = text.split('\n');
      const line = lines.findIndex((candidate) => candidate.includes(target));
      const position = { line, character: lines[line]!.indexOf(target) };
      const folder = new LogFolder({ [name]: text });
      const uri = folder.uri(name);
      const client = await connectClient({ folders: [folder] });
      try {
        await client.open(uri, text);
        await client.hover(uri, line, position.character);
        const hover = await client.connection.sendRequest(HoverRequest.type, {
          textDocument: { uri },
          position,
        });
        assert.ok(hover?.range);
        const { start, end } = hover.range;
        const { pivot } = (await client.execute('logLens.correlate', { uri, line })) as Correlation;
        return {
          explanation: (hover.contents as MarkupContent).value,
          underlined: lines[start.line]?.slice(start.character, end.character),
          pivot: pivot.text,
          pivotLine: lines[pivot.line ?? -1] ?? '',
        };
      } finally {
        client.dispose();
      }
    }

    it('has the hover of its session, and is correlated from its record', async () => {
      const { explanation, underlined, pivot, pivotLine } = await pointAt('0x3', WRAPPED);
      assert.match(explanation, /myid/);
      assert.equal(underlined, '0x30000af48080001');
      assert.match(pivot, /^Expiring session 0x30000af48080001, timeout of 6000ms exceeded/);
      assert.match(pivotLine, /10:01:00,000/);
    });

    it('explains a message from any of its parts', async () => {
      const { explanation, underlined, pivot, pivotLine } = await pointAt('write ahead', WRAPPED);
      assert.match(explanation, /fsync|disk/i);
      assert.match(underlined ?? '', /^the write ahead log/);
      assert.match(pivot, /^fsync-ing the write ahead log in SyncThread:3 took 8200ms/);
      assert.match(pivotLine, /10:01:07,000/);
    });

    it('has the hover of a line that lost its line break', async () => {
      const joined = CUT.replaceAll('\n0800', '0800').replaceAll('\n', ' ');
      assert.equal((await pointAt('0x30000af48080002', joined)).underlined, '0x30000af48080002');
    });

    it('has the whole of an id that was cut in two', async () => {
      const { explanation, underlined } = await pointAt('080002', CUT);
      assert.match(explanation, /0x30000af48080002/);
      assert.equal(underlined, '080002');
    });
  });
