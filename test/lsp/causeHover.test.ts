import assert from 'node:assert/strict';
import { it, type TestContext } from 'node:test';
import type { Hover, MarkupContent } from 'vscode-languageserver/node';
import { ensemble, type Files } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

/** Opens the log of server 1, and returns a function that hovers over a text on a line. */
async function openForHovers(
  files: Files,
  context: TestContext,
): Promise<(line: number, part: string) => Promise<string>> {
  const [folder, text = ''] = [new LogFolder(files), files['zk-1/zookeeper.log']];
  const client = await connectClient({ folders: [folder] });
  context.after(() => client.dispose());
  const uri = folder.uri('zk-1/zookeeper.log');
  await client.open(uri, text);
  return async (line, part) => {
    const position = { line, character: (text.split('\n')[line] ?? '').indexOf(part) + 1 };
    const hover = await client.connection.sendRequest<Hover>('textDocument/hover', {
      textDocument: { uri },
      position,
    });
    return (hover.contents as MarkupContent).value;
  };
}

/** Repeats a hover until it shows a cause. Each waits only briefly, too briefly on a busy machine. */
async function hoverUntilCause(hover: () => Promise<string>): Promise<string> {
  let text = '';
  for (let tries = 0; tries < 200 && !text.includes('Cause'); tries++) text = await hover();
  return text;
}

it('the hover on a message that shows a cause, and on its repeats, begins with the cause and the advice', async (context) => {
  const refused = (time: string): string =>
    `${time} WARN RateLogger: Error accepting new connection: Too many connections from /10.4.1.7 - max is 60`;
  const files = ensemble({ 1: [refused('10:01:00'), refused('10:01:05')] });
  const hover = await openForHovers(files, context);
  for (const line of [5, 6])
    assert.match(
      await hoverUntilCause(() => hover(line, 'Error accepting')),
      /Cause.*Too many connections · 10.*Find the application.*Meaning/s,
    );
  assert.doesNotMatch(await hover(5, 'RateLogger'), /Cause/);
  assert.doesNotMatch(await hover(7, 'Processing'), /Cause/);
});

it('the hover on a message that is typical of a known bug names the bug', async (context) => {
  const lines = [
    '10:00:03 INFO Environment: Server environment:zookeeper.version=3.5.7-0a1b2c, built on 01/02/2020',
    '10:01:00 ERROR NIOServerCnxnFactory: Thread Thread[WorkerReceiver[myid=1],5,main] died\njava.nio.BufferUnderflowException',
  ];
  const hover = await openForHovers(ensemble({ 1: lines }), context);
  assert.match(
    await hoverUntilCause(() => hover(6, 'Thread Thread')),
    /Known.*probably ZOOKEEPER-3769, fixed in 3\.5\.8/,
  );
});
