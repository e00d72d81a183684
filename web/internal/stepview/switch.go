package stepview

import (
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/resolve"
)

// carryPrefix stands before a form command that changes versions, and makes it carry the run over. Without the
// prefix, such a command keeps the events and the step number, as released addresses expect.
const carryPrefix = "carry."

// switchVersions carries the run of the address from over to the versions of the address to.
func switchVersions(cache *replays.Cache, from, to address.Address) address.Address {
	if !resolve.ShowsPair(from) {
		from = from.Alone(from.Look.Run == "b")
	}
	_ = engine.Contain(func() { // the page of that version reports a panic
		to = analysis.NewPageAccount(cache.Known(), from).Switched(to)
	})
	return to
}

// switchLink is like [Run.link] for an address and a command that change only versions. It carries the run over.
func (r *Run) switchLink(to address.Address, command string) page.Link {
	if r.hasLongAddress() {
		return page.Link{Go: carryPrefix + command}
	}
	from := r.addr
	if r.offers(withSecondRun | withAccount) { // r.addr may have events that are the tail of only one run
		from = r.account.At.Under(from.Setup).Beside(from.Second)
	}
	return page.Link{Href: r.places.Href(switchVersions(r.replays, from, to))}
}

// switchCommand returns the form command that changes one switch of r's setup, and carries the run over.
func (r *Run) switchCommand(key, choice string) string {
	return carryPrefix + r.formCommandPrefix() + "switch." + key + "." + choice
}

// patchedAccount returns the account of a run in r's versions, after it has been carried over to the patch.
func (r *Run) patchedAccount(run address.Address) *analysis.Account {
	patched, _ := compare.WithRole(r.setup, engine.SetupPatched)
	start := run.Under(r.setup).At(0)
	return analysis.NewPageAccount(r.replays.Known(), switchVersions(r.replays, start, start.Under(patched)))
}
