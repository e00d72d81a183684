package etcd13766

import (
	"fmt"

	"interleave/engine"
)

// withWording adds to each action its label, and its sentence if that names an entry.
func withWording(actions []action) []action {
	wording := map[string]action{
		"begin":      {Label: "{0} begins to apply its next entry", Says: entryWords("begin", "%s begins to apply entry %d")},
		"skip":       {Label: "{0} skips its next entry", Says: entryWords("skip", "%s skips entry %d")},
		"write":      {Label: "{0} writes its entry", Says: entryWords("write", "%s writes entry %d under the backend lock")},
		"raise":      {Label: "{0} raises its consistent index", Says: entryWords("raise to", "%s raises its consistent index to %d")},
		"commit":     {Label: "{0} commits its batch to disk"},
		"defragment": {Label: "{0} defragments its backend"},
		"crash":      {Label: "{0} crashes"},
		"restart":    {Label: "{0} restarts from its disk"},
	}
	for i := range actions {
		a := &actions[i]
		w := wording[actions[i].Name]
		a.Label = w.Label
		a.Says = w.Says
	}
	return actions
}

// entryWords returns an Action.Says function. Its sentence is format, filled with the member's name and the number
// of its next entry. Its button text is verb, followed by that number.
func entryWords(verb, format string) func(*state, engine.At) engine.Words {
	return func(s *state, at engine.At) engine.Words {
		entry := s.members[at[0]].nextEntry()
		return engine.Words{Sentence: fmt.Sprintf(format, members[at[0]].Name, entry), Brief: fmt.Sprint(verb, " ", entry)}
	}
}

// eventKinds groups the actions into the buttons that the diagram shows on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"begin", "skip", "write", "raise"}, Idle: "apply", Widest: "raise to 2", OneAtATime: true},
	{Actions: []string{"commit"}, Idle: "commit"},
	{Actions: []string{"defragment"}, Idle: "defragment"},
	{Actions: []string{"crash", "restart"}, Idle: "crash", OneAtATime: true},
}
