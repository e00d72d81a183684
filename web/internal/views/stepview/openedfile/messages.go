package openedfile

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/recorded"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/web/internal/steprun"
)

// messageMenu lists the variables of an opened file that may hold messages.
type messageMenu []messageChoice

type messageChoice struct {
	recorded.MessageVariable
	note   string // "your choice", "a guess" or ""
	toggle string // the form command that overrides the guess, or returns to it
}

func newMessageMenu(r *steprun.Run) (m messageMenu) {
	processes := r.Setup().Get(recorded.ProcessSetting)
	if processes == "none" { // without processes there are no messages
		return nil
	}
	for _, v := range recorded.MessageVariables(r.Setup()) {
		c := messageChoice{MessageVariable: v}
		other := "on"
		if processes != "auto" { // the guess was made for the default processes, so ask the drawing instead
			c.HoldsMessages = drawsAsMessages(r.Diagram().Scene, v.Name)
		}
		switch isChosen := r.Setup().Get(v.Key) != "auto"; {
		case isChosen:
			c.note = "your choice"
			other = "auto"
		case c.HoldsMessages:
			c.note = "a guess"
			other = "off"
		}
		c.toggle = "v." + v.Key + "." + other
		m = append(m, c)
	}
	return m
}

func drawsAsMessages(s scene.Scene, variable string) bool {
	return slices.ContainsFunc(s.Nodes, func(n scene.Node) bool {
		return slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Title == variable && p.Tree.Layout == nested.Mail })
	})
}

// label returns the text of the menu's button, such as "Messages: inbox, msgs".
func (m messageMenu) label() string {
	var names []string
	for _, v := range m {
		if v.HoldsMessages {
			names = append(names, v.Name)
		}
	}
	return "Messages: " + cmp.Or(strings.Join(names, ", "), "none")
}
