package diagram_test

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/enginetest"
	"interleave/engine/render/diagram"
	"interleave/scenarios"
)

var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

// end stands for the last step of a run's tail.
const end = -1

// annotated draws a step of a link like "hdds-17458?p=report", with the versions of a role if there is one.
func annotated(t *testing.T, link string, role engine.SetupRole, step int) (*diagram.Diagram, *analysis.ExtendedRun) {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	if role != "" {
		at.Setup, _ = compare.WithRole(at.Setup, role)
	}
	result := analysis.Analyze(analysis.ReplayOnly(), at)
	f := result.Extended
	if step == end {
		step = f.Trace.Len()
	}
	drawn := diagram.New(at.Scenario, f.Trace, step, max(0, step-1))
	diagram.NewAnnotator(result).Annotate(drawn, step)
	return drawn, f
}

var (
	element = regexp.MustCompile(`<(?:div|li|span) class="([^"]*)"(?: data-(node|place)="([^"]*)")?`)
	instead = regexp.MustCompile(`(?:saved by the patch|failure prevented), (.*?)(?:, just changed)?</span>`)
)

// marked returns "node/place" for each node, place, item and mark that has all of some classes.
func marked(markup, classes string) (all []string) {
	at := map[string]string{}
	for _, m := range element.FindAllStringSubmatch(markup, -1) {
		at[m[2]] = m[3]
		if m[2] == "node" {
			at["place"] = ""
		}
		lacks := func(class string) bool { return !slices.Contains(strings.Fields(m[1]), class) }
		if !slices.ContainsFunc(strings.Fields(classes), lacks) {
			all = append(all, strings.TrimSuffix(at["node"]+"/"+at["place"], "/"))
		}
	}
	return all
}

func TestOneFailureAndOneCauseHaveABadge(t *testing.T) {
	for _, c := range []struct {
		id                    string
		step                  int
		failure, cause, first string
	}{
		{"hdds-17458", 15, "om2/deletebucket-returns", "om2/table-cache", "om2"},
		{"hdds-17579", 23, "client/read", "om2/leader-status", "om2"},
		{"hdds-16832", 52, "a/checkpoint-install", "a/snapshot-provider", "a"},
		{"hdds-16804", 67, "d1/containers", "d1/dropped-as-a-duplicate", "d1"},
		{"hdds-16810", 12, "d3/container-bcsid", "d2/block-bcsids", "d3"},
		{"hdds-16092", 16, "om1/result", "om1/transaction-index", "om1"},
		{"etcd-13766", 13, "m2/backend-in-memory", "m2/backend-on-disk", "m2"},
	} {
		drawn, _ := annotated(t, c.id+"?p=report", "", c.step)
		markup := render(t, drawn.Render(diagram.Options{}))
		got := slices.Concat(marked(markup, "harm badged"), marked(markup, "cause badged"), marked(markup, "node first"))
		if want := []string{c.failure, c.cause, c.first}; !slices.Equal(got, want) {
			t.Errorf("%s: failure, cause and first node are %q, want %q", c.id, got, want)
		}
		if essential := marked(markup, "essential"); !slices.Contains(essential, c.failure) || !slices.Contains(essential, c.cause) {
			t.Errorf("%s: a phone shows only %q", c.id, essential)
		}
		if compact := render(t, drawn.Render(diagram.Options{Compact: true})); len(marked(compact, "harm badged")) != 1 {
			t.Errorf("%s: a card has the badges %q, want one", c.id, marked(compact, "harm badged"))
		}
	}
}

func TestPatchMark(t *testing.T) {
	for _, c := range []struct {
		link           string
		step           int
		badge, instead string
	}{
		{"hdds-17458?p=report", 15, "om2/deletebucket-returns", "unpatched: CONTAINS_SNAPSHOT"},
		{"hdds-17458?p=report", end, "om2/deletebucket-returns", "without the patch: CONTAINS_SNAPSHOT"},
		{"hdds-17579?p=report", 23, "client/read", "unpatched: KEY_NOT_FOUND"},
		{"hdds-16832?p=report", 7, "a/snapshot-provider", "unpatched: no om2"},
		{"hdds-16832?p=report", 52, "a/snapshot-provider", "unpatched: no om2"},
		{"hdds-16804?p=report", 55, "d1/duplicates", "unpatched: dropped"},
		{"hdds-16804?p=report", 67, "d1/supervisor-queue", "unpatched: dropped"},
		{"hdds-16804?p=shortest", end, "d1/containers", "without the patch: not done"},
		{"hdds-16810?p=report", 12, "d3/container-bcsid", "without the patch: 4"},
		{"hdds-16810?p=patched", 12, "d3/container-bcsid", "unpatched: 4"},
		{"etcd-13766?p=report", 13, "m2/backend-on-disk", "unpatched: 2"},
		{"kafka-kip-101?p=report", 10, "b2/log", "without the patch: empty"},
	} {
		drawn, _ := annotated(t, c.link, engine.SetupPatched, c.step)
		markup := render(t, drawn.Render(diagram.Options{}))
		_, badge, _ := strings.Cut(markup, "patch badged")
		if got := marked(markup, "patch badged"); !slices.Equal(got, []string{c.badge}) {
			t.Errorf("%s at %d: the patch has its badge at %q, want %s", c.link, c.step, got, c.badge)
		} else if words := html.UnescapeString(instead.FindStringSubmatch(badge)[1]); words != c.instead {
			t.Errorf("%s at %d: the badge says %q, want %q", c.link, c.step, words, c.instead)
		}
	}
}

