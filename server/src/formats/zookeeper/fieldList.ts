import type { FieldValue } from '../../log/record.ts';

/**
 * The maximum number of cached shapes. The catalogue needs far fewer, but audit events bring their own field
 * names.
 */
const MAX_SHAPES = 5_000;
let shapeCount = 0;

/**
 * An ordered list of field names. Adding a property to an object costs V8 a microsecond, so records with the
 * same names are created by copying a blank object.
 */
export class Shape {
  static readonly empty = new Shape([], {});

  readonly names: readonly string[];
  readonly #blank: Readonly<Record<string, FieldValue>>;
  readonly #extensions = new Map<string, Shape>();

  private constructor(names: readonly string[], blank: Readonly<Record<string, FieldValue>>) {
    this.names = names;
    this.#blank = blank;
  }

  with(name: string): Shape {
    const cachedShape = this.#extensions.get(name);
    if (cachedShape) return cachedShape;
    const extended = new Shape([...this.names, name], { ...this.#blank, [name]: '' });
    if (shapeCount < MAX_SHAPES) {
      this.#extensions.set(name, extended);
      shapeCount++;
    }
    return extended;
  }

  /** Creates the fields from one value per name, in the same order. */
  toFields(values: readonly FieldValue[]): Record<string, FieldValue> {
    const fields = { ...this.#blank };
    const { names } = this;
    for (let index = 0; index < names.length; index++) fields[names[index] ?? ''] = values[index] ?? '';
    return fields;
  }
}

/** Collects the fields of one record in order. If a name is added twice, the first value is kept. */
export class FieldList {
  #shape: Shape;
  readonly #values: FieldValue[];

  /** Starts with a copy of another list, if one is given. */
  constructor(start?: FieldList) {
    this.#shape = start ? start.#shape : Shape.empty;
    this.#values = start ? start.#values.slice() : [];
  }

  /** Adds a field. A number that overflowed comes from a damaged line, and is skipped. */
  add(name: string, value: FieldValue): void {
    if (this.has(name) || value === Infinity) return;
    this.#shape = this.#shape.with(name);
    this.#values.push(value);
  }

  has(name: string): boolean {
    return this.#shape.names.includes(name);
  }

  toFields(): Record<string, FieldValue> {
    return this.#shape.toFields(this.#values);
  }
}
