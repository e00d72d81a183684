package export_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
)

func TestDeadEndOfAGraphGetsNoTick(t *testing.T) {
	const graph = `strict digraph DiskGraph {
1 [label="x = 0",style = filled]
1 -> 2 [label="Stop"];
2 [label="x = 1"];
}
`
	s, err := recorded.Open([]recorded.File{{Name: "stop.dot", Content: []byte(graph)}})
	if err != nil {
		t.Fatal(err)
	}
	toDeadEnd := address.Of(s, s.Default(), engine.Schedule{s.Default().Machine().Events()[0].Event})
	for _, format := range []string{"text", "jira", "markdown", "repro", "mermaid"} {
		if content := file(t, format, toDeadEnd).Content; strings.Contains(content, "✓") {
			t.Errorf("%s has a tick:\n%s", format, content)
		}
	}
}
