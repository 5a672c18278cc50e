// Gives the advice that several blocks of an answer share only once.
import { t } from '#translate';
import { collectCommand } from '../advice/advise.ts';
import { isAggravating } from '../diagnosis/traits.ts';
import type { FindingGroup } from '../findings/groups.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { Step } from '../protocol/incidents.ts';
import type { LabelledField } from './blocks.ts';
import type { Findings } from './findings.ts';
import { stepsField } from './incidentBlocks.ts';

/** Remembers the advice of the blocks so far. */
export class SharedSteps {
  readonly #findings: Findings;
  readonly #remarks = new Set<string | undefined>();
  /** The numbers of the first block with each list of steps. */
  readonly #lists = new Map<string, string>();
  /** The sentences and commands of the requests for logs. */
  readonly #requests = new Set<string>();

  constructor(findings: Findings) {
    this.#findings = findings;
  }

  /** Leaves a short timeout and its steps only to the first group that has them. */
  withNewRemark(group: FindingGroup): FindingGroup {
    const { example, cause } = group;
    if (example.findingType === 'problem') return group;
    const { fix, steps: shared = [] } = example.alsoSeen.find(isAggravating) ?? example.remark ?? {};
    const { steps = [] } = cause;
    const start = steps.findIndex(({ words }) => words === shared[0]?.words);
    const isFirst = !this.#remarks.has(fix);
    this.#remarks.add(fix);
    if (isFirst || start <= 0) return group;
    return {
      ...group,
      statements: group.statements.filter(({ role }) => role !== 'remark'),
      cause: { ...cause, steps: steps.toSpliced(start, shared.length) },
    };
  }

  /** Refers to an earlier block with the same steps. `numbers` name this block for the later ones. */
  withNewSteps(field: LabelledField, { example, cause }: FindingGroup, numbers?: string): LabelledField {
    if ('quotes' in field || !field.steps) return field;
    const steps = field.steps.map((step) =>
      step.collectsLogs ? this.#withSharedCommand(step, example.ensemble) : step,
    );
    const list = JSON.stringify(steps);
    const earlier = this.#lists.get(list);
    if (earlier !== undefined)
      return { ...field, text: t('The same as for {0}.', earlier), steps: undefined };
    if (numbers !== undefined) this.#lists.set(list, numbers);
    const mayOmit = isUnknownCause(cause) && steps.length > 1;
    const shown = steps.flatMap((step) => (step.collectsLogs ? this.#newRequest(step, mayOmit) : step));
    return { ...field, ...stepsField(field.label, shown) };
  }

  /** Leaves out the command of a request if an earlier one had it, and if `mayOmit` the same request too. */
  #newRequest(request: Step, mayOmit: boolean): Step[] {
    const { command = '', ...withoutCommand } = request;
    const isCollected = this.#requests.has(command);
    const isAsked = this.#requests.has(request.words);
    this.#requests.add(command).add(request.words);
    if (!isCollected) return [request];
    return isAsked && mayOmit ? [] : [withoutCommand];
  }

  /** Gives a request one command for all in its ensemble: it has all their hosts, and reaches back to the earliest. */
  #withSharedCommand(request: Step, ensemble: string | undefined): Step {
    const { incidents, problems } = this.#findings;
    const sources = [...incidents, ...problems.filter(({ undated }) => !undated)]
      .filter((finding) => finding.ensemble === ensemble)
      .sort((a, b) => a.from - b.from)
      .flatMap(({ cause }) => cause.steps?.flatMap(({ collectsLogs }) => collectsLogs ?? []) ?? []);
    const [earliest] = sources;
    // For containers, the step has no such command.
    const hasCommand = request.collectsLogs && request.command === collectCommand(request.collectsLogs);
    if (!earliest || !hasCommand) return request;
    const areKnown = sources.every(({ hosts }) => hosts.length > 0);
    const hosts = areKnown ? [...new Set(sources.flatMap((source) => source.hosts))].sort() : [];
    const collectsLogs = { ...earliest, hosts };
    return { ...request, command: collectCommand(collectsLogs), collectsLogs };
  }
}
