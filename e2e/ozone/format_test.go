package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/report/conformance"
)

func TestRunsAreReadAsWritten(t *testing.T) {
	release := conformance.Build{Name: "Ozone 2.2.0", Release: "2.2.0", Ratis: "3.2.1"}
	master := conformance.Build{Name: "Ozone master", Commit: "376c0bac", Ratis: "3.3.1"}
	pull := conformance.Build{Name: "Ozone with 1", Commit: "376c0bac", Ratis: "3.3.1"}
	pull.Change = conformance.Change{Kind: conformance.PullRequest, ID: "1", Commit: "14d2697a"}
	onRelease := []conformance.Build{release}
	runs := []conformance.Run{
		{Preset: "report", Build: "Ozone 2.2.0", Builds: onRelease, Reproduced: true},
		{Preset: "b-min", Build: "Ozone 2.2.0", Builds: onRelease, Reproduced: true},
		{Preset: "report", Build: pull.Name, Builds: []conformance.Build{pull}, Patched: true, IsRealFix: true, Fixed: true},
		{Preset: "limit", Build: "Ozone 2.2.0", Builds: onRelease, Patched: true, Reproduced: true, Change: "om3 lags, because of a partition: a long one"},
		{Preset: "limit", Build: "Ozone master and Ozone 2.2.0", Builds: []conformance.Build{master, release}, Patched: true},
	}
	cited := conformance.Recording{Citation: "r x=1", Build: pull.Name, Builds: []conformance.Build{pull}, Events: "a1", Step: 1, IsRealFix: true}
	lines := []string{"Three runs.", "Mocked: SCM: all of it."}
	builds := []conformance.Build{pull, master, release}
	for _, b := range builds {
		lines = append(lines, "Build: "+formatBuild(b))
	}
	lines = append(lines, formatRuns(runs)...)
	got := conformance.Parse(strings.Join(append(lines, formatRecording(cited)), "\n") + "\n")
	want := conformance.Comparison{Summary: "Three runs.", Runs: runs, Builds: builds, Recordings: []conformance.Recording{cited}, Notes: []conformance.Note{
		{Label: "Mocked", Text: "SCM: all of it."},
		{Label: "Reproduced on Ozone 2.2.0, unpatched", Text: "report, b-min."},
		{Label: "Fixed on Ozone with 1, with the real fix", Text: "report."},
		{Label: "Replayed on Ozone 2.2.0, patched", Text: "limit (om3 lags, because of a partition: a long one)."},
		{Label: "Not reproduced on Ozone master and Ozone 2.2.0, patched", Text: "limit."},
	}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(runs[3:], got.Of("limit")); diff != "" {
		t.Error(diff)
	}
}
