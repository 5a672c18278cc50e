/** Values from logs are untrusted. Each function here returns one shell word, or undefined if the value is unsafe. */

const PLAIN = /^[\w./@%+=:,-]+$/;

/** A host name or an IP address. */
export const hostArg = (host: string | undefined): string | undefined =>
  host !== undefined && /^[a-z\d:][\w.:-]{0,252}$/i.test(host) ? host : undefined;

/** The name of a unit, pod or namespace. */
export const nameArg = (name: string | undefined): string | undefined =>
  name !== undefined && /^[a-z\d][\w.@-]{0,252}$/i.test(name) ? name : undefined;

/** An absolute POSIX path. A relative one would depend on where the command is run. */
export function pathArg(path: string | undefined): string | undefined {
  if (path === undefined || !/^\/[\p{L}\p{N} _./@%+=:,-]{1,300}$/u.test(path)) return undefined;
  return PLAIN.test(path) ? path : `'${path}'`;
}

/** An absolute Windows path, for PowerShell. */
export const windowsPathArg = (path: string | undefined): string | undefined =>
  path !== undefined && /^[A-Za-z]:[\\/][\p{L}\p{N} _.\\/()+=,-]{1,300}$/u.test(path)
    ? `'${path.replaceAll('/', '\\')}'`
    : undefined;

/** Writes a command, or nothing if one of its values is unknown or invalid. */
export const shell = (
  parts: TemplateStringsArray,
  ...values: readonly (string | number | undefined)[]
): string | undefined => (values.includes(undefined) ? undefined : String.raw({ raw: parts }, ...values));

/** Chains commands so that each runs only if the one before it succeeded; nothing if one is missing. */
export const chained = (commands: readonly (string | undefined)[], separator = ' && '): string | undefined =>
  commands.length === 0 || commands.includes(undefined) ? undefined : commands.join(separator);
