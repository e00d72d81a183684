package openedfile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
	"interleave/web/internal/controls"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
)

// variable is a variable of an opened file, with the reader's choices.
type variable struct {
	recorded.Variable
	number             int // from 1
	isPinned, isHidden bool
}

// fileVariables returns the variables of the opened file, sorted by name.
func fileVariables(r *steprun.Run) []variable {
	choices := map[string]string{}
	pinned := r.Addr().Display.Pinned()
	for _, a := range r.Setup().All() {
		choices[a.Key] = a.Choice
	}
	var all []variable
	for i, v := range recorded.Variables(r.Addr().Scenario) {
		all = append(all, variable{v, i + 1, slices.Contains(pinned, i+1), choices[v.HideKey] == "on"})
	}
	slices.SortStableFunc(all, func(a, b variable) int { return strings.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)) })
	return all
}

// variableBar holds the controls that filter the diagram of an opened file.
type variableBar struct {
	form      page.AddressForm
	display   address.Display
	processes []controls.MenuItem
	messages  messageMenu
	variables []variable

	otherProcesses []controls.Button // other plausible choices of processes, offered while the page only guesses
}

func newVariableBar(r *steprun.Run) variableBar {
	choices, current := processChoices(r)
	b := variableBar{
		form:      r.AddressForm(),
		display:   r.Addr().Display,
		processes: settingItems(recorded.ProcessSetting, choices, current),
		messages:  newMessageMenu(r),
		variables: fileVariables(r),
	}
	for _, offer := range recorded.OtherProcesses(r.Setup()) {
		link := page.Link{Command: "v." + recorded.ProcessSetting + "." + offer.Key}
		b.otherProcesses = append(b.otherProcesses, controls.Button{Label: offer.Title, Link: link})
	}
	return b
}

// settingItems returns a menu item for each of choices, which sets the setting named key to it.
// current is the key of the choice in use.
func settingItems(key string, choices []engine.Option, current string) []controls.MenuItem {
	var all []controls.MenuItem
	for _, o := range choices {
		all = append(all, controls.MenuItem{
			Label:   o.Title,
			Note:    describeChoice(o),
			Current: o.Key == current,
			Link:    page.Link{Command: "v." + key + "." + o.Key},
		})
	}
	return all
}

// describeChoice returns the note of a choice, after the processes that it gives, if any.
func describeChoice(o engine.Option) string {
	switch {
	case o.Members == "":
		return o.Note
	case o.Note == "" || o.Note == o.Members:
		return o.Members
	}
	return o.Members + " (" + o.Note + ")"
}

// pinCommand returns the form command that pins or unpins the variable.
func (v variable) pinCommand() string { return "pin." + strconv.Itoa(v.number) }

func (v variable) hideCommand() string {
	if v.isHidden {
		return "v." + v.HideKey + ".off"
	}
	return "v." + v.HideKey + ".on"
}

// variablesLabel returns the label of the list of variables, such as "Variables · 2 pinned · 1
// hidden". A count of 0 is left out, and a hidden variable does not count as pinned.
func variablesLabel(all []variable) string {
	label := "Variables"
	pinned := 0
	hidden := 0
	for _, v := range all {
		if v.isHidden {
			hidden++
		} else if v.isPinned {
			pinned++
		}
	}
	if pinned > 0 {
		label += fmt.Sprintf(" · %d pinned", pinned)
	}
	if hidden > 0 {
		label += fmt.Sprintf(" · %d hidden", hidden)
	}
	return label
}

// processChoices returns the options of the menu "Which values are the processes?" of an opened
// file, and the key of the one in use.
func processChoices(r *steprun.Run) (all []engine.Option, current string) {
	i := slices.IndexFunc(r.Addr().Scenario.Settings, func(s engine.Switch) bool { return s.Key == recorded.ProcessSetting })
	return r.Addr().Scenario.Settings[i].Choices, r.Setup().Get(recorded.ProcessSetting)
}

// stepNameChoices returns the options of the menu "Which variable names the steps?" of an opened
// file, and the key of the one in use. For most files it returns nil and "".
func stepNameChoices(r *steprun.Run) (all []engine.Option, current string) {
	i := slices.IndexFunc(r.Addr().Scenario.Settings, func(s engine.Switch) bool { return s.Key == recorded.NamesSetting })
	if i < 0 {
		return nil, ""
	}
	return r.Addr().Scenario.Settings[i].Choices, r.Setup().Get(recorded.NamesSetting)
}

