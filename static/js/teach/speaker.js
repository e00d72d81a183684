// What a chapter tells the window with the speaker's notes.

/**
 * Returns the address of the notes on the chapter shown, or "" on any other page. The chapter's ID would not do, since
 * several walkthroughs have a chapter with the same ID.
 */
export const shownNotes = () => document.getElementById("speaker")?.getAttribute("href") ?? "";
