//go:build long

package integration

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/patchspec"
)

func TestNodeTagsStandAlone(t *testing.T) {
	for link, want := range map[string]string{
		"17579?k=13&p=stuck":          "without HDDS-10546",
		"17579?v=om1-index.h10546":    "index as in HDDS-10546",
		"17579?v=om1-queue.edge":      "Ratis 3.0–3.2.1",
		"17458?v=om1-ids.db":          "looks up buckets in RocksDB",
		"16810?v=d1-serve.tree-first": "reads its tree before its BCSID",
		"16810?v=d1-raise.tree-first": "write the tree first", // it needs no other words
	} {
		diagram := find(read(t, "/s/hdds-"+link), ".stage").markup()
		wantText(t, "the diagram of "+link, diagram, ">"+want+"<")
	}
}

// A line "tag" of answer.txt would silently stop working if the title of its switch or its choice changed.
func TestEachTagNamesAChoice(t *testing.T) {
	for _, s := range listed() {
		known := tagLines(s)
		for _, statement := range patchspec.Parse(s.AnswerText) {
			for _, line := range statement.Lines {
				if strings.HasPrefix(line, "tag ") && !slices.Contains(known, line) {
					t.Errorf("%s: %q names no switch and choice", s.ID, line)
				}
			}
		}
	}
}

func tagLines(s *engine.Scenario) (all []string) {
	for _, sw := range s.Switches {
		for _, choice := range sw.Choices {
			all = append(all, "tag "+sw.Title+": "+choice.Title)
		}
	}
	return all
}
