// Lets files and folders be dropped anywhere on a page with a form for files. Each file keeps its path, which may name
// its node. A second drop or choice adds its files, and a list under the field lets the reader remove one.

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
 * The files of each field, as its list shows them. A browser forgets them when its dialog is used again.
 * @type {Map<HTMLInputElement, File[]>}
 */
const listedFiles = new Map();

/** @param {File} file */
const pathOf = (file) => file.webkitRelativePath || file.name;

/**
 * Makes a field say why it has not taken some files.
 * @param {HTMLInputElement} field
 * @param {string} reason
 */
function refuse(field, reason) {
  field.setCustomValidity(reason);
  field.reportValidity();
  field.setCustomValidity("");
}

/**
 * Returns the list under a field, which is created when it is first needed.
 * @param {HTMLInputElement} field
 */
function listOf(field) {
  const label = field.closest("label") ?? field;
  if (!label.nextElementSibling?.matches(".chosen-files")) {
    const list = document.createElement("ul");
    list.className = "chosen-files";
    list.setAttribute("aria-label", "chosen files");
    label.after(list);
  }
  return /** @type {Element} */ (label.nextElementSibling);
}

/**
 * Returns the line of a file in the list of its field.
 * @param {HTMLInputElement} field
 * @param {File} file
 * @param {number} position
 */
function newLine(field, file, position) {
  const button = document.createElement("button");
  button.type = "button";
  button.className = "quietlink";
  button.textContent = "Remove";
  button.setAttribute("aria-label", `Remove ${pathOf(file)}`);
  button.addEventListener("click", () => {
    const others = (listedFiles.get(field) ?? []).filter((other) => other !== file);
    setFiles(field, others);
    const buttons = listOf(field).querySelectorAll("button");
    (buttons[Math.min(position, buttons.length - 1)] ?? field).focus();
  });
  const name = document.createElement("span");
  name.textContent = pathOf(file);
  const line = document.createElement("li");
  line.append(name, button);
  return line;
}

/**
 * Replaces the files of a field, and its list.
 * @param {HTMLInputElement} field
 * @param {File[]} files
 */
function setFiles(field, files) {
  const all = new DataTransfer();
  for (const file of files) all.items.add(file);
  field.files = all.files;
  listedFiles.set(field, files);
  listOf(field).replaceChildren(...files.map((file, position) => newLine(field, file, position)));
}

/**
 * Adds files to a field. Each replaces an earlier file with the same path.
 * @param {HTMLInputElement} field
 * @param {File[]} files
 */
function addFiles(field, files) {
  const earlier = listedFiles.get(field) ?? [];
  const paths = new Set(files.map(pathOf));
  const all = [...earlier.filter((file) => !paths.has(pathOf(file))), ...files];
  if (all.length > maxFiles) {
    setFiles(field, earlier);
    refuse(field, `These are more than ${maxFiles} files. Choose only those that matter.`);
    return;
  }
  setFiles(field, all);
}

/**
 * Adds what was dropped to a field, and brings the field into view.
 * @param {HTMLInputElement} field
 * @param {FileSystemEntry[]} entries
 */
async function addEntries(field, entries) {
  const folded = field.closest("details");
  if (folded) folded.open = true;
  const lists = await Promise.all(entries.map(filesOf)).catch(() => null);
  if (!lists) {
    refuse(field, "A file cannot be read.");
    return;
  }
  addFiles(field, lists.flat());
  listOf(field).scrollIntoView({ block: "nearest" });
}

/** @type {NodeListOf<HTMLInputElement>} */
const fields = document.querySelectorAll("form[enctype] input[type=file]");
for (const field of fields) {
  const takeChoice = () => addFiles(field, [...(field.files ?? [])]);
  field.addEventListener("change", takeChoice);
  if (field.files?.length) takeChoice(); // chosen before this script ran
}

/** @param {boolean} isDragging */
const showTarget = (isDragging) => document.documentElement.toggleAttribute("data-dragging", isDragging);

document.addEventListener("dragover", (event) => {
  if (!event.dataTransfer?.types.includes("Files")) return;
  event.preventDefault();
  showTarget(true);
});
document.addEventListener("dragleave", (event) => {
  if (!event.relatedTarget) showTarget(false);
});
document.addEventListener("drop", (event) => {
  showTarget(false);
  const entries = [...(event.dataTransfer?.items ?? [])].flatMap((item) => item.webkitGetAsEntry() ?? []);
  const near = event.target instanceof Element ? event.target.closest("label") : null;
  const field = near?.querySelector("input[type=file]") ?? fields[0];
  if (entries.length === 0 || !(field instanceof HTMLInputElement)) return;
  event.preventDefault();
  addEntries(field, entries);
});
