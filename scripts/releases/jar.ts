// Reads the string literals of Java classes.
import { buffer } from 'node:stream/consumers';
import { openPromise } from 'yauzl';

/** String literals by the simple name of the outer class. */
export type Literals = ReadonlyMap<string, readonly string[]>;

const [UTF8, LONG, DOUBLE, STRING] = [1, 5, 6, 8];
/** The bytes that follow each tag of the constant pool (JVM specification, 4.4). */
const SIZES: Readonly<Record<number, number>> = {
  1: 2,
  3: 4,
  4: 4,
  5: 8,
  6: 8,
  7: 2,
  8: 2,
  9: 4,
  10: 4,
  11: 4,
  12: 4,
  15: 3,
  16: 2,
  17: 4,
  18: 4,
  19: 2,
  20: 2,
};

/** Returns the string literals in the constant pool of a class file. Throws if it is damaged. */
export function literalsOfClass(bytes: Buffer): string[] {
  if (bytes.readUInt32BE(0) !== 0xcafe_babe) throw new Error('Not a class file.');
  const texts = new Map<number, string>();
  const literals: number[] = [];
  for (let index = 1, at = 10; index < bytes.readUInt16BE(8); index++) {
    const tag = bytes.readUInt8(at++);
    const size = SIZES[tag];
    if (size === undefined) throw new Error(`Unknown tag ${tag} in a constant pool.`);
    const end = at + size + (tag === UTF8 ? bytes.readUInt16BE(at) : 0);
    if (tag === UTF8) texts.set(index, bytes.toString('utf8', at + size, end));
    if (tag === STRING) literals.push(bytes.readUInt16BE(at));
    if (tag === LONG || tag === DOUBLE) index++;
    at = end;
  }
  return literals.flatMap((index) => texts.get(index) ?? []);
}

export async function literalsOfJar(path: string): Promise<Literals> {
  const literals = new Map<string, string[]>();
  const jar = await openPromise(path);
  for await (const entry of jar.eachEntry()) {
    const name = /\/(\w+)(?:\$[^/]*)?\.class$/.exec(entry.fileName)?.[1];
    if (name === undefined) continue;
    const bytes = await buffer(await jar.openReadStreamPromise(entry));
    literals.set(name, [...(literals.get(name) ?? []), ...literalsOfClass(bytes)]);
  }
  return literals;
}
