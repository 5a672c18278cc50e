import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { KNOWN_MESSAGES } from '../../server/src/formats/tcpmonLog/meanings.ts';
import { FIELD_TITLES } from '../../server/src/formats/tcpmonLog/tokens.ts';
import { ZOOKEEPER_PORTS } from '../../server/src/formats/tcpmon/address.ts';
import { BUILDS } from '../../server/src/formats/tcpmon/clues.ts';
import { fieldOf } from '../../server/src/formats/tcpmon/currentNames.ts';
import {
  MEASUREMENT_LABELS,
  LOST_TAIL_EXPLANATION,
  GAP_EXPLANATION,
} from '../../server/src/formats/tcpmon/describeChange.ts';
import { AMBIGUOUS_ADDRESS_NOTE } from '../../server/src/formats/tcpmon/endpoints.ts';
import { MEASUREMENT_DESCRIPTIONS } from '../../server/src/formats/tcpmon/explain.ts';
import { fieldsOf, STATE_MEANINGS, TIMER_MEANINGS } from '../../server/src/formats/tcpmon/fields.ts';
import { formatValue } from '../../server/src/formats/tcpmon/values.ts';
import { checkTranslated, inChinese } from '../support/inChinese.ts';

const fields = (['tcp', 'nic', 'net'] as const).flatMap((measurement) => [...fieldsOf(measurement).values()]);

describe('Chinese translations of tcpmon texts', () => {
  it('cover every field', () =>
    checkTranslated([...fields, fieldOf('tcp', 'Pid'), fieldOf('tcp', 'Fd')].map((field) => field?.meaning)));

  it('cover every unit, in singular and plural', async () => {
    const units = new Set(fields.map(({ unit }) => unit));
    const { missing } = await inChinese(() =>
      [...units].flatMap((unit) => ['0', '1', '3', '4096'].map((text) => formatValue(text, unit))),
    );
    assert.deepEqual(missing, []);
  });

  it('cover states, timers, ports, builds and gaps', () =>
    checkTranslated([
      ...[...STATE_MEANINGS.values(), ...TIMER_MEANINGS.values(), ...ZOOKEEPER_PORTS.values()],
      ...[
        ...Object.values(BUILDS),
        ...Object.values(MEASUREMENT_LABELS),
        LOST_TAIL_EXPLANATION,
        GAP_EXPLANATION,
        AMBIGUOUS_ADDRESS_NOTE,
      ],
      ...Object.values(MEASUREMENT_DESCRIPTIONS).flatMap(({ title, source }) => [title, source]),
    ]));

  it("cover every message of tcpmon's own log", async () => {
    const values = [
      {},
      { error: 'exit status 1', key: 'bytes_sent', EntriesPerFile: 16_384, path: '/backup', code: 200 },
      { key: 'rto', value: 'x', path: '/backup', code: 500 },
    ];
    const matches = ['socket', 'nic', 'net'].map((what) => ['', what] as unknown as RegExpExecArray);
    const { missing } = await inChinese(() =>
      KNOWN_MESSAGES.flatMap(({ meaning }) =>
        values.flatMap((fieldValues) => matches.map((match) => meaning(fieldValues, match))),
      ),
    );
    assert.deepEqual(missing, []);
    await checkTranslated(Object.values(FIELD_TITLES));
  });
});
