package systems_test

import (
	"fmt"
	"slices"
	"testing"

	"interleave/engine"
	"interleave/engine/systems"
	"interleave/engine/traceinfo"
)

func TestOf(t *testing.T) {
	fixed := engine.Standing{Commit: "66c7aab4", Date: "2022-04-08", Fixed: true, Release: "3.5.3"}
	for _, c := range []struct {
		scenario       engine.Scenario
		title, testBed string
		standing       string
		explainsLeader bool
	}{
		{
			scenario:       engine.Scenario{},
			title:          "Apache Ozone",
			testBed:        "a MiniOzoneCluster",
			standing:       "not looked up in Ozone yet",
			explainsLeader: true,
		},
		{
			scenario:       engine.Scenario{System: engine.System{Name: "etcd"}, Standing: fixed},
			title:          "etcd",
			testBed:        "the real system",
			standing:       "fixed by etcd 66c7aab4 (2022-04-08), in release 3.5.3",
			explainsLeader: false,
		},
		{
			scenario:       engine.Scenario{Recording: &traceinfo.Recording{Origin: traceinfo.OriginTrace}},
			title:          "the system",
			testBed:        "the real system",
			standing:       "not looked up in the system yet",
			explainsLeader: false,
		},
	} {
		got := systems.Of(&c.scenario)
		_, explains := got.Term("leader")
		if got.Title != c.title {
			t.Errorf("Title = %q, want %q", got.Title, c.title)
		}
		if got.TestBed != c.testBed {
			t.Errorf("%s: TestBed = %q, want %q", c.title, got.TestBed, c.testBed)
		}
		if standing := systems.Standing(&c.scenario); standing != c.standing {
			t.Errorf("%s: Standing = %q, want %q", c.title, standing, c.standing)
		}
		if explains != c.explainsLeader {
			t.Errorf("%s: explains the term leader: %v, want %v", c.title, explains, c.explainsLeader)
		}
	}
}

func TestGroups(t *testing.T) {
	etcd := engine.System{Name: "etcd"}
	known := len(systems.Ozone().Glossary)
	var got []string
	for _, g := range systems.Groups([]*engine.Scenario{
		{ID: "a", System: etcd.WithTerms(engine.Term{Name: "WAL"})},
		{ID: "b"},
		{ID: "c", System: etcd.WithTerms(engine.Term{Name: "wal"}, engine.Term{Name: "Lease"})},
		{ID: "d", System: systems.Ozone().WithTerms(engine.Term{Name: "A term of d"})},
	}) {
		got = append(got, fmt.Sprintf("%s %s %s %d", g.Name, g.Reports[0].ID, g.Reports[1].ID, len(g.Glossary)))
	}
	if want := []string{fmt.Sprint("Ozone b d ", known+1), "etcd a c 2"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if len(systems.Ozone().Glossary) != known {
		t.Error("a report has changed the glossary of all others")
	}
}
