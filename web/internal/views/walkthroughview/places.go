package walkthroughview

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"unicode"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/engine/teach/walkthrough"
)

// A picture says which parts of the diagram a group of chapters draws. A place is a labelled area in a node, such as
// its log or its cache. The chapters of a group share one layout, so nothing moves between them. Each leaves blank
// the places that the walkthrough has not introduced yet.
type picture struct {
	places map[string]bool // the IDs of the places to draw; the same place has the same ID on all replicas
	actors map[string]bool // the nodes on which the reader makes a move; they are drawn even without places
	slots  map[string]int  // for a mostly empty log, by its ID: how many slots to draw

	labelled map[string]bool // the nodes whose box has more than a name in some state of the chapter

	isCauseKnown bool // an earlier chapter has marked the cause, so a question need not hide it
}

// A pictureKey names a chapter of a walkthrough.
type pictureKey struct {
	whole *walkthrough.Walkthrough
	name  string
}

// picture returns the chapter's picture. It is cached, because computing it draws the scenes of the whole walkthrough.
func (ch shownChapter) picture() picture {
	key := pictureKey{ch.whole, ch.Name}
	find, _ := ch.pictures.LoadOrStore(key, sync.OnceValue(func() picture {
		found := ch.findPicture()
		found.labelled = labelledNodes(ch.Chapter)
		found.isCauseKnown = ch.index > 1 && slices.ContainsFunc(ch.whole.Chapters[1:ch.index], ch.marksCause)
		return found
	}))
	return find.(func() picture)()
}

// marksCause reports whether the diagram marks the cause of the bug in the last state of a chapter.
func (ch shownChapter) marksCause(c walkthrough.Chapter) bool {
	at := c.Shown.Address
	st := diagram.New(at.Scenario, analysis.ReplayWith(ch.Replays.Replay, at).Trace, at.Step, at.Step)
	if f := analysis.Analyze(ch.Replays.CachedOnly(), at).Extended; f != nil {
		st.Judge(f.OutcomeAt(at.Step))
	}
	return st.Scene.HasFlag(scene.Cause)
}

// findPicture returns the chapter's picture. If the author has arranged a picture, it returns that. Otherwise:
//
//   - The opening failure has a picture of its own.
//   - Main chapters with the same number of servers share a picture.
//   - Maintainers' chapters with the same setup share a picture. They use the picture of the main part instead if
//     that part has their setup and all their places.
func (ch shownChapter) findPicture() picture {
	if ch.First().IsArranged() {
		return arrangementOf(ch.Chapter)
	}
	if ch.isOpeningFailure() {
		return pictureOf(ch.Chapter)
	}
	main := ch.whole.Chapters[:ch.whole.Main()]
	rest := ch.whole.Chapters[ch.whole.Main():]
	if ch.beginsWithFailure() {
		main = main[1:]
	}
	if !ch.Maintainers {
		servers := countServers(ch.Chapter)
		return pictureOf(slices.DeleteFunc(slices.Clone(main), func(c walkthrough.Chapter) bool { return countServers(c) != servers })...)
	}
	shared := pictureOf(main...)
	own := pictureOf(slices.DeleteFunc(slices.Clone(rest), func(c walkthrough.Chapter) bool { return !ch.sharesSetupWith(c) })...)
	if slices.ContainsFunc(main, ch.sharesSetupWith) && shared.includes(own) {
		return shared
	}
	return own
}

// arrangementOf returns the picture of a chapter whose author has chosen what to draw. It has every place that the
// author has not omitted, in any of the runs that the chapter shows.
func arrangementOf(c walkthrough.Chapter) picture {
	pic := pictureOf(c)
	for _, narrated := range intendedParts(c) {
		for _, n := range finalScene(narrated).Nodes {
			for _, p := range n.Places {
				pic.places[p.ID()] = !narrated.Omits(p)
			}
		}
	}
	pic.slots = shortenedLogs(allParts(c))
	return pic
}

// intendedParts returns the parts of a chapter before and after the reader's turn, and those of its experiment.
func intendedParts(c walkthrough.Chapter) []walkthrough.NarratedState {
	narratedStates := []walkthrough.NarratedState{c.First(), c.Shown}
	for i := 0; c.Experiment != nil && i < len(c.Experiment.Trials); i++ {
		narratedStates = append(narratedStates, c.Experiment.Trials[i].NarratedState)
	}
	return narratedStates
}

// allParts returns the intended parts of a chapter and its detours.
func allParts(c walkthrough.Chapter) []walkthrough.NarratedState {
	narratedStates := intendedParts(c)
	for i := 0; c.Move != nil && i < len(c.Move.Detours); i++ {
		narratedStates = append(narratedStates, c.Move.Detours[i].NarratedState)
	}
	return narratedStates
}

// sharesSetupWith reports whether both chapters show one setup, before or after the reader's turn.
func (ch shownChapter) sharesSetupWith(c walkthrough.Chapter) bool {
	own := []engine.Setup{ch.First().Address.Setup, ch.Shown.Address.Setup}
	return slices.Contains(own, c.First().Address.Setup) || slices.Contains(own, c.Shown.Address.Setup)
}

