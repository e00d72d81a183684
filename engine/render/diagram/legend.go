package diagram

import (
	"slices"

	"github.com/a-h/templ"

	"interleave/engine/scene"
)

// A legendEntry explains one look or highlight, with its CSS class, its label and its meaning.
type legendEntry struct {
	sign                Signs
	class, words, means string
}

func legendEntryForLook(look scene.Look, means string) legendEntry {
	return legendEntry{1 << look, looks[look].class, looks[look].words, means}
}

// legend lists the entries that explain items. A flushed log entry looks like anything else on
// disk, so the two share an entry.
var legend = []legendEntry{
	legendEntryForLook(scene.Applied, "a log entry that has been applied. The log is on disk, but the entry’s changes are not in the database yet"),
	{1<<scene.Disk | 1<<scene.Flushed, looks[scene.Disk].class, looks[scene.Disk].words, "it survives a crash. A log entry looks like this once its changes are flushed to the database"},
	legendEntryForLook(scene.Memory, "cached or queued, and lost in a crash"),
	{1 << scene.Plain, "plain", "other value", "the colour says nothing about it"},
	{signUncommitted, "uncommitted", uncommittedWords, "a log entry that this replica does not know to be committed"},
	legendEntryForLook(scene.Absent, "this place does not have it"),
	legendEntryForLook(scene.Deleted, "deleted, purged or dropped"),
	legendEntryForLook(scene.Blocked, "it waits, or is blocked"),
	legendEntryForLook(scene.Corrupt, "there, but corrupt"),
	{signChanged, "changed", "just changed", "this step changed it"},
	{SignFailure, "harm badged", "failure", "this value violates a property"},
	{SignCause, "cause badged", "its cause", "it led to the failure"},
	{signInvolved, "harm", "also involved", "another value that is wrong or led to the failure"},
	{signCure, "cured", curedWords, "without the patch, the same run fails here, with the value in red"},
	{signPatch, "patch", "saved by the patch", "without the patch, the failure or its cause would be here"},
	{signAgrees, "agrees", "ends well", "this value shows that the run ends well"},
}

// logOrder tells the order of the words on a log's bar.
const logOrder = "A log entry is stored → committed → applied → flushed."

// labelFor returns the label of e in a legend of the signs s. It appends ", flushed" to "on disk" if
// s includes flushed log entries, which look the same.
func (e legendEntry) labelFor(s Signs) string {
	if e.sign&s&(1<<scene.Flushed) != 0 {
		return e.words + ", flushed"
	}
	return e.words
}

// signLegend lists the signs in the captions of a table, with their meanings.
var signLegend = []struct {
	sign
	means string
}{
	{sign{"same", "= same"}, "all replicas have the same here"},
	{sign{"lags", "lags"}, "a replica is behind, and agrees up to there"},
	{sign{"differs", "≠ conflict"}, "entries differ, but the protocol may still repair that"},
	{sign{"differs", "≠ differs"}, "the model does not tell lag from divergence here"},
	{sign{damagedClass, "is damaged"}, "a fault has damaged a replica’s data"},
	{sign{"diverged", "✕ diverged"}, "the content differs at a position that both replicas have reached"},
	{sign{convergedClass, "✓ same"}, "the run has converged"},
}

// UsedLegend returns an HTML legend of only those item styles and highlights, such as "on disk" or
// "just changed", that the diagram shows when it is rendered with o.
func (d *Diagram) UsedLegend(o Options) templ.Component { return d.UsedSigns(o).Legend() }

// UsedSigns returns the set of item styles and highlights, such as "on disk" or "just changed", that
// the diagram shows when it is rendered with o.
func (d *Diagram) UsedSigns(o Options) (signs Signs) {
	r := newRenderer(d, o)
	signs = signCompared.onlyIf(d.replicas != nil) | SignApart.onlyIf(r.marksDifference()) | d.faultSigns()
	for _, n := range d.Scene.Nodes {
		for _, place := range r.placesToShow(n) {
			if place.Tree != nil || r.isBlankedByOptions(n, place) { // trees have a legend of their own
				continue
			}
			p := r.newCardPlace(n, place)
			signs |= p.signs | signDamaged.onlyIf(p.Data != nil && len(p.Data.Damaged) > 0)
			for _, item := range slices.Concat(p.rows...) {
				signs |= item.signs
			}
			for _, mark := range p.marks {
				signs |= mark.signs
			}
		}
	}
	return signs
}

// Signs returns the legend entries for the item styles and flags in the scene, and always the one
// for "just changed".
func (d *Diagram) Signs() Signs { return sceneLegendSigns(d.Scene) | signChanged }
