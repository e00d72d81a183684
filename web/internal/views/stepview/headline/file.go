package headline

import (
	"interleave/engine/sentences"
	"interleave/engine/traceinfo"
	"interleave/web/internal/page"
	"interleave/web/internal/steprun"
	"interleave/web/internal/urls"
)

// fileHeadline returns the headline of a trace, a log or a state graph.
func fileHeadline(r *steprun.Run, at steprun.Position, facts Facts) Headline {
	told := r.BareCommentary().Banner(r.Diagram())
	h := composeHeadline(r, at, told.Text, bannerVerdict(told))
	h.skipReason = told.Skipped
	if traceinfo.Of(r.Addr().Scenario).Origin != traceinfo.OriginGraph {
		switch first := r.FirstViolationStep(); {
		case r.Offers(steprun.FeatureWayToPair):
			h.addButton("main-button", "Compare versions", r.OtherPairViewLink(""))
		case first > r.Addr().Step && !traceinfo.Of(r.Addr().Scenario).MayLackViolation():
			h.addButton("main-button", "Watch it fail", page.Link{Href: r.URLs().Href(r.Addr().AtStep(first)) + urls.WatchFragment})
		}
		return h
	}
	if facts.BesideOtherGraph.IsSet() {
		h.addButton("main-button", "Compare with "+facts.OtherGraph, facts.BesideOtherGraph)
		if r.Addr().Step > 0 && h.verdict.Step < 0 {
			h.verdict.More = facts.OtherGraphSays
		}
	}
	h.announcement = h.verdict.Key
	if r.Addr().Step > 0 { // without "Step 3 of 9", since a graph has no fixed number of steps
		h.announcement = page.Announcement(h.text+".", changeSummary(r), h.verdict.Key)
	}
	return h
}

// changeSummary returns a sentence about the step shown, such as "3 values change." or "It did not
// happen."
func changeSummary(r *steprun.Run) string {
	if !r.Trace().Steps[r.Addr().Step].Happened() {
		return "It did not happen."
	}
	changes := r.Trace().Changes(r.Addr().Step)
	if len(changes) == 0 {
		return "Nothing that is shown changes."
	}
	return sentences.Count(len(changes), "value changes.", "values change.")
}