// countServers returns how many nodes the diagram draws when a chapter begins, without clients and other nodes
// outside the system.
func countServers(c walkthrough.Chapter) (count int) {
	for _, n := range finalScene(c.First()).Nodes {
		if n.Size != scene.Outside && !c.First().OmitsNode(n) {
			count++
		}
	}
	return count
}

// pictureOf returns a picture with the places that the chapters discuss, and those for which isLandmark holds.
func pictureOf(chapters ...walkthrough.Chapter) picture {
	pic := picture{places: map[string]bool{}, actors: map[string]bool{}}
	for _, c := range chapters {
		maps.Copy(pic.places, discussedPlaces(c))
		for _, n := range finalScene(c.Shown).Nodes {
			for _, p := range n.Places {
				if isLandmark(n, p) && isDrawn(c.Shown, n, p) {
					pic.places[p.ID()] = true
				}
			}
		}
		if c.Move != nil && !c.Move.IsFlip() {
			pic.actors[c.Move.Event.Component] = true
		}
	}
	return pic
}

// isLandmark reports whether p is a place that helps readers find their way in the diagram. That is a server's first
// place, and any place that differs from it only in its number, as "Term 2" does from "Term 1".
func isLandmark(n scene.Node, p scene.Place) bool {
	stem := func(p scene.Place) string { return strings.TrimRightFunc(p.ID(), unicode.IsDigit) }
	return n.Size != scene.Outside && stem(p) == stem(n.Places[0])
}

// discussedPlaces returns the keys of the places that a chapter introduces or mentions, before or after the reader's
// turn. It adds the places that are flagged with the failure or its cause. If the chapter introduces and mentions no
// place, it returns all places that the chapter may draw.
func discussedPlaces(c walkthrough.Chapter) map[string]bool {
	narratedStates := []walkthrough.NarratedState{c.First(), c.Shown}
	var told []string
	if c.Ask != nil {
		told = slices.Clone(c.Ask.Cells)
	}
	if c.Move != nil {
		for _, d := range c.Move.Detours {
			narratedStates = append(narratedStates, d.NarratedState)
		}
	}
	for _, narrated := range narratedStates {
		cells, _ := narrated.Told()
		told = append(told, cells...)
	}
	isTold := func(key string) bool { return slices.Contains(told, key) }
	keys := map[string]bool{}
	for _, narrated := range narratedStates {
		addPlaces(keys, narrated, func(p scene.Place) bool { return narrated.Introduces(p) || slices.ContainsFunc(p.AllCells(), isTold) })
	}
	namesNone := len(keys) == 0
	addPlaces(keys, c.Shown, func(p scene.Place) bool { return namesNone || p.HasFlag(scene.Harm) || p.HasFlag(scene.Cause) })
	return keys
}

// namesTitleOf reports whether the chapter's text has the title of a place, even without one of its values.
func (ch shownChapter) namesTitleOf(p scene.Place) bool {
	return strings.Contains(spacedWords(ch.Before.Text+" "+ch.Shown.Text), spacedWords(p.Title))
}

// spacedWords returns the words of a text in lower case, each between spaces.
func spacedWords(text string) string {
	isGap := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return " " + strings.Join(strings.FieldsFunc(strings.ToLower(text), isGap), " ") + " "
}

// addPlaces adds to keys the selected places that a part may draw.
func addPlaces(keys map[string]bool, narrated walkthrough.NarratedState, selects func(scene.Place) bool) {
	for _, n := range finalScene(narrated).Nodes {
		for _, p := range n.Places {
			if isDrawn(narrated, n, p) && selects(p) {
				keys[p.ID()] = true
			}
		}
	}
}

// finalScene returns the scene of a part once its steps have played.
func finalScene(narrated walkthrough.NarratedState) scene.Scene {
	if drawing, ok := narrated.Trace().Scene(narrated.Address.Step); ok {
		return drawing
	}
	return diagram.New(narrated.Address.Scenario, narrated.Trace(), narrated.Address.Step, narrated.Address.Step).Scene
}

func isDrawn(narrated walkthrough.NarratedState, n scene.Node, p scene.Place) bool {
	return !narrated.IsBlank(n, p) && !narrated.Omits(p) && !narrated.OmitsNode(n)
}

func (pic picture) includes(other picture) bool {
	for key := range other.places {
		if !pic.places[key] {
			return false
		}
	}
	return true
}

// cut returns the scene with only the picture's places, and without the nodes that this leaves empty.
func (pic picture) cut(drawing scene.Scene) scene.Scene {
	var nodes []scene.Node
	for _, node := range drawing.Nodes {
		all := node.Places
		node.Places = nil
		for i, p := range all {
			if !pic.places[p.ID()] {
				continue
			}
			p.Essential = true
			p.Flows = p.Flows && i+1 < len(all) && pic.places[all[i+1].ID()]
			if slots, ok := pic.slots[p.ID()]; ok {
				p.Items = p.Items[:min(slots, len(p.Items))]
			}
			node.Places = append(node.Places, p)
		}
		if len(node.Places) < len(all) {
			for i := range node.Places {
				node.Places[i].Descends = false
			}
		}
		if len(node.Places) > 0 || len(all) == 0 || pic.actors[node.Key] {
			nodes = append(nodes, node)
		}
	}
	drawing.Nodes = nodes
	return drawing
}
