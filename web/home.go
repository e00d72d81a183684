package web

import (
	"net/http"
	"slices"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/explore"
	"interleave/engine/fix"
	"interleave/web/internal/page"
	"interleave/web/internal/results"
)

// reportCard is a report on the start page.
type reportCard struct {
	*engine.Scenario
	boxes     []engine.Held
	failed    string // why there are no boxes: the model failed
	signs     []fix.Sign
	isEarlier bool // a result is from an earlier search
}

func isAnyEarlier(all []reportCard) bool {
	return slices.ContainsFunc(all, func(c reportCard) bool { return c.isEarlier })
}

func (s *site) home(w http.ResponseWriter, r *http.Request) {
	f := s.Frame("Interleave: bugs of Apache Ozone, one step at a time", "start.css")
	f.Here = s.printedURL(r, s.Path("/"))
	var cards []reportCard
	for _, sc := range s.Scenarios {
		cards = append(cards, s.card(sc))
	}
	s.render(w, r, http.StatusOK, s.startPage(f, cards))
}

// forNewcomers returns the report for newcomers: the one with the shortest way in, or else any that
// has a walkthrough.
func (s *site) forNewcomers() *engine.Scenario {
	if sc := engine.Find(s.Scenarios, "hdds-17458"); sc != nil && s.HasWalk(sc) {
		return sc
	}
	if i := slices.IndexFunc(s.Scenarios, s.HasWalk); i >= 0 {
		return s.Scenarios[i]
	}
	return nil
}

func (s *site) card(sc *engine.Scenario) reportCard {
	c := reportCard{Scenario: sc}
	c.boxes, c.failed = s.boxes(sc)
	c.signs = s.judge(sc, func(u engine.Setup) (explore.Result, bool) {
		snap := s.found(u)
		c.isEarlier = c.isEarlier || snap.Stage == results.Kept
		return snap.Result, snap.Stage.Answered()
	}).Signs()
	return c
}

// boxes returns the small picture of a report: who has what when it fails. failed says why the
// model cannot show it.
func (s *site) boxes(sc *engine.Scenario) (all []engine.Held, failed string) {
	failed = s.failures.contain(sc, func() {
		switch report, ok := s.Preset(sc, "report"); {
		case ok && len(sc.Picture) > 0:
			all = sc.Pictured(engine.Replay(report.Setup.Machine(), report.Schedule[:report.Step]), report.Step)
		case sc.Essence.Run != "":
			all = essence(sc)
		case ok:
			all = differences(engine.Replay(report.Setup.Machine(), report.Schedule))
		}
	})
	return all, failed
}

// essence returns the cells that older models name for their picture.
func essence(sc *engine.Scenario) (all []engine.Held) {
	at, err := sc.Look(sc.Essence.Run)
	if err != nil {
		panic(err) // the start page shows the failure
	}
	view := engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).View(at.Step)
	for _, line := range sc.Essence.Lines {
		for _, key := range line.Cells {
			c, _ := view.Cell(key)
			isWrong := c.Slot == engine.SlotHole || c.Slot == engine.SlotCorrupt || line.Against != ""
			all = append(all, engine.Held{Who: line.Title + ", " + c.Label, What: c.Said(), Wrong: isWrong})
		}
	}
	return all
}

// differences returns the first values in which two replicas differ at the end of a run.
func differences(t engine.Trace) (all []engine.Held) {
	const most = 4 // boxes
	view := t.View(t.Len())
	for _, kind := range view.Kinds() {
		panels, rows := view.Aligned(kind)
		for _, r := range rows {
			for i, p := range panels[:min(2, len(panels))] {
				if c := r.Cells[i]; r.Differs && c.Pinned && len(all) < most {
					all = append(all, engine.Held{Who: p.Title + ", " + c.Label, What: c.Said()})
				}
			}
		}
	}
	return all
}

// firstStep returns the address of a report's first step.
func (s *site) firstStep(sc *engine.Scenario) string {
	return s.Href(address.Of(sc, sc.Default(), nil))
}

// otherWays returns the other links into a report.
func (s *site) otherWays(sc *engine.Scenario) []page.Way {
	var all []page.Way
	add := func(is bool, label, href string) {
		if is {
			all = append(all, page.Way{Label: label, Href: href})
		}
	}
	add(s.HasWalk(sc), "Take the tour", s.Tour(sc, false))
	add(len(sc.Challenges) > 0, "Cause the bug yourself", s.Challenges(sc))
	add(true, "Step through it", s.firstStep(sc))
	if both, ok := s.Compared(sc, "report"); ok {
		add(true, "Compare with the patch", s.Href(both))
	}
	for _, p := range []struct{ preset, label string }{
		{"patched", "The same run with the patch"},
		{"control", "A run without harm"},
		{"limit", "What the patch does not fix"},
	} {
		if a, ok := s.Preset(sc, p.preset); ok {
			add(true, p.label, s.Href(a))
		}
	}
	add(s.HasWalk(sc), "Worksheet to print", s.Path(address.Whole(sc)))
	add(true, "The report and its claims", s.About(sc))
	return all
}
