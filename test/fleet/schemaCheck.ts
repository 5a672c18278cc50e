/** A JSON Schema that uses only the keywords that {@link violations} supports. */
export type Schema = Readonly<Record<string, unknown>>;

/** Keywords that do not constrain values. */
const ANNOTATIONS = new Set(['$schema', '$id', 'version', 'title', 'description']);

/**
 * Lists the ways in which a value violates a schema. Throws on any keyword that is not implemented below, so
 * that no constraint goes unchecked.
 */
export function violations(value: unknown, schema: Schema, path = 'record'): string[] {
  return Object.entries(schema).flatMap(([keyword, rule]) => {
    if (ANNOTATIONS.has(keyword)) return [];
    const check = CHECKS[keyword];
    if (!check) throw new Error(`${path}: the schema says ${keyword}, which nothing here checks`);
    return check(value, rule, schema, path);
  });
}

type Check = (value: unknown, rule: unknown, schema: Schema, path: string) => string[];

const toJson = (value: unknown): string => JSON.stringify(value);
const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const violationIf = (isWrong: boolean, text: string): string[] => (isWrong ? [text] : []);

function typeOf(value: unknown): readonly string[] {
  if (value === null) return ['null'];
  if (typeof value === 'number') return Number.isInteger(value) ? ['integer', 'number'] : ['number'];
  return [isObject(value) ? 'object' : Array.isArray(value) ? 'array' : typeof value];
}

const CHECKS: Readonly<Record<string, Check>> = {
  type: (value, rule, _, path) =>
    violationIf(
      ![rule].flat().some((type) => typeOf(value).includes(type as string)),
      `${path} is ${toJson(value)}, not ${toJson(rule)}`,
    ),
  const: (value, rule, _, path) =>
    violationIf(value !== rule, `${path} is ${toJson(value)}, not ${toJson(rule)}`),
  enum: (value, rule, _, path) =>
    violationIf(!(rule as unknown[]).includes(value), `${path} is ${toJson(value)}, none of ${toJson(rule)}`),
  minimum: (value, rule, _, path) =>
    violationIf(typeof value === 'number' && value < (rule as number), `${path} is ${toJson(value)}`),
  minLength: (value, rule, _, path) =>
    violationIf(typeof value === 'string' && value.length < (rule as number), `${path} is ${toJson(value)}`),
  pattern: (value, rule, _, path) =>
    violationIf(
      typeof value === 'string' && !new RegExp(rule as string, 'u').test(value),
      `${path} is ${toJson(value)}, not as ${rule as string}`,
    ),
  required: (value, rule, _, path) =>
    isObject(value)
      ? (rule as string[]).filter((name) => !(name in value)).map((name) => `${path} has no ${name}`)
      : [],
  properties: (value, rule, _, path) =>
    isObject(value)
      ? Object.entries(rule as Record<string, Schema>).flatMap(([name, schema]) =>
          name in value ? violations(value[name], schema, `${path}.${name}`) : [],
        )
      : [],
  additionalProperties: (value, rule, { properties = {} }, path) =>
    isObject(value)
      ? Object.entries(value)
          .filter(([name]) => !(name in (properties as object)))
          .flatMap(([name, property]) =>
            rule === false
              ? [`${path} has ${name}`]
              : violations(property, rule as Schema, `${path}.${name}`),
          )
      : [],
  allOf: (value, rule, _, path) => (rule as Schema[]).flatMap((schema) => violations(value, schema, path)),
  if: (value, rule, { then = {} }, path) =>
    violations(value, rule as Schema, path).length > 0 ? [] : violations(value, then as Schema, path),
  // Read by `if`.
  then: () => [],
};
