package conformance_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/report/conformance"
)

// An author's file declares no build, so each text stays what it is.
func TestUndeclaredBuildHasOnlyAName(t *testing.T) {
	got := conformance.Parse("A summary.\nBuild: by hand.\nReplayed on etcd 3.5 and a proxy, patched: limit.\n")
	const name = "etcd 3.5 and a proxy"
	want := conformance.Comparison{
		Summary: "A summary.",
		Notes:   []conformance.Note{{Label: "Build", Text: "by hand."}, {Label: "Replayed on " + name + ", patched", Text: "limit."}},
		Runs:    []conformance.Run{{Preset: "limit", Build: name, Builds: []conformance.Build{{Name: name}}, Patched: true, Reproduced: true}},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("Parse (-want +got):\n%s", diff)
	}
}

func TestProseListsNoRuns(t *testing.T) {
	for _, text := range []string{"", "Reproduced on Ozone 2.2.0, patched: report.", "A summary.\nReproduced on my laptop: twice.\n"} {
		if runs := conformance.Parse(text).Runs; runs != nil {
			t.Errorf("%q lists %v, want no runs", text, runs)
		}
	}
}
