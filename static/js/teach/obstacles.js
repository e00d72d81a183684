// What the bar of a class says while its page has no socket.
import { currentObstacle, signInSentence } from "../navigation/lost.js";

const connecting = "Not connected. Trying again…";
const refusal = "The server answers, but the network or a full server refuses the live connection.";

const teacherSentences = {
  "": "",
  unknown: connecting,
  outage: "Not connected. The class sees your next step when the server is back.",
  "sign-in": `The class does not see your steps. ${signInSentence}`,
  refusal: `The class does not see your steps. ${refusal}`,
};

const studentSentences = {
  "": "",
  unknown: connecting,
  outage: "Not connected. This page resumes when the server is back.",
  "sign-in": signInSentence,
  refusal: `${refusal} Reload to catch up.`,
};

/**
 * Returns what is in the way and what helps, or "" if the page is connected.
 * @param {boolean} isTeacher
 */
export const describeObstacle = (isTeacher) => (isTeacher ? teacherSentences : studentSentences)[currentObstacle()];

/**
 * Shows the button that reloads the page, if that helps. A teacher's steps need a socket even after a reload.
 * @param {boolean} isTeacher
 */
export function offerReload(isTeacher) {
  const button = document.getElementById("reload");
  if (!button) return;
  const catchesUp = !isTeacher && currentObstacle() === "refusal";
  button.hidden = !catchesUp && currentObstacle() !== "sign-in";
  button.onclick = () => location.reload();
}
