package timeline_test

import (
	"maps"
	"slices"
	"testing"

	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/render/timeline"
	"interleave/scenarios"
)

func TestChosenEventNeverVanishes(t *testing.T) {
	reports := scenarios.All()
	for _, c := range []struct {
		name, report, query string
		want                map[int]string
	}{
		{name: "a request", report: "hdds-17579", query: "v=om1.term-check.om2.term-check&p=admission", want: map[int]string{11: "Refused"}},
		{name: "the same request, unpatched", report: "hdds-17579", query: "p=admission"},
		{
			name:   "key events",
			report: "hdds-16810",
			query:  "v=d1.cap.d2.cap.d3.cap.d4.cap&p=closed",
			want:   map[int]string{22: "Skipped", 25: "Skipped", 27: "Skipped"},
		},
		{name: "events that happen by themselves", report: "hdds-16832", query: "v=a.add-always.b.add-always.c.add-always&p=report"},
	} {
		at, err := address.Parse(reports, "/s/"+c.report, c.query)
		if err != nil {
			t.Fatal(err)
		}
		run := timeline.OfExtendedRun(analysis.Analyze(analysis.ReplayOnly(), at).Extended)
		named := map[int]string{}
		for _, e := range run.Events {
			if e.Look() == "skipped" {
				named[e.Step] = e.Name
			}
		}
		if !maps.Equal(named, c.want) {
			t.Errorf("%s: the timeline names the skipped steps %v, want %v", c.name, named, c.want)
		}
		for step := range c.want {
			if slices.Contains(run.Skips, step) {
				t.Errorf("%s: Next passes over step %d, want it to stop there", c.name, step)
			}
		}
	}
}
