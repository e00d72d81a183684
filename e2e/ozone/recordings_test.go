package main

import (
	"os"
	"slices"
	"strings"
	"testing"
)

// TestRecordingsAreComplete checks the build, and that each run which needs no dice is recorded as it is planned today.
func TestRecordingsAreComplete(t *testing.T) { testRecordingsAreComplete(t, allReports()[:1]) }

func testRecordingsAreComplete(t *testing.T, reports []*report) {
	pom, err := os.ReadFile("pom.xml")
	if err != nil {
		t.Fatal(err)
	}
	eachRecording(t, reports, func(t *testing.T, s *suite, rec recording) {
		const mostBytes = 300_000
		if text, _ := os.ReadFile(s.recordingFile()); rec.String() != string(text) || len(text) > mostBytes {
			t.Errorf("%s is not as the command writes it, or has more than %d bytes", s.recordingFile(), mostBytes)
		}
		if s.needsMaster != strings.HasPrefix(rec.version, "master ") || !s.needsMaster && !strings.Contains(string(pom), "<ozone.version>"+rec.version+"<") {
			t.Errorf("the data is of Ozone %s, and the suite or pom.xml names another build", rec.version)
		}
		planned := func(a, b step) bool { return slices.Equal(a.codes, b.codes) }
		for _, want := range s.planWithSeed(recordedSeed) {
			seen, ok := rec.findRun(want.name)
			if !ok || !strings.HasPrefix(want.name, "random-") && (seen.setup != want.setup || !slices.EqualFunc(seen.steps, want.steps, planned)) {
				t.Errorf("the run %s is not recorded as it is planned: go run ./e2e/ozone record %s", want.name, s.scenario.ID)
			}
			if !s.coversSetup(s.mustParseSetup(want.setup)) {
				t.Errorf("the run %s has code that does not belong to this suite: %s", want.name, want.setup)
			}
		}
	})
}
