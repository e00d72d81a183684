package integration

import (
	"strings"
	"testing"
)

// The pages of release 0.17 send the command "refit". Its results stay, apart from one correction.

// The command only searches from a single run whose own events show the bug.
func TestRefitOnlyReplaysOtherRuns(t *testing.T) {
	for name, link := range map[string]string{
		"an empty run":          "/s/hdds-17579/go?",
		"a passing run":         "/s/hdds-17579/go?p=control",
		"a failure in the tail": "/s/hdds-17579/go?v=before.1.after.0&e=w1.r1-2.r1-3.c1.h1.a1.el2.r2-1.r2-3.c2.h2.cf2",
		"another problem":       "/s/hdds-16832/go?p=limit-already",
		"Compare":               "/s/hdds-17579/go?w=patched&p=lesson",
		"one side of Compare":   "/s/hdds-17579/go?w=patched&p=lesson&x=a",
	} {
		leads := func(command string) string {
			return get(reading(), link+"&set.crash=on&set.reads=leader-only&to="+command).Header.Get("Location")
		}
		if leads("set") == "" || leads("refit") != leads("set") {
			t.Errorf("in %s, refit leads to %q, want the same run as set: %q", name, leads("refit"), leads("set"))
		}
	}
}

// In both runs, a patched OM waits for a flush. With a new bucket it has no reason to, so the events that wake it have
// become impossible for every version.
func TestRefitCorrectsOnlyImpossibleEvents(t *testing.T) {
	const patched = "/s/hdds-17458?v=om1.wait.om2.wait."
	refit := func(from string) string {
		form := strings.Replace(from, "?", "/go?", 1) + "&to=refit&set.log=new-bucket"
		return get(reading(), form).Header.Get("Location")
	}

	t.Run("a run that still fails loses those events", func(t *testing.T) {
		const from = patched + "entry5.retry&x=ending" +
			"&e=a1.a1.a1.a1.a2.a2.a2.s2.f2.f2.f2.e2.e2.e2.a2.s1.f1.f1.f1.i1.r1.s1.f1.e1.e1.e1.e1.a1.a2.s1.f1.e1.s2.f2.e2"
		checkFeasible(t, parseLink(t, from), refit(from), "log=new-bucket")
	})

	t.Run("any other run is replaced as in 0.17", func(t *testing.T) {
		const from = patched + "pause.on&x=ending" +
			"&e=p2.a1.a1.a1.s1.f1.f1.f1.e1.e1.e1.a1.s1.f1.e1.a2.a2.a2.a2.u2.s2.f2.f2.f2.i2.r2.s2.f2.e2.e2.e2.e2"
		const want = patched + "log.new-bucket.pause.on" +
			"&e=a1.a1.a2.s2.f2.e2.a1.a2.s2.f2.e2.a1.a2.s2.f2.e2.a1.a2.s2.f2.e2.a2.s1.s2.f1.f2.e1.e2.f1.e1.f1.e1.f1.e1.i1.r1.s1.f1.e1" +
			"&x=found&r=1"
		if got := refit(from); got != want {
			t.Errorf("from %s, refit leads to %s, want %s", from, got, want)
		}
	})
}
