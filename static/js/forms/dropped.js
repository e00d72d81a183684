// Finds the files in what a reader has dropped. Each is named by its path, which may say which node wrote it.

/** The server reads no more files from one form. */
export const maxFiles = 900;

/**
 * @typedef {object} Drop
 * @property {File[]} files
 * @property {string[]} hidden the paths of the hidden files and folders, which are left out
 */

/**
 * Reports whether a file only stands for a folder that was left out. The server then names that folder too.
 * @param {File} file
 */
export const isSkippedFolder = (file) => file.name.endsWith("/");

/** @typedef {FileSystemEntry | File} Item A file that was dropped by itself needs no entry. */

/**
 * Reports whether a folder is the one in which TLC keeps its fingerprints and its queue. It can take gigabytes.
 * @param {FileSystemEntry} folder
 * @param {Item[]} siblings
 */
const isStatesFolder = (folder, siblings) =>
  folder.name === "states" && siblings.some((other) => /\.tla$/i.test(other.name));

/**
 * Returns the entries of a folder.
 * @param {FileSystemEntry} folder
 */
async function entriesOf(folder) {
  const reader = /** @type {FileSystemDirectoryEntry} */ (folder).createReader();
  /** @type {FileSystemEntry[]} */
  const entries = [];
  for (;;) {
    /** @type {FileSystemEntry[]} */
    const batch = await new Promise((done, fail) => reader.readEntries(done, fail));
    if (batch.length === 0) return entries;
    entries.push(...batch);
  }
}

/**
 * Adds the items of one folder to a drop, with all that is below them. It stops once there are too many files.
 * @param {Drop} drop
 * @param {Item[]} items
 * @param {boolean} skipsStates
 */
async function collect(drop, items, skipsStates) {
  for (const item of items) {
    if (drop.files.length > maxFiles) return;
    const path = item instanceof File ? item.name : item.fullPath.slice(1);
    if (item.name.startsWith(".")) {
      drop.hidden.push(path);
    } else if (item instanceof File) {
      drop.files.push(item);
    } else if (item.isFile) {
      /** @type {File} */
      const file = await new Promise((done, fail) => /** @type {FileSystemFileEntry} */ (item).file(done, fail));
      drop.files.push(new File([file], path));
    } else if (skipsStates && isStatesFolder(item, items)) {
      drop.files.push(new File([], `${path}/`));
    } else {
      await collect(drop, await entriesOf(item), skipsStates);
    }
  }
}

/**
 * Returns the files of a drop. Call it during the event, because the browser empties the transfer afterwards.
 * @param {DataTransfer} transfer
 * @param {boolean} skipsStates leave out TLC's folders of states
 */
export async function readDrop(transfer, skipsStates) {
  // Only folders are taken as entries. A file that is not on the disk, such as an email's attachment, has none.
  const items = [...transfer.items].flatMap((item) => {
    const entry = item.webkitGetAsEntry();
    return (entry?.isDirectory ? entry : item.getAsFile()) ?? [];
  });
  /** @type {Drop} */
  const drop = { files: [], hidden: [] };
  await collect(drop, items, skipsStates);
  return drop;
}
