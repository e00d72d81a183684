//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"
)

// hasGoal reports whether a page sets its reader a goal, or judges a run by one.
func hasGoal(page string) bool {
	panes := strings.ToLower(find(page, ".panes").text())
	return strings.Contains(page, `class="verdict posed"`) || strings.Contains(panes, "goal")
}

func TestOnlyATaskHasAGoal(t *testing.T) {
	if !hasGoal(read(t, "/s/hdds-17458/challenge/lesson")) {
		t.Fatal("a task has no goal, so its absence shows nothing")
	}
	links := map[string]string{
		"an empty run":           "/s/hdds-17458",
		"a run that can fail":    "/s/hdds-17458?e=a1",
		"a run that cannot fail": "/s/hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.a2",
		"a run that has failed":  "/s/hdds-17458?e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2",
		"a move that 0.11 kept":  "/s/hdds-17458?e=a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.a2.a2.a2.s1.f1.e1.s2.f2.f2.f2.e2.e2.e2.a2",
		"an injected crash":      "/s/etcd-13766/go?k=5&p=report&to=e.x1",
	}
	for _, chapter := range []string{"17579/walk/takeover", "16804/walk/twice", "16810/walk/healthy"} {
		links[chapter] = find(read(t, "/s/hdds-"+chapter+"?answer=shown"), "a:matches(^Open in Run)").attr("href")
	}
	for name, link := range links {
		if page := readFollowing(t, link); hasGoal(page) {
			t.Errorf("%s has a goal, and is headed %q; want no goal", name, headlineOf(page))
		}
	}
}

// readFollowing is like read for a link that may be redirected once.
func readFollowing(t *testing.T, link string) string {
	t.Helper()
	if to := get(reading(), link).Header.Get("Location"); to != "" {
		link = to
	}
	return read(t, link)
}

// TestOwnRunLeadsToTheFailure follows a run of one's own from its outlook to the failure, and on to the patch.
func TestOwnRunLeadsToTheFailure(t *testing.T) {
	preludes := map[string]int{
		"17458?p=report": 0,
		"17579?p=report": 0,
		"16832?p=report": 22,
		"16804?p=report": 0,
		"16810?p=report": 0,
	}
	for run, prelude := range preludes {
		start := find(read(t, "/s/hdds-"+run), ".item.own").attr("href")
		if got := len(parseLink(t, start).Schedule); got != prelude {
			t.Errorf("%s begins after %d steps, want %d", start, got, prelude)
		}
		failure := parseLink(t, attributeOf(read(t, start), "show-me", "href"))
		page := read(t, failure.String())
		if !strings.Contains(page, "reproduces "+failure.Scenario.Issue) {
			t.Errorf("%s does not say that it reproduces the ticket", failure)
		}
		patched := parseLink(t, attributeOf(page, "with-patch", "href"))
		if !slices.Equal(patched.Schedule, failure.Schedule) || patched.Setup == failure.Setup {
			t.Errorf("%s offers the patch on %s, want the same events with another setup", failure, patched)
		}
	}
}

func TestOwnRunKeepsItsOutlookAfterAFault(t *testing.T) {
	start := find(read(t, "/s/hdds-16832?p=report"), ".item.own").attr("href")
	page := read(t, start+".el2.ct1.w2.r2-3.r2-3.c2.cf2.a2.sn2")
	counterexample := parseLink(t, attributeOf(page, "show-me", "href"))
	if got := counterexample.Scenario.Codes(counterexample.Schedule[counterexample.Step-3:]); got != "hl1.n2-1.in1" || !strings.Contains(page, "can fail in 3 steps") {
		t.Errorf("after the partition, Show me ends with %s, want hl1.n2-1.in1 and a page that says “can fail in 3 steps”", got)
	}
	if next := hrefOf(page, "go-forward"); !strings.HasSuffix(next, ".sn2.hl1") {
		t.Errorf("Next leads to %s, and does not reconnect om1", next)
	}
}

func TestOwnRunThatEqualsAPresetStaysOwn(t *testing.T) {
	for _, link := range []string{
		"/s/hdds-16810?e=st2-1-3.f2-1.rp2-1-0.rp2-1-1.wt2.st3-2-1.f3-2.rp3-2-0.rp3-2-1.ra3",
		"/s/hdds-16804?v=containers.2.sends.3&e=s1-2-r.dp1.p1.s1-1-r.dp1.fo2.s1-1-r.dp1.f1-2-r-1.p1.cl1-1-r-1",
	} {
		page := readFollowing(t, link)
		if name := attributeOf(page, "run-name", "title"); name != "Your run" {
			t.Errorf("%s is called %q, want “Your run”", link, name)
		}
		if last := attributeOf(page, "view", "data-drawn"); last != attributeOf(page, "view", "data-step") {
			t.Errorf("%s is drawn up to step %s, want the current step, %s", link, last, attributeOf(page, "view", "data-step"))
		}
		if !strings.Contains(page, "This run reproduces") {
			t.Errorf("%s does not say that it reproduces the ticket", link)
		}
	}
}

func TestAnotherFailureReproducesNothing(t *testing.T) {
	for _, link := range []string{
		"/s/hdds-17458?k=15&p=report", // the reader has only watched
		"/s/hdds-17458?v=om1.cache-over-db.om2.cache-over-db&e=a1.a1.a1.a1.s1.f1",
		"/s/etcd-13766?v=defrag.on&e=t2.w2.d2.x2.r2.t2.w2",
	} {
		if page := read(t, link); !strings.Contains(page, "verdict bad") || strings.Contains(page, "This run reproduces") {
			t.Errorf("%s must fail without reproducing the ticket", link)
		}
	}
}
