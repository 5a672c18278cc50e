/** Builds a link that runs a client command with one argument. */
export function commandLink(command: string, argument: object): string {
  // VS Code decodes a link's query twice, which would change the escapes of a URI in the argument.
  const json = JSON.stringify([argument]).replaceAll('%', String.raw`\u0025`);
  // Markdown could mistake these characters for the end of the link.
  const query = encodeURIComponent(json).replace(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16)}`,
  );
  return `command:${command}?${query}`;
}
