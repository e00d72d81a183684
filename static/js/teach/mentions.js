// Marks in the diagram the node, place or cells that the reader points at in a chapter's text.

/**
 * Returns the parts of the diagram that an element of the text names.
 * @param {EventTarget | null} target
 */
function partsMentionedBy(target) {
  if (!(target instanceof Element)) return [];
  const mention = target.closest(".mention") ?? target.closest("dfn")?.querySelector(".mention");
  if (!(mention instanceof HTMLElement)) return [];
  const { namesNode, namesPlace, namesCells } = mention.dataset;
  const node = namesNode ? `[data-node="${CSS.escape(namesNode)}"]` : "";
  let selector = namesPlace ? `${node} [data-place="${CSS.escape(namesPlace)}"]` : `.node${node},.row${node} .place`;
  if (namesCells) {
    selector = namesCells
      .split(" ")
      .map((key) => `[data-shows~="${CSS.escape(key)}"],[data-value="${CSS.escape(key)}"]`)
      .join();
  }
  return [...document.querySelectorAll(`.stage :is(${selector})`)];
}

/**
 * Marks what the target names, or else what the word with the focus names.
 * @param {EventTarget | null} target
 */
function markMentionedParts(target) {
  for (const part of document.querySelectorAll(".is-mentioned")) part.classList.remove("is-mentioned");
  const named = partsMentionedBy(target);
  for (const part of named.length ? named : partsMentionedBy(document.activeElement)) {
    part.classList.add("is-mentioned");
  }
}

/**
 * Scrolls to the first part that is drawn. If all are folded away, as on a phone, it unfolds them.
 * @param {Element[]} parts
 */
function reveal(parts) {
  const firstDrawn = () => parts.find((part) => part.clientHeight > 1);
  const fold = parts[0]?.closest(".replicas,[data-node]")?.querySelector(".unfold");
  if (!firstDrawn() && fold instanceof HTMLInputElement) fold.checked = true;
  firstDrawn()?.scrollIntoView({ block: "nearest" });
}

addEventListener("pointerover", ({ target }) => markMentionedParts(target));
addEventListener("focusin", ({ target }) => markMentionedParts(target));
addEventListener("focusout", () => markMentionedParts(null));
addEventListener("click", ({ target }) => reveal(partsMentionedBy(target)));
// The reader may have pointed before this script was there.
markMentionedParts(document.querySelector(".mention:hover"));
