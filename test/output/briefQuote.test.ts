import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { briefQuote, lastMessageOf } from '../../server/src/output/briefQuote.ts';

describe('the log text in a row of evidence', () => {
  it('is the root cause, if the message names nothing', () =>
    assert.equal(
      briefQuote(
        'Invalid config, exiting abnormally … Caused by: java.lang.IllegalArgumentException: myid file is missing',
      ),
      'IllegalArgumentException: myid file is missing',
    ));

  it('keeps a message with an address', () =>
    assert.equal(
      briefQuote(
        'Cannot open channel to 3 at election address /192.0.2.3:3888 java.net.ConnectException: Connection refused',
      ),
      'Cannot open channel to 3 at election address /192.0.2.3:3888 … ConnectException: Connection refused',
    ));

  it('keeps an ordinary message whole', () => {
    const text = 'Refusing session request for client /192.0.2.9:55100 as it has seen zxid 0x91c4';
    assert.equal(briefQuote(text), text);
  });

  it('ends after a long sentence', () =>
    assert.match(
      briefQuote(
        'fsync-ing the write ahead log in SyncThread:2 took 3190ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide',
      ),
      /took 3190ms .* latency\. …$/,
    ));

  it('names the exception of an effect if it has no message', () =>
    assert.equal(
      lastMessageOf('Exception when following the leader java.io.EOFException: null'),
      'EOFException: null',
    ));

  it('is not cut within a number', () =>
    assert.match(briefQuote(`${'very '.repeat(30)}long 1234567890 bytes`), / long…$/));
});
