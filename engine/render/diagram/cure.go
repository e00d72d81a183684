package diagram

import (
	"slices"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/scene"
)

const (
	curedWords   = "failure prevented"
	withoutPatch = "without the patch: "
)

// A cure is the item that shows that the patch has prevented the failure. For example, the unpatched run fails with
// a solid red "NullPointerException". The patched run draws the same item solid green, and quotes the red text.
// The zero value means that there is no cure.
type cure struct {
	spot
	cells   []string // the variables that the item shows
	failure string   // what the red item says, such as "NullPointerException"
	since   int      // the first step that shows it

	isBesideFailure bool // the page also draws the red item, so this one need not quote it
}

// Cure returns the item that the diagram draws solid green, because the same run fails there without the patch.
// node is the key of its node, place the ID of its place, and item its index there. failure is what the item says
// without the patch, or "" if the diagram has no such item. Only an [Annotator] gives a diagram one.
func (d *Diagram) Cure() (node, place string, item int, failure string) {
	if d.cureNow == nil {
		return "", "", 0, ""
	}
	c := d.cureNow()
	return c.node, c.place, c.index, c.failure
}

// cureAt returns the run's cure if it shows at the given step.
func (a *Annotator) cureAt(step int) cure {
	if c := a.cure(); step >= c.since {
		return c
	}
	return cure{}
}

// findCure returns the run's cure, if it has one.
func (a *Annotator) findCure() cure {
	patched, unpatched := a.curedRuns()
	if patched == nil {
		return cure{}
	}
	failed := sceneFlaggedByOutcome(unpatched, unpatched.Landmarks.Failure)
	red := flaggedSpots(failed, scene.Harm)
	if len(red) == 0 || red[0].isMark {
		return cure{}
	}
	contrastAt := func(step int) contrast {
		return contrastItem(sceneFlaggedByOutcome(patched, step), failed, red[0])
	}
	since := patched.Trace.Len()
	final := contrastAt(since)
	if final.patched == "" || final.unpatched == "" {
		return cure{}
	}

	// The cure shows once the item has its final value. But it waits until the patch has acted, and until the step
	// at which the unpatched run fails.
	due := max(patched.Landmarks.Acts, unpatched.Landmarks.Failure)
	for since > due && contrastAt(since-1) == final {
		since--
	}
	if since > due && contrastAt(0) == final {
		return cure{} // the item has only gone back to its first value, as after a restart
	}
	place, _ := placeAt(failed, red[0].placeKey)
	return cure{
		spot:    final.spot,
		cells:   place.Items[red[0].index].Cells,
		failure: final.unpatched,
		since:   since,
	}
}

// curedRuns returns the run and its unpatched replay, if the patch prevents a failure of that replay. Otherwise it
// returns nil twice. It reads both from their results, because a search may have settled them since NewAnnotator.
func (a *Annotator) curedRuns() (patched, unpatched *analysis.ExtendedRun) {
	patched = a.result.Extended
	allPatched, _ := compare.WithRole(patched.Setup, engine.SetupPatched)
	if a.unpatched == nil || patched.Setup != allPatched {
		return nil, nil // whether another fix or a partial patch really succeeds is decided in package verdict
	}
	unpatched = a.result.WithRole(engine.SetupUnpatched).Extended
	if unpatched.Landmarks.Failure < 0 || patched.Landmarks.Acts < 0 {
		return nil, nil
	}
	ending := patched.Ending(unpatched)
	holdsUpToBound := ending.Conclusion.Achieved != ""
	if ending.Conclusion.Kind != analysis.RunAvoidsBug && !holdsUpToBound {
		return nil, nil
	}
	return patched, unpatched
}

// A contrast holds what an item says with the patch and without it. The two strings are its Text if that differs,
// and otherwise its Sub.
type contrast struct {
	spot      // of the item in the patched scene
	patched   string
	unpatched string
}

// contrastItem compares the red item of the scene failed with its counterpart in the scene patched. It returns the
// zero value if they read the same, or if the counterpart is missing, is flagged or shows other variables.
func contrastItem(patched, failed scene.Scene, red spot) contrast {
	place, _ := placeAt(failed, red.placeKey)
	bad := place.Items[red.index]
	at := red
	var good scene.Item
	if place.Shape == scene.Queue {
		at, _, good = findItem(patched, bad.ID)
	} else if here, _ := placeAt(patched, red.placeKey); red.index < len(here.Items) {
		good = here.Items[red.index]
	}
	if good.Flag != scene.NoFlag || good.Text == "" {
		return contrast{}
	}
	for _, cell := range bad.Cells {
		if !slices.Contains(good.Cells, cell) {
			return contrast{} // the item has moved on, for example to the answer to a later entry
		}
	}
	if good.Text != bad.Text {
		return contrast{at, good.Text, bad.Text}
	}
	if good.Sub != bad.Sub {
		return contrast{at, good.Sub, bad.Sub}
	}
	return contrast{}
}

// chooseCure returns the cure that this rendering shows, if any.
func (r *renderer) chooseCure() cure {
	if r.cureNow == nil {
		return cure{}
	}
	if r.isNarrated() {
		return r.cureOfFailed() // other chapters may ask which fix works, and the green item would give the answer away
	}
	c := r.cureNow()
	c.isBesideFailure = r.Compact && r.Failed.Nodes != nil
	if r.isCompared() && !slices.Contains(flaggedSpots(r.Twin, scene.Harm), c.spot) {
		return cure{} // beside another run, the item is green only while it is red there
	}
	return c
}

// cureOfFailed returns the item that is red in [Options.Failed], if the patch has saved it here.
func (r *renderer) cureOfFailed() cure {
	red := flaggedSpots(r.Failed, scene.Harm)
	if len(red) == 0 || red[0].isMark {
		return cure{}
	}
	c := contrastItem(r.Scene, r.Failed, red[0])
	if r.unpatchedNoteAt(c.spot) == "" {
		return cure{}
	}
	return cure{spot: c.spot, failure: c.unpatched, isBesideFailure: true}
}

// isAt reports whether c is a cure, and stands at the given spot.
func (c cure) isAt(at spot) bool { return c.failure != "" && c.spot == at }

// repeatsCure reports whether the mark at a spot shows a variable of the cure. Such a mark needs no note on its
// unpatched value, since the cure quotes that.
func (r *renderer) repeatsCure(at spot) bool {
	if !at.isMark {
		return false
	}
	place, _ := placeAt(r.Scene, at.placeKey)
	isOfCure := func(cell string) bool { return slices.Contains(r.cure.cells, cell) }
	return slices.ContainsFunc(place.Marks[at.index].Cells, isOfCure)
}

// moveQuoteBehind moves the cure's quote from a place's single item to the place, so that it is drawn after the
// value. A card draws such a value as a bare word, without a box that could hold the quote.
func (p *shownPlace) moveQuoteBehind() {
	if !isValuePlace(p.Place) || len(p.rows[0]) != 1 {
		return
	}
	p.quote = p.rows[0][0].quote
	p.rows[0][0].quote = ""
}
