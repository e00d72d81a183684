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
	"interleave/web/internal/stepview"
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
		isPatched = isPatched && (patched.Is(sw.Key, choice) || sw.Version && choice != sw.Choices[0].Key && hasVersion(patched, choice))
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

// hasVersion reports whether some component runs a version. A setup may lack components that another has.
func hasVersion(setup engine.Setup, version string) bool {
	return slices.ContainsFunc(setup.Scenario().Switches, func(sw engine.Switch) bool { return sw.Version && setup.Is(sw.Key, version) })
}

// nodeHead returns the patch switch of a node, or else the name of its code and the event that the
// reader is to press. The head has room for it, so the button covers nothing and moves nothing.
func (l lesson) nodeHead(n scene.Node) templ.Component {
	if !l.isPrinted && l.Move != nil && l.Move.IsFlip() && slices.Contains(l.Move.Components(), n.Key) {
		return l.patchSwitch(n.Key)
	}
	var all []templ.Component
	if label := versionLabel(l.part().At.Setup, n.Key); label != "" {
		all = append(all, versionTag(label))
	}
	if n.Size != scene.Outside && l.pressesOn(n) {
		all = append(all, l.eventButton())
	}
	return templ.Join(all...)
}

// nodeFoot returns the event that the reader is to press at the end of a strip.
func (l lesson) nodeFoot(n scene.Node) templ.Component {
	if n.Size != scene.Outside || !l.pressesOn(n) {
		return nil
	}
	return l.eventButton()
}

// pressesOn reports whether the move is a button on a node. Two orders stand beside the text.
func (l lesson) pressesOn(n scene.Node) bool {
	return !l.isPrinted && l.Move != nil && !l.Move.IsFlip() && l.Move.Rival() == nil && l.Move.Event.Component == n.Key
}

// command returns the text on the button of the move.
func (l lesson) command() string { return stepview.StepCommand(l.Shown.Trace(), l.Move.At.Step) }

// strayControls returns the controls of the move that stand on no node of the stage.
func (l lesson) strayControls(drawing scene.Scene) []templ.Component {
	if l.Move == nil || l.Move.Rival() != nil {
		return nil
	}
	var all []templ.Component
	for _, key := range l.Move.Components() {
		switch isDrawn := key != "" && drawing.Node(key).Key == key; {
		case l.Move.IsFlip() && !isDrawn:
			all = append(all, l.patchSwitch(key))
		case !l.Move.IsFlip() && !isDrawn:
			all = append(all, l.eventButton())
		}
	}
	return all
}

// switchState returns the label of a component's switch, whether it is on, and whether the reader
// has yet to flip it.
func (l lesson) switchState(component string) (label string, isOn, isDue bool) {
	isFlipped := slices.Contains(l.flippedComponents(), component)
	isDue = !isFlipped && !l.at.Way
	if label := versionLabel(l.Move.At.Setup, component); label != "" {
		return label, isFlipped, isDue
	}
	return versionLabel(l.Before.At.Setup, component), !isFlipped, isDue
}

// moved returns the address after the move, with the reader's guess as the answer.
func (l lesson) moved() address.Chapter {
	at := l.at.Plain()
	at.Answer = cmp.Or(l.takenBack().Guess, address.Revealed)
	return at
}

// turnAttrs are the attributes of a button of the chapter's form that leads to an address of the
// chapter.
func (l lesson) turnAttrs(to address.Chapter) templ.Attributes {
	a := templ.Attributes{"name": "answer", "value": to.Answer}
	maps.Copy(a, l.arrivalAttrs(to))
	return a
}

// moveReport says what the reader's move was.
func (l lesson) moveReport() string {
	if l.Move.IsFlip() {
		return l.flipReport(l.Move.Components())
	}
	return l.Move.Sentence + "."
}

// flipReport says which code some components run after the flip.
func (l lesson) flipReport(components []string) string {
	var all []string
	for _, key := range components {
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
