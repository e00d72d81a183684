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
func (r *ParsedTrace) findApalacheLoop() {
	last := r.States[len(r.States)-1]
	for _, encoding := range loopEncodings {
		isFlag := func(v trace.Var) bool { return v.Name == encoding.flag }
		if !slices.ContainsFunc(last.Vars, isFlag) {
			continue
		}
		for _, v := range last.Vars {
			if strings.HasPrefix(v.Name, "__") {
				r.markHelperVariable(v.Name)
			}
		}
		entered := slices.IndexFunc(r.States, func(s trace.State) bool {
			return slices.ContainsFunc(s.Vars, func(v trace.Var) bool { return isFlag(v) && v.Value.Text == "TRUE" })
		})
		if entered > 0 && r.Ends == trace.Stopped && r.sameValues(r.States[entered-1], last) {
			r.turnLastStateIntoLoop(entered - 1)
			r.Finding = Finding{Kind: Property}
		}
	}
}

func (r *ParsedTrace) markHelperVariable(name string) {
	if r.HelperVars == nil {
		r.HelperVars = map[string]bool{}
	}
	r.HelperVars[name] = true
}

// turnLastStateIntoLoop turns the last state, which repeats the one at position start, into the
// step back.
func (r *ParsedTrace) turnLastStateIntoLoop(start int) {
	last := len(r.States) - 1
	r.Ends = trace.Looping
	r.Loop = start
	r.Back = r.States[last].Action
	r.States = r.States[:last]
}

// sameValues reports whether two states agree in the variables of the model, in any order.
func (r *ParsedTrace) sameValues(a, b trace.State) bool {
	position := make(map[string]int, len(b.Vars))
	for i, v := range b.Vars {
		position[v.Name] = i
	}
	return len(a.Vars) == len(b.Vars) && !slices.ContainsFunc(a.Vars, func(v trace.Var) bool {
		i, ok := position[v.Name]
		return !r.HelperVars[v.Name] && (!ok || !v.Value.Equal(b.Vars[i].Value))
	})
}