// stepNamesLabel returns the text of the button that says where the steps get their names, such as
// "Named by pc". current must be the key of one of choices.
func stepNamesLabel(choices []engine.Option, current string) string {
	o := choices[slices.IndexFunc(choices, func(o engine.Option) bool { return o.Key == current })]
	switch {
	case o.Note != "":
		return "Named by " + o.Note + " (a guess)"
	case o.Key == "auto" || o.Key == "none":
		return "Name them by a variable"
	}
	return "Named by " + o.Title
}

// FilterVariables applies the reader's pins and filters to the variables on the diagram of an opened
// file. It returns a function that renders the buttons "pin" and "hide" for a variable.
func FilterVariables(r *steprun.Run, drawn *diagram.Diagram) (tools func(scene.Place) templ.Component) {
	byName := map[string]variable{}
	for _, v := range fileVariables(r) {
		byName[v.Name] = v
	}
	drawn.Scene.Nodes = slices.Clone(drawn.Scene.Nodes)
	for i := range drawn.Scene.Nodes {
		node := &drawn.Scene.Nodes[i]
		node.Places = filterPlaces(node.Places, r.Addr().Display, func(name string) bool { return byName[name].isPinned })
	}
	return func(place scene.Place) templ.Component { return variableTools(byName[place.Tree.Key], "-1") }
}

// describeUnmatchedFilter says why the reader's filter leaves nothing of a scene. It returns "" if it
// leaves something.
func describeUnmatchedFilter(drawing scene.Scene, display address.Display, variables []variable) string {
	hasMatch := func(display address.Display) bool {
		return slices.ContainsFunc(drawing.Nodes, func(n scene.Node) bool {
			return len(filterPlaces(n.Places, display, func(string) bool { return false })) > 0
		})
	}
	words := strings.Fields(strings.ToLower(display.Filter))
	if len(words) == 0 || hasMatch(display) {
		return ""
	}
	display.OnlyChanged = false
	if hasMatch(display) {
		return fmt.Sprintf("Nothing that matches “%s” changes in this step.", display.Filter)
	}
	for _, v := range variables {
		if v.isHidden && containsAny(v.Name, words) {
			return v.Name + " matches, but is hidden. Show it under Variables."
		}
	}
	return fmt.Sprintf("No name in the diagram matches “%s”. The filter does not search values.", display.Filter)
}

// filterPlaces returns the places (the variables of a node) to show: first the pinned ones, whole,
// then the others, cut down by the reader's filter text and "only what changed".
func filterPlaces(places []scene.Place, display address.Display, isPinned func(variable string) bool) []scene.Place {
	var pinned, rest []scene.Place
	words := strings.Fields(strings.ToLower(display.Filter))
	for _, place := range places {
		if isPinned(place.Tree.Key) {
			place.Essential = true
			pinned = append(pinned, place)
			continue
		}
		tree := *place.Tree
		isKept := true
		if display.OnlyChanged {
			tree, isKept = keepChangedFields(tree)
		}
		if isKept && len(words) > 0 && !containsAny(place.Title, words) {
			tree, isKept = keepMatchingMembers(tree, words)
		}
		place.Tree = &tree
		place.Essential = place.Essential || len(words) > 0
		if isKept {
			rest = append(rest, place)
		}
	}
	return append(pinned, rest...)
}

func containsAny(name string, words []string) bool {
	name = strings.ToLower(name)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(name, word) })
}

// keepChangedFields returns t without the unchanged fields of its records, and whether t has changed
// at all. Other values stay whole, because a change of one member is read beside the others.
func keepChangedFields(t nested.Tree) (nested.Tree, bool) {
	if t.Change == nested.ChangedInside && t.Layout == nested.Fields {
		t.Members = filterMembers(t.Members, keepChangedFields)
	}
	return t, t.Change != nested.Unchanged
}

// keepMatchingMembers keeps only the members whose key contains one of the words, and their
// ancestors, which it expands. It reports whether any member is left.
func keepMatchingMembers(t nested.Tree, words []string) (nested.Tree, bool) {
	t.Members = filterMembers(t.Members, func(m nested.Tree) (nested.Tree, bool) {
		if containsAny(m.Key, words) {
			return m, true
		}
		return keepMatchingMembers(m, words)
	})
	t.Open = t.Folds
	t.Free = 0
	return t, len(t.Members) > 0
}

func filterMembers(members []nested.Tree, keep func(nested.Tree) (nested.Tree, bool)) []nested.Tree {
	var kept []nested.Tree
	for _, m := range members {
		if m, ok := keep(m); ok {
			m.Tucked = false
			kept = append(kept, m)
		}
	}
	return kept
}
