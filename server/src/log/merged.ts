/**
 * Does what `{ ...base, ...more }` does, for objects that are made by the thousand. Node 20 gives each object a hidden class of its own that
 * begins with a spread and gains a member, which makes it several times slower to create and to read.
 */
export const merged = <Base extends object, const More extends object>(base: Base, more: More): Base & More =>
  Object.assign({}, base, more);
