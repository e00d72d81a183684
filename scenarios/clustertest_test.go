//go:build long

package scenarios_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
	"interleave/scenarios/testdata/clustertest"
)

// The tests of pages and exports rely on these results of the model in testdata.
func TestVersionsOfTheClusterModel(t *testing.T) {
	for _, c := range []struct {
		name     string
		options  clustertest.Options
		versions string
		fails    bool
	}{
		{name: "unpatched", fails: true},
		{name: "patch on c2", versions: "c2=patched"},
		{name: "the mix, by default", versions: clustertest.FailingMix},
		{name: "the mix, broken", options: clustertest.Options{FailsInOneMix: true}, versions: clustertest.FailingMix, fails: true},
		{name: "patch on c2, beside the broken mix", options: clustertest.Options{FailsInOneMix: true}, versions: "c2=patched"},
	} {
		t.Run(c.name, func(t *testing.T) {
			var versions []engine.Assignment
			for word := range strings.FieldsSeq(c.versions) {
				key, choice, _ := strings.Cut(word, "=")
				versions = append(versions, engine.Assignment{Key: key, Choice: choice})
			}
			setup, err := clustertest.Scenario(c.options).Default().With(versions...)
			if err != nil {
				t.Fatal(err)
			}
			result := explore.Search(t.Context(), setup.Machine(), explore.Options{})
			if result.Panic != nil {
				t.Fatal(result.Panic)
			}
			answer, _ := result.Answer("durable")
			if answer.Failed() != c.fails {
				t.Errorf("durable is violated: %v, want %v", answer.Failed(), c.fails)
			}
		})
	}
}
