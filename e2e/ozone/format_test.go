package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/report/compared"
)

func TestRunsAreReadAsWritten(t *testing.T) {
	release := compared.Build{Name: "Ozone 2.2.0", Release: "2.2.0", Ratis: "3.2.1"}
	master := compared.Build{Name: "Ozone master", Commit: "376c0bac", Ratis: "3.3.1"}
	pull := compared.Build{Name: "Ozone with 1", Commit: "376c0bac", Ratis: "3.3.1"}
	pull.Change = compared.Change{Kind: compared.PullRequest, ID: "1", Commit: "14d2697a"}
	onRelease := []compared.Build{release}
	runs := []compared.Run{
		{Preset: "report", Build: "Ozone 2.2.0", Builds: onRelease, Reproduced: true},
		{Preset: "b-min", Build: "Ozone 2.2.0", Builds: onRelease, Reproduced: true},
		{Preset: "report", Build: pull.Name, Builds: []compared.Build{pull}, Patched: true, IsRealFix: true, Fixed: true},
		{Preset: "limit", Build: "Ozone 2.2.0", Builds: onRelease, Patched: true, Reproduced: true, Change: "om3 lags, because of a partition: a long one"},
		{Preset: "limit", Build: "Ozone master and Ozone 2.2.0", Builds: []compared.Build{master, release}, Patched: true},
	}
	cited := compared.Recording{Citation: "r x=1", Build: pull.Name, Builds: []compared.Build{pull}, Events: "a1", Step: 1, IsRealFix: true}
	lines := []string{"Three runs.", "Mocked: SCM: all of it."}
	builds := []compared.Build{pull, master, release}
	for _, b := range builds {
		lines = append(lines, "Build: "+formatBuild(b))
	}
	lines = append(lines, formatRuns(runs)...)
	got := compared.Parse(strings.Join(append(lines, formatRecording(cited)), "\n") + "\n")
	want := compared.Comparison{Summary: "Three runs.", Runs: runs, Builds: builds, Recordings: []compared.Recording{cited}, Notes: []compared.Note{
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
