package stepview

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/recorded"
	"interleave/engine/scene"
)

// messageMenu lists the variables of an opened file that may hold messages.
type messageMenu []messageChoice

type messageChoice struct {
	recorded.MessageVariable
	note   string // who has decided
	toggle string // the form command that decides otherwise
}

func newMessageMenu(r *Run) (m messageMenu) {
	processes := r.setup.Get(recorded.ProcessSetting)
	if processes == "none" { // then nobody sends
		return nil
	}
	for _, v := range recorded.MessageVariables(r.setup) {
		c := messageChoice{MessageVariable: v}
		other := "on"
		if processes != "auto" { // the guess for other processes may differ
			c.HoldsMessages = drawsAsMessages(r.Stage().Scene, v.Name)
		}
		switch isChosen := r.setup.Get(v.Key) != "auto"; {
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
		return slices.ContainsFunc(n.Places, func(p scene.Place) bool { return p.Title == variable && p.Tree.Layout == scene.Mail })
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
