package analysis

import "interleave/engine"

// Only the unpatched version gets the last and largest search of an outlook, because a fix usually leaves no failure
// to find. But if that search shows the unpatched version to be safe, a fix that is "not fully searched" would look
// less safe than the bug. The other boxes then get the same search.

// shareLargerSearch repeats the incomplete searches of the other boxes with the limit that the unpatched box needed.
func (r *VersionResults) shareLargerSearch() {
	unpatched := r.Versions[0].Outlook
	if unpatched == nil || unpatched.proof == nil || !unpatched.proof.neededLastSearch {
		return
	}
	for i := 1; i < len(r.Versions); i++ {
		if b := &r.Versions[i]; b.Conclusion.Kind == SearchIncomplete && b.Outlook.Panic == nil {
			_ = engine.CatchPanic(func() { b.Ending = b.Result.outlookAsEnding(b.Result.largerOutlook()) })
		}
	}
	r.announceCounterexamples()
}

// largerOutlook is like [Result.Outlook], but includes the last and largest search even if the version is not the
// unpatched one. The result is not cached, so Outlook returns the same before and after this call.
func (r *Result) largerOutlook() *Outlook {
	o := r.findOutlook(true)
	r.isPending = r.isPending || o.IsPending
	return r.withModelFailure(o)
}