func TestNothingIsGreenByMistake(t *testing.T) {
	for why, link := range map[string]string{
		"the shipped code":       "hdds-16810?p=report",
		"a rejected fix":         "hdds-16804?v=d1.term-in-key&p=shortest",
		"a known limit":          "hdds-16810?p=limit",
		"a harm of the patch":    "hdds-13086?p=patched",
		"the wrong node patched": "hdds-17458?v=om1.wait&p=report",
		"harm that heals":        "hdds-17579?p=report",
	} {
		_, f := annotated(t, link, "", 0)
		for step := range f.Trace.Len() + 1 {
			drawn, _ := annotated(t, link, "", step)
			markup := render(t, drawn.Render(diagram.Options{}))
			if green := slices.Concat(marked(markup, "patch"), marked(markup, "agrees"), marked(markup, "again")); green != nil {
				t.Errorf("%s: step %d of %s marks %q, want nothing green", why, step, link, green)
			}
		}
	}
	drawn, _ := annotated(t, "hdds-16810?p=report", engine.SetupPatched, 11)
	if strings.Contains(render(t, drawn.Render(diagram.Options{})), "patch") {
		t.Error("the patch has a mark before it acts")
	}
}

func TestValuesThatEndWell(t *testing.T) {
	for id, want := range map[string][]string{
		"hdds-17458": nil, // its captions say "same again"
		"hdds-17579": {"client/read"},
		"hdds-16810": {"d2/container-bcsid", "d3/container-bcsid"}, // d1 stays corrupt
	} {
		drawn, _ := annotated(t, id+"?p=report", engine.SetupPatched, end)
		if got := marked(render(t, drawn.Render(diagram.Options{})), "agrees"); !slices.Equal(got, want) {
			t.Errorf("%s: %q have a tick, want %q", id, got, want)
		}
	}
}

// TestTwinsDifferByWhatTheyShow takes two runs whose second OM shows the same, although all cells are said to differ.
func TestTwinsDifferByWhatTheyShow(t *testing.T) {
	unpatched, _ := annotated(t, "hdds-16832?p=report", "", 56)
	patched, _ := annotated(t, "hdds-16832?p=report", engine.SetupPatched, end)
	apart := marked(render(t, unpatched.Render(diagram.Options{Twin: patched.Scene, Apart: func(string) bool { return true }})), "thing apart")
	if !slices.Contains(apart, "a/raft-log") || slices.Contains(apart, "b/checkpoint-install") {
		t.Errorf("the places that differ are %q", apart)
	}
}

func TestFailedMessageIsFailure(t *testing.T) {
	for _, c := range []struct {
		id   string
		role engine.SetupRole
		step int
		want int
	}{
		{id: "hdds-16832", step: 52, want: 1},
		{id: "hdds-16832", role: engine.SetupPatched, step: 52, want: 0},
		{id: "hdds-17579", step: 23, want: 1},
		{id: "hdds-17579", role: engine.SetupPatched, step: 23, want: 0},
	} {
		drawn, _ := annotated(t, c.id+"?p=report", c.role, c.step)
		markup := render(t, drawn.Render(diagram.Options{}))
		if got := len(regexp.MustCompile(`class="message[^"]*fails`).FindAllString(markup, -1)); got != c.want {
			t.Errorf("%s %s at %d has %d red arrows, want %d", c.id, c.role, c.step, got, c.want)
		}
	}
}

func TestListsHaveNames(t *testing.T) {
	drawn, _ := annotated(t, "hdds-16804?p=shortest", "", 0)
	markup := render(t, drawn.Render(diagram.Options{}))
	if strings.Contains(markup, "<ul>") || !strings.Contains(markup, `<ul aria-label="Command queue"><li class="vacant"><span class="sr">empty</span></li></ul>`) {
		t.Errorf("a list has no name, or an empty queue does not say so: %s", markup)
	}
}
