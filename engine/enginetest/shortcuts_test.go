package enginetest

import (
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/engine"
)

// stepper adds a step to a number. Its filter lets that happen below a limit, and its guard always.
func stepper(step, limit int8, parameters any) engine.Machine {
	return engine.Compile(engine.Model[int8]{
		Parameters: parameters,
		Filter: engine.Filter[int8]{
			Needs: func(string, engine.At) engine.Facts { return 1 },
			Facts: func(n *int8) engine.Facts {
				if *n < limit {
					return 1
				}
				return 0
			},
		},
		Actions: []engine.Action[int8]{{
			Name: "up", Key: "u", Each: engine.Each([]engine.Arg{{Name: "n", Short: "1"}}),
			Unless: func(*int8, engine.At) engine.Reason { return engine.Reason{} },
			Do:     func(n *int8, _ engine.At, _ *engine.Recorder) { *n += step },
		}},
	})
}

func TestShortcutFault(t *testing.T) {
	for _, c := range []struct {
		m, twin engine.Machine
		want    string
	}{
		{stepper(1, 100, 1), stepper(1, 100, 1), ""},
		{stepper(1, 100, 1), stepper(2, 100, 2), ""},
		{stepper(1, 100, nil), stepper(2, 100, nil), ""},
		{stepper(1, 2, 1), stepper(1, 2, 1), "after [u1 u1] the filter rejects u1"},
		{stepper(1, 100, 1), stepper(2, 100, 1), "after [] it differs from a setup with the same Parameters"},
	} {
		got := findFilterOrParameterFault(c.m, c.twin, rand.New(rand.NewPCG(1, 1)))
		if !strings.HasPrefix(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("the fault is %q, want %q", got, c.want)
		}
	}
}
