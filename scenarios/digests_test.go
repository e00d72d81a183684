package scenarios_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/scenarios"
)

const golden = "testdata/digests.txt"

// A link must show the same states for as long as the model's revision stays the same. If you change a state
// that a preset shows, raise the scenario's Revision. Then -update records the new states.
func TestFingerprintsOfPresets(t *testing.T) {
	before := map[string]string{} // scenario and preset → revision and digests
	if text, err := os.ReadFile(golden); err == nil {
		for line := range strings.Lines(string(text)) {
			f := strings.Fields(line)
			before[f[0]+" "+f[1]] = strings.Join(f[2:], " ")
		}
	} else if !enginetest.Update() {
		t.Fatal(err)
	}
	var now strings.Builder
	for _, s := range listed() {
		if s.Draft { // nobody has links to it
			continue
		}
		for _, p := range s.Presets {
			key := s.ID + " " + p.Name
			digests := fmt.Sprintf("%d %s", s.Revision, digestsOf(t, s, p.Name))
			fmt.Fprintln(&now, key, digests)
			old, known := before[key]
			revision, _, _ := strings.Cut(old, " ")
			switch {
			case known && old != digests && revision == fmt.Sprint(s.Revision):
				difference := firstDifference(old, digests)
				t.Errorf("%s shows other states than revision %s did, %s. A released model cannot gain a cell: "+
					"compute a new drawing from the cells that it has. If you have corrected a wrong result, raise Revision, and run %s",
					key, revision, difference, scenarios.RefreshCommand)
			case old != digests && !enginetest.Update():
				t.Errorf("%s is not in %s as it is now: run %s", key, golden, scenarios.RefreshCommand)
			}
			delete(before, key)
		}
	}
	for key := range before {
		if !enginetest.Update() {
			t.Errorf("%s is in %s and is no preset: its links are dead; if that is meant, run %s", key, golden, scenarios.RefreshCommand)
		}
	}
	if enginetest.Update() && !t.Failed() {
		enginetest.Golden(t, golden, now.String())
	}
}

// firstDifference is the first step whose digest is another one: "from step 3 on,
// a1=91be before and a1=77c0 now".
func firstDifference(before, now string) string {
	was, is := strings.Fields(before), strings.Fields(now)
	for n := 1; n < min(len(was), len(is)); n++ { // the first field is the revision
		if was[n] != is[n] {
			return fmt.Sprintf("from step %d on, %s before and %s now", n-1, was[n], is[n])
		}
	}
	return fmt.Sprintf("%d steps before and %d now", len(was)-2, len(is)-2)
}

func TestFirstDifference(t *testing.T) {
	for _, c := range []struct{ before, now, want string }{
		{"1 start=aa a1=bb a1=cc", "1 start=aa a1=bb a2=cc", "from step 2 on, a1=cc before and a2=cc now"},
		{"1 start=aa a1=bb", "1 start=ab a1=bb", "from step 0 on, start=aa before and start=ab now"},
		{"1 start=aa a1=bb", "1 start=aa", "1 steps before and 0 now"},
	} {
		if got := firstDifference(c.before, c.now); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}

// digestsOf is the digest of each step of a preset behind the code of its event,
// the start first.
func digestsOf(t *testing.T, s *engine.Scenario, preset string) string {
	t.Helper()
	setup, events, err := s.Preset(preset)
	if err != nil {
		t.Fatal(err)
	}
	trace := engine.Replay(s.Build(setup), events)
	var all []string
	for n := range trace.Steps {
		code := "start"
		if n > 0 {
			code = trace.Event(n).Code
		}
		all = append(all, code+"="+trace.View(n).Digest())
	}
	return strings.Join(all, " ")
}
