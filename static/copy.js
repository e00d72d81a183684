// Copying: a button beside each field. Where pages may not write to the
// clipboard, as over plain http, the field is selected, and nothing claims to
// be copied.
document.documentElement.dataset.copies = "1";

addEventListener("click", async (e) => {
  const button = e.target.closest?.("button[data-copy]");
  if (!button) return;
  const line = button.parentElement, field = line.querySelector("input,textarea"), says = line.querySelector("[role=status]");
  for (const earlier of document.querySelectorAll(".copyline > [role=status]")) earlier.textContent = "";
  field.focus();
  field.select();
  try {
    await navigator.clipboard.writeText(field.value);
    says.textContent = "Copied.";
  } catch {
    says.textContent = "Not copied: the field is selected, press Ctrl+C or ⌘C.";
  }
});

/**
 * Fetches a picture. If the server is busy, it waits as long as that asks, and tries a few more times.
 * @param {string} url
 * @returns {Promise<Blob>}
 */
async function fetchPicture(url, retries = 5) {
  const answer = await fetch(url);
  if (answer.ok) return answer.blob();
  if (answer.status !== 503 || retries === 0) throw new Error("no picture");
  const asked = answer.headers.get("Retry-After") ?? "";
  const seconds = /^\d+$/.test(asked) ? Number(asked) : 2; // a proxy may send a date, or nothing
  await new Promise((resume) => setTimeout(resume, 1000 * seconds));
  return fetchPicture(url, retries - 1);
}

// The button of the picture copies it, or else saves it. Without a script it shows it.
document.documentElement.toggleAttribute("data-copies-pictures", "ClipboardItem" in window && !!navigator.clipboard?.write);

addEventListener("click", async (e) => {
  const button = e.target instanceof Element && e.target.closest("#picture");
  if (!(button instanceof HTMLButtonElement) || !button.form) return;
  e.preventDefault();
  const says = /** @type {HTMLElement} */ (document.getElementById("picture-says"));
  says.textContent = "Drawing it…";
  const query = new URLSearchParams([...new FormData(button.form)].map(([name, value]) => [name, `${value}`]));
  const picture = fetchPicture(`${button.formAction}?${query}`);
  try {
    // Safari allows this only during the click, so the item gets a promise.
    await navigator.clipboard.write([new ClipboardItem({ "image/png": picture })]);
    says.textContent = "Copied. Paste it into Jira or a chat.";
  } catch {
    const blob = await picture.catch(() => null);
    says.textContent = blob ? "Saved as a file, since this browser cannot copy it." : "There is no picture now. Try again.";
    if (blob) Object.assign(document.createElement("a"), { href: URL.createObjectURL(blob), download: button.dataset.name }).click();
  }
}, true);
