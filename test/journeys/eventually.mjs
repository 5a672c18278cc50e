const pollIntervalMs = 100;
/** The time limit of a wait. It is generous, because the machine may be busy. Shorten it to debug. */
export const waitLimitMs = Number(process.env.LOG_LENS_WAIT_MS ?? 120_000);

/**
 * Reads a value repeatedly until it meets a condition.
 * @template T
 * @param {() => Promise<T>} read
 * @param {(value: T) => boolean} condition
 * @param {string} description describes the value in the error message
 * @param {number} [limitMs]
 * @returns {Promise<T>}
 */
export async function eventually(read, condition, description, limitMs = waitLimitMs) {
  const end = Date.now() + limitMs;
  for (;;) {
    const value = await read();
    if (condition(value)) return value;
    if (Date.now() > end) {
      throw new Error(`Waited ${limitMs / 1000} s for ${description}; last seen: ${JSON.stringify(value)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
  }
}

/**
 * Repeats assertions until they hold, for a part of the window that may update late. It returns at the first
 * success, so use `assertThroughout` to check that something never appears.
 * @template T
 * @param {() => Promise<T>} check reads the window, and asserts
 * @returns {Promise<T>}
 */
export async function assertEventually(check) {
  const end = Date.now() + waitLimitMs;
  for (;;) {
    try {
      return await check();
    } catch (error) {
      if (error.code !== 'ERR_ASSERTION' || Date.now() > end) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
  }
}

/**
 * Repeats assertions for a period, to check that something does not happen. A slow machine cannot fail it.
 * @param {number} periodMs
 * @param {() => Promise<void>} check reads the window, and asserts
 */
export async function assertThroughout(periodMs, check) {
  const end = Date.now() + periodMs;
  const isOver = async () => {
    await check();
    return Date.now() > end;
  };
  await eventually(isOver, Boolean, 'the end of the period');
}
