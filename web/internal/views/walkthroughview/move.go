package walkthroughview

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/web/internal/controls"
	"interleave/web/internal/setupwords"
)

// A nodeVersion is the code that a component runs. The zero value is the unpatched code.
type nodeVersion struct {
	label   string
	isPatch bool
}

func versionOf(setup engine.Setup, component string) nodeVersion {
	s := setup.Scenario()
	unpatched, ok := s.Unpatched()
	if !ok {
		unpatched = s.Default()
	}
	patched, isPatched := s.Patched()
	var titles []string
	for _, sw := range s.Switches {
		if sw.Component != component {
			continue
		}
		choice := setup.Get(sw.Key)
		if isPatched && !patched.Is(sw.Key, choice) {
			// A version that the patch gives to another component also counts, unless it is the default.
			isPatched = sw.Version && choice != sw.Choices[0].Key && anyComponentRuns(patched, choice)
		}
		if !unpatched.Is(sw.Key, choice) {
			i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return o.Key == choice })
			titles = append(titles, sw.Choices[i].Title)
		}
	}
	if isPatched && len(titles) > 0 {
		return nodeVersion{label: "patched", isPatch: true}
	}
	return nodeVersion{label: strings.Join(titles, ", ")}
}

// anyComponentRuns reports whether some component of a setup runs a version. A setup may lack
// components that another has.
func anyComponentRuns(setup engine.Setup, version string) bool {
	return slices.ContainsFunc(setup.Scenario().Switches, func(sw engine.Switch) bool { return sw.Version && setup.Is(sw.Key, version) })
}

// nodeHeaderControls returns the patch switch of a node, or else the label of its version and the
// button of the reader's move. The node's header has room for them, so they cover and move nothing.
func (ch shownChapter) nodeHeaderControls(n scene.Node) templ.Component {
	if !ch.isPrinted && ch.Move != nil && ch.Move.IsFlip() && slices.Contains(ch.Move.Components(), n.Key) {
		return ch.patchSwitch(n.Key)
	}
	var all []templ.Component
	setup := ch.shownPart().Address.Setup
	if version := versionOf(setup, n.Key); setupwords.MayUpgrade(setup, n.Key) {
		at := ch.shownState()
		running, _ := diagram.NodeVersion(setup, ch.Replays.Replay(setup, at.Schedule), at.Step, n.Key)
		all = append(all, changingVersionTag(cmp.Or(running, version.label)))
	} else if version.label != "" {
		if name := ch.trialFixName(); name != "" {
			version = nodeVersion{label: name}
		}
		all = append(all, versionTag(version))
	}
	if n.Size != scene.Outside && ch.hasMoveButtonOn(n) {
		all = append(all, ch.moveButton())
	}
	if all == nil && n.Role == "" && !ch.isReaderNote() && ch.picture().labelled[n.Key] {
		return labelPlaceholder()
	}
	return templ.Join(all...)
}

// nodeFooterButton returns the button of the reader's move for a node that is drawn as a flat bar, such as a
// client. It returns nil for other nodes, which have the button in their header.
func (ch shownChapter) nodeFooterButton(n scene.Node) templ.Component {
	if n.Size != scene.Outside || !ch.hasMoveButtonOn(n) {
		return nil
	}
	return ch.moveButton()
}

// hasMoveButtonOn reports whether the button of the reader's move is on node n. A choice between
// two orders is beside the text instead.
func (ch shownChapter) hasMoveButtonOn(n scene.Node) bool {
	if ch.isPrinted || ch.Move == nil {
		return false
	}
	choosesOrder := ch.Move.IsFlip() || ch.Move.Rival() != nil
	return !choosesOrder && ch.Move.Event.Component == n.Key
}

// moveButtonText returns the text on the button of the move.
func (ch shownChapter) moveButtonText() string {
	return controls.StepCommand(ch.Shown.Trace(), ch.Move.At.Step)
}

// controlsWithoutNode returns the controls of the move whose component the scene does not draw.
func (ch shownChapter) controlsWithoutNode(drawing scene.Scene) []templ.Component {
	if ch.Move == nil || ch.Move.Rival() != nil {
		return nil
	}
	var all []templ.Component
	for _, key := range ch.Move.Components() {
		switch isDrawn := key != "" && drawing.Node(key).Key == key; {
		case ch.Move.IsFlip() && !isDrawn:
			all = append(all, ch.patchSwitch(key))
		case !ch.Move.IsFlip() && !isDrawn:
			all = append(all, ch.moveButton())
		}
	}
	return all
}

// switchState returns the label of a component's switch, whether it is on, and whether the reader
// has yet to flip it.
func (ch shownChapter) switchState(component string) (label string, isOn, isDue bool) {
	isFlipped := slices.Contains(ch.flippedComponents(), component)
	isDue = !isFlipped && !ch.addr.HasStep
	if version := versionOf(ch.Move.At.Setup, component); version.isPatch {
		return "patch", isFlipped, isDue
	} else if version.label != "" {
		return version.label, isFlipped, isDue
	}
	return versionOf(ch.Before.Address.Setup, component).label, !isFlipped, isDue
}

// addressAfterMove returns the address after the move, with the reader's guess as the answer.
func (ch shownChapter) addressAfterMove() address.Chapter {
	at := ch.addr.Plain()
	at.Answer = cmp.Or(ch.addressBeforeTurn().Guess, address.Revealed)
	return at
}

// turnButtonAttrs returns the attributes of a button of the chapter's form that leads to another
// address of the chapter.
func (ch shownChapter) turnButtonAttrs(to address.Chapter) templ.Attributes {
	a := templ.Attributes{"name": "answer", "value": to.Answer}
	maps.Copy(a, ch.playbackAttrsFor(to))
	return a
}

// describeMove returns the chapter's move in words.
func (ch shownChapter) describeMove() string {
	if ch.Move.IsFlip() {
		return ch.describeFlippedVersions(ch.Move.Components())
	}
	return ch.Move.Sentence + "."
}

// describeFlippedVersions returns a sentence for each component on the version that it runs after
// its switch is flipped.
func (ch shownChapter) describeFlippedVersions(components []string) string {
	var all []string
	for _, key := range components {
		title := ch.addr.Scenario.TitleOf(key)
		switch version := versionOf(ch.Move.At.Setup, key); {
		case version.label == "":
			all = append(all, title+" is unpatched.")
		case version.isPatch:
			all = append(all, title+" is patched.")
		default:
			all = append(all, title+" runs “"+version.label+"”.")
		}
	}
	return strings.Join(all, " ")
}
