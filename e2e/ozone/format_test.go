package main

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/report/compared"
)

func TestRunsAreReadAsWritten(t *testing.T) {
	runs := []compared.Run{
		{Preset: "report", Build: "Ozone 2.2.0", Reproduced: true},
		{Preset: "b-min", Build: "Ozone 2.2.0", Reproduced: true},
		{Preset: "report", Build: "Ozone 2.2.0", Patched: true, Fixed: true},
		{Preset: "limit", Build: "Ozone 2.2.0", Patched: true, Reproduced: true, Change: "om3 lags, because of a partition: a long one"},
		{Preset: "limit", Build: "Ozone master 78d5650c", Patched: true},
	}
	got := compared.Parse("Three runs.\nMocked: SCM: all of it.\n" + strings.Join(formatRuns(runs), "\n") + "\n")
	want := compared.Comparison{Summary: "Three runs.", Runs: runs, Notes: []compared.Note{
		{Label: "Mocked", Text: "SCM: all of it."},
		{Label: "Reproduced on Ozone 2.2.0, unpatched", Text: "report, b-min."},
		{Label: "Fixed on Ozone 2.2.0, patched", Text: "report."},
		{Label: "Replayed on Ozone 2.2.0, patched", Text: "limit (om3 lags, because of a partition: a long one)."},
		{Label: "Not reproduced on Ozone master 78d5650c, patched", Text: "limit."},
	}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(runs[3:], got.Of("limit")); diff != "" {
		t.Error(diff)
	}
}
