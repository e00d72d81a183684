package web_test

import (
	"slices"
	"strings"
	"testing"
)

// TestTryItYourself follows the sandbox of each ticket from its goal to the failure, and on to the patch.
func TestTryItYourself(t *testing.T) {
	for run, prelude := range map[string]int{"17458?p=report": 0, "17579?p=report": 0, "16832?p=report": 22, "16804?p=report": 0, "16810?p=report": 0} {
		start := attributeOf(read(t, "/s/hdds-"+run), "try-it", "href")
		page := read(t, start)
		if got := len(parseLink(t, start).Schedule); got != prelude || !strings.Contains(page, `data-topic="goal"`) {
			t.Errorf("%s begins after %d steps, want %d and a goal", start, got, prelude)
		}
		failure := parseLink(t, attributeOf(page, "show-me", "href"))
		page = read(t, failure.String())
		if !strings.Contains(page, "reproduces "+failure.Scenario.Issue) || strings.Contains(page, `data-topic="goal"`) {
			t.Errorf("%s does not say that the goal is reached", failure)
		}
		if patched := parseLink(t, attributeOf(page, "with-patch", "href")); !slices.Equal(patched.Schedule, failure.Schedule) || patched.Setup == failure.Setup {
			t.Errorf("%s offers the patch on %s", failure, patched)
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
