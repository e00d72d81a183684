// Whatever Share copies or saves is the state after all earlier inputs, so its buttons wait in their queue.
import { copyInTurn, submittedAddress } from "./copy.js";
import { saveLater } from "./formats.js";
import { makeFinder } from "../base/locate.js";
import { enqueue, isBehind } from "../navigation/navigation.js";
import { isEngineLoading } from "../navigation/prerendered.js";

/** @type {import("./copy.js").Schedule} */
function actAfterInputs(find, act, abandon) {
  if (isBehind()) enqueue({ act, find, abandon, keepsMenus: true });
  else act();
}

copyInTurn(actAfterInputs);

addEventListener("submit", (event) => {
  const { submitter } = event;
  if (!submitter?.matches("#share button, #class") || !isBehind()) return;
  event.preventDefault();
  const find = makeFinder(submitter);
  actAfterInputs(find, () => {
    const button = find();
    if (button instanceof HTMLButtonElement) button.form?.requestSubmit(button);
  });
});

addEventListener("submit", (event) => {
  const { submitter } = event;
  if (event.defaultPrevented || !isEngineLoading() || !submitter?.matches("#save, #save-page")) return;
  event.preventDefault();
  saveLater(submittedAddress(/** @type {HTMLButtonElement} */ (submitter)));
});
