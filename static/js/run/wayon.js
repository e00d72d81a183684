// The way on: after the last step of a run, Next and Play may hold an election or end a fault. Only the page that is
// shown knows which. The type continuation in web/internal/stepview has the rule.
import { navigate, pendingRequest } from "../navigation/navigation.js";
import { view } from "../base/page.js";

/** Returns the address to which the way on leads, if there is one. A page that is being replaced has none. */
function continuationAddress() {
  const kind = pendingRequest()?.kind ?? "redraw";
  return kind === "redraw" ? view()?.dataset.wayOn : undefined;
}

export const hasContinuation = () => continuationAddress() !== undefined;

/** Takes the way on, if there is one. */
export function takeContinuation() {
  const url = continuationAddress();
  if (url) navigate({ url, kind: "page", history: "push" });
}
