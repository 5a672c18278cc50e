import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { sessionIdAt, sessionIdIn } from '../../server/src/protocol/sessionId.ts';
import { readSessionId } from '../../server/src/zookeeper/ids.ts';

const ID = '0x2001776d0d90000';
const atCursor = (text: string): string | undefined => sessionIdAt(text.replace('|', ''), text.indexOf('|'));

describe('the session id under the cursor', () => {
  for (const text of [
    'session |0x2001776d0d90000, timeout',
    'session 0x2001776d0d90000|',
    '|s=0x2001776d0d90000',
    '"id": "0X2001776D0|D90000"',
    'sid 2001776d|0d90000',
    '0x0x20017|76d0d90000',
    'owner-1441409|87153317888',
    'long id = 1441409|87153317888L;',
  ])
    it(`is found in ${text}`, () => assert.equal(atCursor(text), ID));

  it('may be a negative decimal', () =>
    assert.equal(atCursor('id=-7191685|6514445312'), '0xff00800002180000'));

  it('is hex if it has too few digits for a decimal id', () =>
    assert.equal(atCursor('1000000|12340000'), '0x100000012340000'));

  for (const text of [
    'Expiring| session 0x2001776d0d90000',
    'zxid 0x1110|0200bfb',
    'at 16981147|51000',
    '999999999|99999999999',
    'commit 2001776d0d900|00aabbccddeeff',
  ])
    it(`is not found in ${text}`, () => assert.equal(atCursor(text), undefined));
});

describe('the session id in a selection', () => {
  it('is the first number that is long enough', () =>
    assert.equal(sessionIdIn('10:32:31,666 zxid:0x11100200bfb sessionid:0x2001776d0d90000\n'), ID));

  it('may be short if it is the whole text and has 0x', () => {
    assert.equal(sessionIdIn(' 0x1776D0D90000 '), '0x1776d0d90000');
    assert.equal(sessionIdIn('468'), undefined);
  });
});

it('reads the owner of a TTL node, unless a log has it as a session', () => {
  assert.match(readSessionId(0xff00000005265c00n).reason, /a node with a TTL of (?:24 h|1 d)/);
  assert.equal(readSessionId(0xff00000005265c00n, Date.UTC(2026, 0)).clock, 'monotonic');
});
