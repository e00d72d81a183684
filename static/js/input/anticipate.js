// Decides when the next step is fetched ahead, and when the kept steps can no longer be trusted.
import { fetchAhead, stopFetchingAhead } from "../navigation/ahead.js";
import { forgetSteps } from "../navigation/kept.js";
import { pendingRequest } from "../navigation/navigation.js";
import { showsStalePart } from "../navigation/parts.js";
import { isPassing } from "../play/player.js";
import { nextFrameAddress } from "../run/playrun.js";
import { nextStepAddress } from "./steps.js";

/** Fetches the step that Play or Next will show, unless the page is about to be replaced. */
export function anticipateStep() {
  if (pendingRequest() || showsStalePart() || isPassing()) return;
  const next = nextStepAddress();
  if (next) fetchAhead(nextFrameAddress() ?? next);
}

/** Forgets the kept steps, and fetches the next one again. */
export function renewSteps() {
  stopFetchingAhead();
  forgetSteps();
  anticipateStep();
}

addEventListener("toggle", anticipateStep, true);
// The reader may have run a search in another tab.
document.addEventListener("visibilitychange", () => document.hidden || renewSteps());
