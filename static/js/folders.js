// Lets a folder be dropped on a field for files. Each file keeps its path, which may name its node.

/** The server reads no more files from one form. */
const maxFiles = 900;

/**
 * Returns the files below an entry that are not hidden, named by their paths.
 * @param {FileSystemEntry} entry
 * @returns {Promise<File[]>}
 */
async function filesOf(entry) {
  if (entry.name.startsWith(".")) return [];
  if (entry.isFile) {
    /** @type {File} */
    const file = await new Promise((done, fail) => /** @type {FileSystemFileEntry} */ (entry).file(done, fail));
    return [new File([file], entry.fullPath.slice(1))];
  }
  const reader = /** @type {FileSystemDirectoryEntry} */ (entry).createReader();
  /** @type {File[]} */
  const files = [];
  while (files.length <= maxFiles) {
    /** @type {FileSystemEntry[]} */
    const batch = await new Promise((done, fail) => reader.readEntries(done, fail));
    if (batch.length === 0) break;
    for (const inner of batch) files.push(...(await filesOf(inner)));
  }
  return files;
}

/**
 * Puts what was dropped into a field, or makes the field say why it cannot.
 * @param {HTMLInputElement} field
 * @param {FileSystemEntry[]} entries
 */
async function fillField(field, entries) {
  const all = new DataTransfer();
  const files = await Promise.all(entries.map(filesOf)).then(
    (lists) => lists.flat(),
    () => null,
  );
  if (!files || files.length > maxFiles) {
    field.setCustomValidity(
      files ? `These are more than ${maxFiles} files. Drop only those that matter.` : "A file cannot be read.",
    );
    field.reportValidity();
    field.setCustomValidity("");
    return;
  }
  for (const file of files) all.items.add(file);
  field.files = all.files;
}

const form = document.querySelector("form[enctype]");
document.addEventListener("dragover", (event) => {
  if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
});
document.addEventListener("drop", (event) => {
  const entries = [...(event.dataTransfer?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const near = event.target instanceof Element ? event.target.closest("label") : null;
  const field = near?.querySelector("input[type=file]") ?? form?.querySelector("input[type=file]");
  if (entries.length === 0 || !(field instanceof HTMLInputElement)) return;
  event.preventDefault();
  const folded = field.closest("details");
  if (folded) folded.open = true;
  fillField(field, entries);
});
