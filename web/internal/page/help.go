package page

// Key describes a keyboard shortcut.
type Key struct {
	Keys []string // the keys, or the first and the last key of a range if To is set
	To   bool
	Says string
}

// Shortcuts lists the keys that the page's script handles. A key belongs in three places: here, in the
// aria-keyshortcuts of its control, and in pageKeys or localKeys of static/js/input/keys.js.
func Shortcuts() []Key {
	return []Key{
		{[]string{"1", "9"}, true, "choose an event by its number; in a walkthrough, choose which event goes first"},
		{[]string{"←", "→"}, false, "go one step back or forward"},
		{[]string{"⇧←", "⇧→"}, false, "go to the previous or next key event; in a value's history, to its previous or next change"},
		{[]string{"Home", "End"}, false, "go to the start or the end of the run"},
		{[]string{"v"}, false, "go to the first violation"},
		{[]string{"f"}, false, "start or end a full-screen presentation; use Page Down and Page Up to step, and b to blank the screen"},
		{[]string{"g"}, false, "list all steps; for an opened file, show the space-time diagram"},
		{[]string{"d"}, false, "go to the step at which two runs first differ"},
		{[]string{"Space", "k"}, false, "play or pause; any other key pauses too"},
		{[]string{"p"}, false, "switch the patch on or off"},
		{[]string{"n", "p"}, false, "in a walkthrough, go to the next or previous chapter; → and ← do the same"},
		{[]string{"m"}, false, "in a walkthrough, perform the action that the chapter asks for"},
		{[]string{"k"}, false, "in a walkthrough, play the chapter's steps"},
		{[]string{"a", "d"}, true, "in a walkthrough, choose an answer by its letter"},
		{[]string{"w"}, false, "return to the chapter that you came from"},
		{[]string{"r"}, false, "in a class, return to the teacher's step"},
		{[]string{"j"}, false, "as the teacher, show how to join the class"},
		{[]string{"?"}, false, "show the shortcuts and marks; Esc closes them"},
	}
}
