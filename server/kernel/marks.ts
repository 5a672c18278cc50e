// Collects the positions of marked bytes for later processing. Looping over the marks of each 64 bytes would
// be slower, because the CPU cannot predict their number.

/** The buffer for the positions: two bytes each, plus room for three more. */
let marksAt: usize = 0;

/** Sets the buffer for the positions. */
export function setMarksBuffer(at: usize): void {
  marksAt = at;
}

/**
 * Appends the positions of the bits of `marked`, plus `first`, after the `count` earlier ones. Returns the
 * new count.
 */
// @ts-ignore: decorator
@inline
export function gather(marked: u64, first: i32, count: i32): i32 {
  const all = count + <i32>popcnt(marked);
  let left = marked;
  let at = marksAt + (<usize>count << 1);
  // Always write two, because usually there are none or one.
  store<u16>(at, <u16>(first + <i32>ctz(left)));
  left &= left - 1;
  store<u16>(at, <u16>(first + <i32>ctz(left)), 2);
  left &= left - 1;
  while (left != 0) {
    at += 2;
    store<u16>(at, <u16>(first + <i32>ctz(left)), 2);
    left &= left - 1;
  }
  return all;
}

/** Returns a collected position. */
// @ts-ignore: decorator
@inline
export function markAt(index: i32): usize {
  return <usize>load<u16>(marksAt + (<usize>index << 1));
}
