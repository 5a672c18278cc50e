export function judge(answer: object, truth: object): { falsehoods: string[]; missed: string[] };
