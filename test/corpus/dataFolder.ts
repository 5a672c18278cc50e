import { fileURLToPath, pathToFileURL } from 'node:url';

/** The tests in this folder read large recordings that are not in the repository. */
const DATA_FOLDER = pathToFileURL(`${process.env['LOG_LENS_RECORDINGS']}/`);

export const dataUrl = (path: string): URL => new URL(path, DATA_FOLDER);

export const dataPath = (path: string): string => fileURLToPath(dataUrl(path));
