// Package notes handles the walkthroughs that readers write in the browser. It packs their notes into a link, and
// exports them as a stories/walk.txt for a scenario.
package notes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/internal/prefix"
	"interleave/engine/scene"
	"interleave/engine/sentences"
)

// Credit stands beside the notes wherever they are shown.
const Credit = "Whoever made the link wrote these notes. The model has not checked them."

// Draft is a walkthrough as somebody has written it. Its JSON is part of the format of links.
type Draft struct {
	Notes []Note `json:"notes"`
}

// Note holds a reader's title and text for one step.
type Note struct {
	Title  string  `json:"title"`
	Text   string  `json:"text"` // with line breaks, `code` and fenced blocks
	At     string  `json:"at"`   // the query of the step's link, with the revision and the digest
	Places []Place `json:"places,omitempty"`
}

// Place names a part of the diagram that a note highlights.
type Place struct {
	Node  string `json:"node"`          // its key
	Title string `json:"title"`         // when the note was written
	Key   string `json:"key,omitempty"` // empty in links of 0.5, where the title stands for it
}

// Stop is a note with the state that its link leads to today.
type Stop struct {
	Note
	State   address.Address
	Problem string // why the link cannot be read, in which case State is the scenario's start; or ""
}

// Tidied returns the notes as they are shown: each with a title, and no control characters but line breaks.
func (d Draft) Tidied() []Note {
	all := slices.Clone(d.Notes)
	for i, n := range all {
		all[i].Title = cmp.Or(sentences.Escape(strings.Join(strings.Fields(n.Title), " ")), fmt.Sprint("Note ", i+1))
		all[i].Text = sentences.EscapeDocument(strings.Trim(strings.ReplaceAll(n.Text, "\r\n", "\n"), "\n"))
	}
	return all
}

// Stops reads the links of the [Draft.Tidied] notes. A note whose link no longer fits the model keeps its words.
func (d Draft) Stops(s *engine.Scenario) []Stop {
	all := make([]Stop, len(d.Notes))
	for i, n := range d.Tidied() {
		state, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, n.At)
		all[i] = Stop{Note: n, State: state}
		if err == nil && state.Compares() {
			all[i].State = state.SingleRun(false)
		} else if err != nil {
			all[i].State = address.Of(s, s.Default(), nil)
			all[i].Problem = "The step of this note cannot be shown, so you see the start. " + err.Error()
		}
	}
	return all
}

// SharedSteps returns the number of events that the runs to two states have in common.
func SharedSteps(a, b address.Address) int {
	return prefix.CommonLength(a.Schedule[:a.Step], b.Schedule[:b.Step])
}

// IsOn reports whether the state of a stop lies on the run of an address.
func (s Stop) IsOn(run address.Address) bool {
	return s.State.Setup == run.Setup && SharedSteps(s.State, run.AtStep(len(run.Schedule))) == s.State.Step
}

// Jump returns the sentences that tell the reader how the run changes from the previous stop to s, such as "Back
// to step 3.". It returns "" if the run just continues. name puts a setup into words.
func (s Stop) Jump(before Stop, name func(engine.Setup) string) string {
	var says []string
	if s.State.Setup != before.State.Setup {
		says = append(says, "Now "+name(s.State.Setup)+".")
	}
	if shared := SharedSteps(before.State, s.State); shared != before.State.Step {
		if shared == s.State.Step {
			says = append(says, fmt.Sprintf("Back to step %d.", shared))
		} else {
			says = append(says, fmt.Sprintf("Back to step %d, then a different interleaving.", shared))
		}
	}
	return strings.Join(says, " ")
}

// Version names the setup of a stop. It is empty for the default one.
func (s Stop) Version() string {
	if setup := s.State.Setup; setup != s.State.Scenario.Default() {
		return setup.Label()
	}
	return ""
}

// highlightsPlace reports whether the note highlights a place of a node.
func (n Note) highlightsPlace(node scene.Node, p scene.Place) bool {
	return slices.ContainsFunc(n.Places, func(own Place) bool {
		name := cmp.Or(own.Key, own.Title)
		return own.Node == node.Key && p.IsNamed(name) || p.Replaces(node.Key, own.Node, name)
	})
}

// PlacesIn returns the places of a note with the keys and titles that a scene has for them.
func (n Note) PlacesIn(drawing scene.Scene) []Place {
	var all []Place
	for _, node := range drawing.Nodes {
		for _, p := range node.Places {
			if n.highlightsPlace(node, p) {
				all = append(all, Place{Node: node.Key, Title: p.Title, Key: p.ID()})
			}
		}
	}
	return all
}

// Cells returns the keys of the cells that identify the note's places in a scene. It leaves out cells that a place
// outside the note also shows, unless a place has no other cells.
func (n Note) Cells(drawing scene.Scene) []string {
	var chosen [][]string
	var others, all []string
	for _, node := range drawing.Nodes {
		for _, p := range node.Places {
			if n.highlightsPlace(node, p) {
				chosen = append(chosen, p.AllCells())
			} else {
				others = append(others, p.AllCells()...)
			}
		}
	}
	for _, cells := range chosen {
		if own := slices.DeleteFunc(slices.Clone(cells), func(key string) bool { return slices.Contains(others, key) }); len(own) > 0 {
			cells = own
		}
		all = append(all, cells...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}
