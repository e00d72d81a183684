package timeline

import (
	"os"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

func TestFiveNodesKeepTheirLanesBesideSharedVariables(t *testing.T) {
	trace, err := os.ReadFile("../../recorded/testdata/misread/nameless-steps.out")
	if err != nil {
		t.Fatal(err)
	}
	s, err := recorded.Open([]recorded.File{{Content: trace}})
	if err != nil {
		t.Fatal(err)
	}
	run := OfTrace(s, engine.Replay(s.Default().Machine(), s.Run))
	if got := strings.Join(Drawing{}.lanesOf(run), " "); got != "s1 s2 s3 s4 s5 shared" {
		t.Errorf("the lanes are %q, want %q", got, "s1 s2 s3 s4 s5 shared")
	}
}
