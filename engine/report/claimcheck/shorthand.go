package claimcheck

import (
	"interleave/engine/claim"
)

const (
	partlyRun  = "and partly run"
	withPatch  = "with the patch"
	inReview   = "during the review of the ticket"
	onDatanode = "for SCM, and run on the datanodes"
)

// spelledNotes has the spelled-out notes, by the ID of their claim. A new claim needs no entry: write its note in full.
// These claims keep their shorthand, because programs read it as labelNote in the JSON of viz claims.
var spelledNotes = map[string]string{
	"16804-06": partlyRun, "16804-09": partlyRun, "16804-11": "with a higher term in place of a real failover",
	"16804-34": withPatch, "16804-35": withPatch, "16804-36": withPatch,
	"16810-26": "in schedule B", "16810-40": "of the patch", "16810-41": "of the patch", "16810-42": withPatch,
	"16810-45": "in the third test of the patch", "16810-48": "for the resulting BCSID", "16810-55": onDatanode, "16810-62": onDatanode,
	"16832-07": partlyRun,
	"17579-26": partlyRun, "17579-47": partlyRun, "17579-32": inReview, "17579-33": inReview, "17579-50": inReview,
}

// SpellNote returns the note of a claim in words that can follow its label. A context claim has none.
func SpellNote(c claim.Claim) string {
	if c.Context() {
		return ""
	}
	if spelled, ok := spelledNotes[c.ID]; ok {
		return spelled
	}
	return c.Note
}
