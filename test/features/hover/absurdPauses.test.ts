import { describe, it } from 'node:test';
import { checkHover } from '../../support/hover.ts';

describe('a GC pause with an absurd duration', () => {
  it('has a hover that shows its end as an invalid date', () =>
    checkHover(
      `
// gc: n/gc.log
2023-10-24T17:51:04.420+0800: 85165.827: [Full <|>GC (System.gc()) 1461234K->1376394K(1640960K), 18446744073709551616.0000000 secs]
`,
      '…Ended | not a valid date…',
    ));
});
