package searches

import (
	"slices"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/verdicts"
	"interleave/web/internal/failures"
	"interleave/web/internal/idlememory"
)

// Results picks the newest result of a setup, from this server's searches or from those stored
// with a report.
type Results struct {
	*Pool
	log    *failures.Log
	stored ReportCache[map[engine.Setup]explore.Result]
	cases  ReportCache[*fix.Case]

	simulations ReportCache[map[engine.Setup]explore.Result] // the random runs that are stored with each report
	isTrusted   bool
}

// NewResults returns Results with an idle pool. The caller must close it.
func NewResults(log *failures.Log) *Results {
	rs := &Results{Pool: newPool(log.Record), log: log}
	rs.confirmed = rs.confirmedResult
	return rs
}

// TrustStored makes the results that are stored with the reports count as this server's own, so
// that it repeats none of their searches. Call it before the first request.
func (rs *Results) TrustStored() { rs.isTrusted = true }

// KeepStored makes the pool repeat no stored search unasked. The results stay marked as earlier ones.
// Call it before the first request.
func (rs *Results) KeepStored() { rs.refused = append(rs.refused, Background) }

// FitBrowser makes the pool test no claims, and bounds the memory of each search. Call it before
// the first request.
func (rs *Results) FitBrowser() { rs.refused, rs.maxMemory = append(rs.refused, Claim), 128<<20 }

// ReleaseWith reports each search to a releaser of idle memory. Call it before the first request.
func (rs *Results) ReleaseWith(memory *idlememory.Releaser) { rs.memory = memory }

// storedResult returns the result of a setup that is stored with its report.
func (rs *Results) storedResult(setup engine.Setup) (explore.Result, bool) {
	if setup.Scenario().Verdicts == "" {
		return explore.Result{}, false
	}
	r, ok := rs.stored.Get(setup.Scenario(), verdicts.Read)[setup]
	return r, ok
}

// confirmedResult returns the stored result of a setup, if its search need not be repeated.
func (rs *Results) confirmedResult(setup engine.Setup) (explore.Result, bool) {
	if !rs.isTrusted && !setup.Scenario().VerdictsAreCurrent {
		return explore.Result{}, false
	}
	return rs.storedResult(setup)
}

// Finding is the newest result of a setup.
type Finding struct {
	explore.Result
	Earlier bool // it was stored with the report, and this server has not repeated its search
}

// FullKey identifies the search that the check page starts.
func FullKey(setup engine.Setup) Key { return Key{Setup: setup, Kind: Full} }

// Latest returns the newest result of a setup, and starts no search.
func (rs *Results) Latest(setup engine.Setup) (Finding, bool) {
	if r, ok := rs.confirmed(setup); ok {
		if again, ok := rs.completeResult(FullKey(setup)); ok {
			return Finding{Result: again}, true
		}
		return Finding{Result: r, Earlier: !rs.isTrusted}, true
	}
	if now := rs.Poll(Key{Setup: setup, Kind: Background}); now.Stage == Done {
		return Finding{Result: now.Result}, true
	}
	r, ok := rs.storedResult(setup)
	return Finding{Result: r, Earlier: ok}, ok
}

// LatestAndRefresh is like Latest. It also has a declared or stored setup searched in the background,
// once per process, because the stored result may be out of date. It repeats no search that is
// confirmed, or too large for a server.
func (rs *Results) LatestAndRefresh(setup engine.Setup) (Finding, bool) {
	if _, ok := rs.confirmed(setup); ok {
		return rs.Latest(setup)
	}
	if r, isStored := rs.storedResult(setup); isStored && !isTooLargeToRepeat(r) || setup.Name() != "" {
		rs.Start(Key{Setup: setup, Kind: Background})
	}
	return rs.Latest(setup)
}

// isTooLargeToRepeat reports whether a stored result has more states than a search of a server may
// visit.
func isTooLargeToRepeat(r explore.Result) bool { return r.States > verdicts.MaxStates }

// SearchStatus returns the search that somebody has started, or else the newest result. A search
// that was cut short never hides a complete result.
func (rs *Results) SearchStatus(setup engine.Setup) Snapshot {
	snap := rs.Poll(FullKey(setup))
	cut := snap.Stage == Done && !snap.Result.Complete && snap.Result.Failure == nil
	if snap.Stage != Unknown && !cut {
		return snap
	}
	switch r, ok := rs.LatestAndRefresh(setup); {
	case ok && r.Earlier:
		return Snapshot{Stage: Stale, Result: r.Result, IsTooLarge: isTooLargeToRepeat(r.Result), IsCurrent: setup.Scenario().VerdictsAreCurrent}
	case ok:
		return Snapshot{Stage: Done, Result: r.Result}
	case !cut && setup.Name() != "" && !slices.Contains(rs.refused, Background):
		return Snapshot{Stage: Pending}
	}
	return snap
}

// Lookup returns the result of SearchStatus, if it has one.
func (rs *Results) Lookup(setup engine.Setup) (explore.Result, bool) {
	snap := rs.SearchStatus(setup)
	return snap.Result, snap.Stage.HasResult()
}

// JudgePatch says whether the patch of a report fixes it, given the results that found returns. If
// the model fails, the judgement is empty.
func (rs *Results) JudgePatch(sc *engine.Scenario, found fix.Found) (j fix.Judgement) {
	rs.log.Contain(sc, func() {
		j = rs.cases.Get(sc, fix.New).Judge(found)
	})
	return j
}
