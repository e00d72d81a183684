// Whatever Share copies or saves is the state after all earlier inputs, so its buttons wait in their queue.
import { copyInTurn, submittedAddress } from "./copy.js";
import { saveLater } from "./formats.js";
import { locate } from "../base/locate.js";
import { enqueue, isBehind } from "../navigation/navigation.js";
import { awaitsEngine } from "../navigation/prerendered.js";

/** @type {import("./copy.js").Schedule} */
function takeTurn(find, act, abandon) {
  if (isBehind()) enqueue({ act, find, abandon, keepsMenus: true });
  else act();
}

copyInTurn(takeTurn);

addEventListener("submit", (event) => {
  const { submitter } = event;
  if (!submitter?.matches("#share button, #class") || !isBehind()) return;
  event.preventDefault();
  const find = locate(submitter);
  takeTurn(find, () => {
    const button = find();
    if (button instanceof HTMLButtonElement) button.form?.requestSubmit(button);
  });
});

addEventListener("submit", (event) => {
  const { submitter } = event;
  if (event.defaultPrevented || !awaitsEngine() || !submitter?.matches("#save, #save-page")) return;
  event.preventDefault();
  saveLater(submittedAddress(/** @type {HTMLButtonElement} */ (submitter)));
});
