package searches

import (
	"interleave/engine"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/engine/verdicts"
	"interleave/web/internal/failures"
	"interleave/web/internal/idlememory"
)

// Results holds this server's searches and those stored with the reports. Pages read them through
// a [Snapshot].
type Results struct {
	*Pool
	log    *failures.Log
	stored ReportCache[map[engine.Setup]explore.Result]
	cases  ReportCache[*fix.Case]
	tables ReportCache[*fix.Table]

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

// KeepStored turns off background searches, so the pool repeats a stored search only if a reader asks. Stored
// results stay marked as coming from an earlier search. Call it before the first request.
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
	r, ok := rs.stored.Get(setup.Scenario(), readStored)[setup]
	return r, ok
}

// readStored returns all results of searches that are stored with a report.
func readStored(sc *engine.Scenario) map[engine.Setup]explore.Result {
	all := verdicts.Read(sc)
	for _, setup := range fix.NewTable(sc).Setups() {
		if _, isKnown := all[setup]; !isKnown {
			if r, ok := verdicts.FindInTable(setup); ok && r.Complete {
				all[setup] = r
			}
		}
	}
	return all
}

// confirmedResult returns the stored result of a setup, if its search need not be repeated.
func (rs *Results) confirmedResult(setup engine.Setup) (explore.Result, bool) {
	if !rs.isTrusted && !setup.Scenario().VerdictsAreCurrent {
		return explore.Result{}, false
	}
	return rs.storedResult(setup)
}

// FullKey identifies the search that the check page starts.
func FullKey(setup engine.Setup) Key { return Key{Setup: setup, Kind: Full} }
