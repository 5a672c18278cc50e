import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { withEnglishErrors } from '../../server/src/zookeeper/exceptions/systemErrors.ts';
import { runCli } from '../support/terminal.ts';

describe('the number of a system error', () => {
  for (const [text, english] of [
    ['errno=111(Verbindungsaufbau abgelehnt)', 'Connection refused'],
    ['[Errno 113] Aucun chemin', 'No route to host'],
    ['read failed, error 104', 'Connection reset by peer'],
    ['recvAddress(..) failed with error(-104): 接続がリセットされました', 'Connection reset by peer'],
    ['Cannot run program "df": error=24, Zu viele offene Dateien', 'Too many open files'],
    ['Kein Platz (os error 28)', 'No space left on device'],
  ] as const)
    it(`is read in ${text}`, () => assert.ok(withEnglishErrors(text).includes(english)));

  it('is not seen in other codes, nor added to its English text', () => {
    for (const text of ['Len error 104', 'error -110', 'error 28', 'errno=1110', 'errno=32(Broken pipe)'])
      assert.equal(withEnglishErrors(text), text);
  });

  it("gives a C client's lines the same answer in any language", async () => {
    const answerTo = async (error: string): Promise<string[]> => {
      const input = [10, 12, 14]
        .map(
          (second) =>
            `2024-03-05 09:15:${second},100:4400(0x7f10aa5fe700):ZOO_ERROR@handle_socket_error_msg@2490: Socket [10.7.0.12:2181] zk retcode=-4, ${error}: failed while receiving a server response\n`,
        )
        .join('');
      const { out } = await runCli(['incidents', '-', '--json'], { input });
      return (JSON.parse(out) as IncidentsAnswer).problems.map(({ cause, title }) => `${cause.id} ${title}`);
    };
    const english = await answerTo('errno=113(No route to host)');
    assert.notDeepEqual(english, await answerTo('errno=112(Host is down)'));
    assert.deepEqual(await answerTo('errno=113(Keine Route zum Zielrechner)'), english);
  });
});

it('a port in use is read in other languages too', () => {
  for (const text of [
    'Die Adresse wird bereits verwendet',
    'Adresse déjà utilisée',
    'アドレスは既に使用中です',
    'Address in use',
  ])
    assert.equal(
      withEnglishErrors(`BindException: ${text} (Bind failed)`),
      'BindException: Address already in use (Bind failed)',
    );
});
