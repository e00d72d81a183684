// Asks the server about a class that this browser remembers, without entering the class.

/**
 * @typedef {object} ClassStatus
 * @property {boolean} isOpen false also if the server did not answer
 * @property {boolean} isEnded its teacher has ended the class, and can resume it
 * @property {boolean} isGone the class is unknown or has expired
 * @property {boolean} isTeacher this browser has the teacher's cookie
 */

/**
 * @param {string} path of the class
 * @returns {Promise<ClassStatus>}
 */
export async function fetchClassStatus(path) {
  const answer = await fetch(path, { method: "HEAD", cache: "no-store" }).catch(() => null);
  return {
    isOpen: !!answer?.ok && !answer.headers.has("Class-Dismissed"),
    isEnded: !!answer?.headers.has("Class-Dismissed"),
    isGone: answer?.status === 404 || answer?.status === 410,
    isTeacher: !!answer?.headers.has("Class-Presenter"),
  };
}
