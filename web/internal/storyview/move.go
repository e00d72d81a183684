package storyview

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/scene"
)

// patchedLabel is the label of the patch, and the name of its setup.
const patchedLabel = "patched"

// versionLabel names the code that a component runs. It is empty for the shipped code.
func versionLabel(setup engine.Setup, component string) string {
	s := setup.Scenario()
	shipped, ok := s.Shipped()
	if !ok {
		shipped = s.Default()
	}
	patched, isPatched := s.Named(patchedLabel)
	var titles []string
	for _, sw := range s.Switches {
		if sw.Component != component {
			continue
		}
		choice := setup.Get(sw.Key)
		isPatched = isPatched && patched.Is(sw.Key, choice)
		if !shipped.Is(sw.Key, choice) {
			i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == choice })
			titles = append(titles, sw.Choices[i].Title)
		}
	}
	if isPatched && len(titles) > 0 {
		return patchedLabel
	}
	return strings.Join(titles, ", ")
}

// movedComponents returns the keys of the components on which the reader makes the move.
func (l lesson) movedComponents() []string {
	if l.Move == nil {
		return nil
	}
	if !l.Move.IsFlip() {
		return []string{l.Move.Event.Component}
	}
	var keys []string
	for _, sw := range l.Move.Switches {
		if !slices.Contains(keys, sw.Component) {
			keys = append(keys, sw.Component)
		}
	}
	return keys
}

// nodeHead returns the patch switch of a node, or else the name of its code.
func (l lesson) nodeHead(n scene.Node) templ.Component {
	if !l.isPrinted && slices.Contains(l.movedComponents(), n.Key) && l.Move.IsFlip() {
		return l.patchSwitch(n.Key)
	}
	if label := versionLabel(l.part().At.Setup, n.Key); label != "" {
		return versionTag(label)
	}
	return nil
}

// nodeFoot returns the event that the reader is to press on a node.
func (l lesson) nodeFoot(n scene.Node) templ.Component {
	if l.isPrinted || !slices.Contains(l.movedComponents(), n.Key) || l.Move.IsFlip() {
		return nil
	}
	return l.eventButton()
}

// strayControls returns the controls of the move for components that the stage does not draw.
func (l lesson) strayControls(drawing scene.Scene) []templ.Component {
	var all []templ.Component
	for _, key := range l.movedComponents() {
		switch {
		case key != "" && drawing.Node(key).Key == key:
		case l.Move.IsFlip():
			all = append(all, l.patchSwitch(key))
		default:
			all = append(all, l.eventButton())
		}
	}
	return all
}

// switchState returns the label of a component's switch, and whether it is on.
func (l lesson) switchState(component string) (label string, isOn bool) {
	if label := versionLabel(l.Move.At.Setup, component); label != "" {
		return label, l.isDone()
	}
	return versionLabel(l.Before.At.Setup, component), !l.isDone()
}

// moved returns the address after the move, with the reader's guess as the answer.
func (l lesson) moved() address.Chapter {
	at := l.at.Plain()
	at.Answer = cmp.Or(l.at.Guess, address.Revealed)
	return at
}

// moveAttrs are the attributes of a button of the chapter's form. It makes the move, or takes it back.
func (l lesson) moveAttrs() templ.Attributes {
	if l.isDone() {
		return templ.Attributes{"name": "answer", "value": "", "aria-keyshortcuts": "m"}
	}
	a := templ.Attributes{"name": "answer", "value": l.moved().Answer, "aria-keyshortcuts": "m"}
	maps.Copy(a, l.arrivalAttrs(l.moved()))
	return a
}

// moveReport says what the reader's move was.
func (l lesson) moveReport() string {
	if !l.Move.IsFlip() {
		return l.Move.Sentence + "."
	}
	var all []string
	for _, key := range l.movedComponents() {
		title := l.at.Scenario.TitleOf(key)
		switch label := versionLabel(l.Move.At.Setup, key); label {
		case "":
			all = append(all, title+" runs the shipped code.")
		case patchedLabel:
			all = append(all, title+" runs the patch.")
		default:
			all = append(all, title+" runs “"+label+"”.")
		}
	}
	return strings.Join(all, " ")
}
