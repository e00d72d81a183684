package main

import (
	"strconv"
	"strings"

	"interleave/engine/report/conformance"
)

// formatRuns returns the lines of compared.txt that list the runs. Runs with the same label, such as
// "Reproduced on Ozone 2.2.0, unpatched", share a line. The lines are in the order in which their labels
// first occur.
func formatRuns(runs []conformance.Run) []string {
	var labels []string
	presets := map[string][]string{}
	for _, r := range runs {
		label := runLabel(r)
		entry := r.Preset
		if r.Change != "" {
			entry += " (" + r.Change + ")"
		}
		if presets[label] == nil {
			labels = append(labels, label)
		}
		presets[label] = append(presets[label], entry)
	}
	for i, label := range labels {
		labels[i] += ": " + strings.Join(presets[label], ", ") + "."
	}
	return labels
}

func runLabel(r conformance.Run) string {
	outcome := "Not reproduced"
	code := "unpatched"
	switch {
	case r.Reproduced && r.Patched:
		outcome = "Replayed"
	case r.Reproduced:
		outcome = "Reproduced"
	case r.Fixed:
		outcome = "Fixed"
	}
	switch {
	case r.IsRealFix:
		code = "with the real fix"
	case r.Patched:
		code = "patched"
	}
	return outcome + " on " + r.Build + ", " + code
}

// formatRecording returns the paragraph that [conformance.Parse] reads as the recording.
func formatRecording(r conformance.Recording) string {
	fields := []string{r.Citation, r.Build, r.Setup, r.Events, strconv.Itoa(r.Step)}
	if r.IsRealFix {
		fields = append(fields, "real-fix")
	}
	return "Recording: " + strings.Join(fields, "\t")
}
