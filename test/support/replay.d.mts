export class Replay {
  constructor(recording: string, pathOf: (name: string) => string);
  until(time: string, characters?: number): boolean;
  rotate(file: string, truncates?: boolean): void;
}
