import { createHash } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Case } from '../caseFiles.ts';
import { collected, COLLECTORS, exported, EXPORTS, mainLogsIn, type ProgramLog } from '../collectors.ts';
import { write } from '../compare.ts';

/** A case as it is, or `SET/CASE@FORM`. That writes no folder if the case has no host's main log. */
export interface Input extends Case {
  /** Whether notes, filters and settings are stored about it. */
  readonly stores: boolean;
}

type Form = readonly [name: string, filesOf: (logs: readonly ProgramLog[]) => Map<string, string>];

const FORMS = [
  ...COLLECTORS.map((name): Form => [name, (logs) => collected(name, logs)]),
  ...Object.entries(EXPORTS).map(([name, columns]): Form => [name, (logs) => exported(columns, logs)]),
];

/** These always take every form, with stored items: an ensemble alone, and one with a dependent program. */
const IN_ALL_FORMS = ['faults/bind-loopback', 'sites/hbase-rs-paused'];
/** These have stored items as they are: the folders of Kubernetes' nodes. */
const WITH_STORED_ITEMS = ['kubernetes/client-evicted-node'];

const inForm = ({ name, writeTo }: Case, [form, filesOf]: Form, stores: boolean): Input => ({
  name: `${name}@${form.toLowerCase().replace(/\W+/g, '-')}`,
  truth: { labelled: 'no', checks: [] },
  stores,
  async writeTo(folder) {
    await writeTo(folder);
    const logs = mainLogsIn(folder);
    rmSync(folder, { recursive: true });
    if (logs.length > 0) for (const [path, text] of filesOf(logs)) write(join(folder, path), text);
  },
});

/** Lists each case as it is, and in one form or all. Its name chooses the form, so that every run has the same. */
export const inputsOf = (cases: readonly Case[], allForms = false): Input[] =>
  cases.flatMap((each) => {
    const takesAll = allForms || IN_ALL_FORMS.includes(each.name);
    const draw = createHash('sha1').update(each.name).digest().readUInt32BE();
    const forms = FORMS.filter((_, index) => takesAll || index === draw % FORMS.length);
    const stores = takesAll || WITH_STORED_ITEMS.includes(each.name);
    return [{ ...each, stores }, ...forms.map((form) => inForm(each, form, takesAll))];
  });
