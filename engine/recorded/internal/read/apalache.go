package read

import (
	"slices"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// loopEncodings are the variables that Apalache adds to check a temporal property. flag is true from the start
// of the loop on. copies is the prefix of the variables that save the state in which the loop starts.
var loopEncodings = []struct{ flag, copies string }{{"__InLoop", "__saved_"}, {"__loop_InLoop", "__loop_"}}

// findApalacheLoop hides the variables that Apalache has added, and closes the loop that they
// describe if the last state equals the saved one.
func (t *Run) findApalacheLoop() {
	last := t.States[len(t.States)-1]
	for _, encoding := range loopEncodings {
		isFlag := func(v trace.Var) bool { return v.Name == encoding.flag }
		if !slices.ContainsFunc(last.Vars, isFlag) {
			continue
		}
		for _, v := range last.Vars {
			if strings.HasPrefix(v.Name, "__") {
				t.markHelperVariable(v.Name)
			}
		}
		entered := slices.IndexFunc(t.States, func(s trace.State) bool {
			return slices.ContainsFunc(s.Vars, func(v trace.Var) bool { return isFlag(v) && v.Value.Text == "TRUE" })
		})
		if entered > 0 && t.Ends == trace.Stopped && t.sameValues(t.States[entered-1], last) {
			t.turnLastStateIntoLoop(entered - 1)
			t.Finding = Finding{Kind: Property}
		}
	}
}

func (t *Run) markHelperVariable(name string) {
	if t.HelperVars == nil {
		t.HelperVars = map[string]bool{}
	}
	t.HelperVars[name] = true
}

// turnLastStateIntoLoop turns the last state, which repeats the one at position start, into the
// step back.
func (t *Run) turnLastStateIntoLoop(start int) {
	last := len(t.States) - 1
	t.Ends = trace.Looping
	t.Loop = start
	t.Back = t.States[last].Action
	t.States = t.States[:last]
}

// sameValues reports whether two states agree in the variables of the model, in any order.
func (t *Run) sameValues(a, b trace.State) bool {
	position := make(map[string]int, len(b.Vars))
	for i, v := range b.Vars {
		position[v.Name] = i
	}
	return len(a.Vars) == len(b.Vars) && !slices.ContainsFunc(a.Vars, func(v trace.Var) bool {
		i, ok := position[v.Name]
		return !t.HelperVars[v.Name] && (!ok || !v.Value.Equal(b.Vars[i].Value))
	})
}
