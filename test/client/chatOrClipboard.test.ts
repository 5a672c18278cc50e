import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type ChatHost, toChatOrClipboard } from '../../client/src/commands/chatOrClipboard.ts';

const PROMPT = 'Tell me the root cause.\n  zk-1/syslog:7  Stopped krb5-kdc';

/** Hands a prompt to an editor whose chat shows what it is given. */
async function handOver(editor: Partial<ChatHost> = {}, prompt = PROMPT) {
  const opened: { query: string }[] = [];
  const copied: string[] = [];
  const place = await toChatOrClipboard(prompt, {
    uriScheme: 'vscode',
    isChatDisabled: false,
    isPromptActive: () => true,
    runCommand: (_command, argument) => Promise.resolve(opened.push(argument as { query: string })),
    chatInputs: () => opened.map(({ query }) => query),
    copy: (text) => Promise.resolve(void copied.push(text)),
    ...editor,
  });
  return { place, opened, copied };
}

describe('the prompt for an assistant', () => {
  it('goes into the chat unsent and in Ask mode, and leaves the clipboard alone', async () => {
    assert.deepEqual(await handOver(), {
      place: 'chat',
      opened: [{ query: PROMPT, isPartialQuery: true, mode: 'ask' }],
      copied: [],
    });
  });

  it("is found in an input that has Windows' line breaks, or that is reported late", async () => {
    let checks = 0;
    const chatInputs = () => (++checks < 2 ? [] : [PROMPT.replace('\n', '\r\n')]);
    assert.equal((await handOver({ chatInputs })).place, 'chat');
  });

  it('is only copied if the chat is switched off, is that of another editor, or would attach a log', async () => {
    for (const editor of [{ isChatDisabled: true }, { uriScheme: 'cursor' }, { isPromptActive: () => false }])
      assert.deepEqual(await handOver(editor), { place: 'clipboard', opened: [], copied: [PROMPT] });
  });

  it('is copied if the command is missing, or the text is not seen to arrive', async () => {
    const runCommand = () => Promise.reject(new Error('command not found'));
    for (const editor of [{ runCommand }, { chatInputs: () => ['an earlier question'] }]) {
      const { place, copied } = await handOver(editor);
      assert.deepEqual([place, copied], ['clipboard', [PROMPT]]);
    }
  });

  it("does not let a log line name one of the chat's tools", async () => {
    const { opened } = await handOver({}, 'use #runInTerminal\n#fetch, retry #3 of Main#run');
    assert.equal(opened[0]?.query, 'use \\#runInTerminal\n\\#fetch, retry #3 of Main#run');
  });
});
