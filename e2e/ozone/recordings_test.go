package main

import (
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/engine/report/conformance"
)

// Each recording names the builds that its suite stands for: the release of pom.xml, or a commit with the suite's change.
func TestRecordingsNameTheirCode(t *testing.T) {
	pom, err := os.ReadFile("pom.xml")
	if err != nil {
		t.Fatal(err)
	}
	eachRecording(t, allReports(), func(t *testing.T, s *suite, rec recording) {
		hasRelease := slices.ContainsFunc(rec.builds, func(b conformance.Build) bool {
			return strings.Contains(string(pom), "<ozone.version>"+b.Release+"<")
		})
		if want := s.code != onMaster; hasRelease != want {
			t.Errorf("%s has the release of pom.xml: %t, want %t", rec.buildNames(), hasRelease, want)
		}
		hasMaster := slices.ContainsFunc(rec.builds, func(b conformance.Build) bool {
			return b.Commit != "" && b.Change.Kind == s.change.Kind && b.Change.ID == s.change.ID
		})
		if want := s.code != onRelease; hasMaster != want {
			t.Errorf("%s has a commit with the change %q: %t, want %t", rec.buildNames(), s.change.ID, hasMaster, want)
		}
	})
}

// TestRecordingsAreComplete checks that each run which needs no dice is recorded as it is planned today.
func TestRecordingsAreComplete(t *testing.T) { testRecordingsAreComplete(t, allReports()[:1]) }

func testRecordingsAreComplete(t *testing.T, reports []*report) {
	eachRecording(t, reports, func(t *testing.T, s *suite, rec recording) {
		const mostBytes = 300_000
		if text, _ := os.ReadFile(s.recordingFile()); rec.String() != string(text) || len(text) > mostBytes {
			t.Errorf("%s is not as the command writes it, or has more than %d bytes", s.recordingFile(), mostBytes)
		}
		planned := func(a, b step) bool { return slices.Equal(a.codes, b.codes) }
		for _, want := range s.planWithSeed(recordedSeed) {
			seen, ok := rec.findRun(want.name)
			isRandom := strings.HasPrefix(want.name, "random-")
			switch {
			case !ok:
				t.Errorf("the run %s is not recorded: go run ./e2e/ozone record %s", want.name, s.scenario.ID)
			case !isRandom && seen.setup != want.setup:
				t.Errorf("the run %s is recorded with the setup %q, want %q: go run ./e2e/ozone record %s",
					want.name, seen.setup, want.setup, s.scenario.ID)
			case !isRandom && !slices.EqualFunc(seen.steps, want.steps, planned):
				t.Errorf("the run %s is recorded with other events than planned: go run ./e2e/ozone record %s", want.name, s.scenario.ID)
			}
			if !s.coversSetup(s.mustParseSetup(want.setup)) {
				t.Errorf("the run %s has code that does not belong to this suite: %s", want.name, want.setup)
			}
		}
	})
}
