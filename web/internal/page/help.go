package page

// Key describes a keyboard shortcut.
type Key struct {
	Keys []string // "1", "9": from one to the other when To is set
	To   bool
	Says string
}

// Shortcuts lists the keys that the page's script handles.
func Shortcuts() []Key {
	return []Key{
		{[]string{"1", "9"}, true, "a next event, or in a walkthrough an order of events, by its number"},
		{[]string{"←", "→"}, false, "one step back, one forward"},
		{[]string{"⇧←", "⇧→"}, false, "with Shift: the previous or next key event, or change of the value whose history is shown"},
		{[]string{"Home", "End"}, false, "the start of the run, its end"},
		{[]string{"v"}, false, "the first step that breaks a rule"},
		{[]string{"f"}, false, "present as large as the screen allows; then Page Down and Page Up step, and b blanks the screen"},
		{[]string{"g"}, false, "opens or closes the diagram of the steps"},
		{[]string{"d"}, false, "with two runs, the step at which they differ"},
		{[]string{"any key"}, false, "pauses a run that plays"},
		{[]string{"n", "p"}, false, "in a walkthrough, the next chapter, the previous one; → and ← do the same"},
		{[]string{"m"}, false, "in a walkthrough, your move on the stage"},
		{[]string{"k"}, false, "in a walkthrough, pause, play or replay the steps of the chapter"},
		{[]string{"a", "d"}, true, "in a walkthrough, an answer by its letter"},
		{[]string{"w"}, false, "back to the chapter that you came from"},
		{[]string{"r"}, false, "in a class, back to what everybody sees"},
		{[]string{"j"}, false, "for the teacher of a class, how to join it"},
		{[]string{"?"}, false, "these marks and keys; Esc closes them"},
	}
}
