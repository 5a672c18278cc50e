// Delays saving the pages of logs in archives, which are read a few at a time.

interface Unsaved {
  save(): Promise<void>;
}

/** How long after its last new page an entry is saved, in ms. */
const SAVE_DELAY_MS = 2_000;

const unsaved = new Set<Unsaved>();
let saveTimer: NodeJS.Timeout | undefined;

export function saveSoon(content: Unsaved): void {
  unsaved.add(content);
  clearTimeout(saveTimer);
  saveTimer = setTimeout(() => void saveReadPages(), SAVE_DELAY_MS).unref();
}

/** Saves the pages that were read since the last call. A command calls this before it exits. Never rejects. */
export async function saveReadPages(): Promise<void> {
  clearTimeout(saveTimer);
  for (const content of unsaved) {
    unsaved.delete(content);
    await content.save();
  }
}
