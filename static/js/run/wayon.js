// After the last step of a run, Next and Play may continue it with an election or the end of a fault. The server names
// that continuation on each page. The type Continuation in web/internal/steprun has the rule.
import { navigate, pendingRequest } from "../navigation/navigation.js";
import { view } from "../base/page.js";
import { offerUndo } from "./undo.js";

/** Returns the address of the continuation, if there is one. A page that is being replaced has none. */
function continuationAddress() {
  const kind = pendingRequest()?.kind ?? "redraw";
  return kind === "redraw" ? view()?.dataset.wayOn : undefined;
}

export const hasContinuation = () => continuationAddress() !== undefined;

/** Goes to the continuation, if there is one. */
export function takeContinuation() {
  const url = continuationAddress();
  if (!url) return;
  if (view()?.hasAttribute("data-way-on-undo")) offerUndo();
  navigate({ url, kind: "page", history: "push" });
}
