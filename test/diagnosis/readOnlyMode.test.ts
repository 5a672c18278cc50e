import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FIRST_SESSION, javaConnects, kafkaLog } from '../support/clientLogs.ts';
import { checkDiagnosis, diagnose, type Files } from '../support/diagnosis.ts';

const ID = 'quorum-lost/session';

const curator = (...states: string[]): Files => ({
  'app/orders.log': states
    .map((line) => line.split(' '))
    .map(
      ([time, state]) =>
        `2026-03-02 ${time},000 INFO  [main-EventThread] org.apache.curator.framework.state.ConnectionStateManager - State change: ${state}\n`,
    )
    .join(''),
});

describe('a client in read-only mode', () => {
  it("is found by Curator's state", () =>
    checkDiagnosis(
      ID,
      curator('08:00:00 CONNECTED', '10:00:00 SUSPENDED', '10:00:03 READ_ONLY', '10:30:03 RECONNECTED'),
      { certainty: 'proven', words: /could not write.*read-only mode.*30 min/, evidence: /READ_ONLY/ },
    ));

  it("is found by the library's line, and gets a test if it may still last", () =>
    checkDiagnosis(
      ID,
      {
        'app/server.log': kafkaLog(
          javaConnects('08:00:00'),
          `10:00:00.000 Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket`,
          `10:00:03.000 Session establishment complete on server zk1/10.0.0.1:2181, session id = ${FIRST_SESSION}, negotiated timeout = 6000 (READ-ONLY mode)`,
        ),
      },
      { certainty: 'proven', words: /does not show the end/, evidence: /READ-ONLY mode/, command: /srvr/ },
    ));

  it('is not one that only reconnects', async () => {
    const { problems } = await diagnose(
      curator('08:00:00 CONNECTED', '10:00:00 SUSPENDED', '10:00:03 RECONNECTED'),
    );
    assert.deepEqual(
      problems.map(({ cause }) => cause.id),
      ['unknown/client-no-connection'],
    );
  });
});
