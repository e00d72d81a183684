package reportview

import (
	"log/slog"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds17579"
	"interleave/web/internal/paniclog"
	"interleave/web/internal/searches"
	"interleave/web/internal/urls"
)

// The step page asks about every run of a reader. Only a run that the Report cites may cost any replay.
func TestCitationsReplayNothingForOtherRuns(t *testing.T) {
	cited := pointsWithRecordings(answerOf(t, engine.Find(reports(), "hdds-17579")))[0].Run

	s := hdds17579.Scenario()
	builds := 0
	build := s.Build
	s.Build = func(setup engine.Setup) engine.Machine {
		builds++
		return build(setup)
	}
	log := paniclog.New(slog.New(slog.NewTextHandler(t.Output(), nil)))
	results := searches.NewResults(log)
	t.Cleanup(results.Close)
	results.KeepStored()
	answers := &Answers{URLs: urls.New("", []*engine.Scenario{s}, func(f *engine.Panic) { t.Error(f) }), PanicLog: log}
	citationsOf := func(query string) []urls.Citation {
		at, err := address.Parse([]*engine.Scenario{s}, "/s/"+s.ID, query)
		if err != nil {
			t.Fatal(err)
		}
		builds = 0
		return answers.Citations(at, results.Snapshot(s))
	}

	for _, query := range []string{"e=w1", "e=w1&p=report", "v=om1.term-check.om2.term-check&e=w1.r1-2"} {
		if got := citationsOf(query); len(got) > 0 {
			t.Errorf("%s has %d citations, want none", query, len(got))
		}
		if builds > 0 {
			t.Errorf("asking about %s builds %d machines, want none", query, builds)
		}
	}
	if got := citationsOf(cited.Query()); len(got) != 1 {
		t.Errorf("a recorded run has %d citations, want 1", len(got))
	}
	if builds == 0 {
		t.Error("asking about a recorded run builds no machine, so the test counts nothing")
	}
}

func pointsWithRecordings(a reportAnswer) (all []patch.Point) {
	for _, p := range a.Points {
		if p.IsReal() {
			all = append(all, p)
		}
	}
	return all
}
