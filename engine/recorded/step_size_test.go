package recorded_test

import (
	"fmt"
	"testing"
)

// wideStates are states with n values, all of which are different for each number of a state.
var wideStates = map[string]func(n, state int) string{
	"record": func(n, state int) string {
		return "x = [" + repeat(n, ", ", func(i int) string { return fmt.Sprintf("f%d |-> %d", i, state) }) + "]"
	},
	"function": func(n, state int) string {
		return "x = (" + repeat(n, " @@ ", func(i int) string { return fmt.Sprintf("%d :> %d", 2*i, state) }) + ")"
	},
	"set": func(n, state int) string {
		return "x = {" + repeat(n, ", ", func(i int) string { return fmt.Sprint(state*n + i) }) + "}"
	},
	"sequence": func(n, state int) string {
		return "x = <<" + repeat(n, ", ", func(i int) string { return fmt.Sprint(state*n + i) }) + ">>"
	},
	"processes": func(n, state int) string {
		return "pc = [" + repeat(n, ", ", func(i int) string { return fmt.Sprintf("n%d |-> %d", i, state) }) + "]"
	},
	"sets of processes": func(n, state int) string {
		return "pc = [" + repeat(n, ", ", func(i int) string { return fmt.Sprintf("n%d |-> {%d}", i, state) }) + "]"
	},
	"variables": func(n, state int) string {
		return repeat(n, "; ", func(i int) string { return fmt.Sprintf("v%d = %d", i, state) })
	},
	"messages": func(n, state int) string {
		message := func(i int) string { return fmt.Sprintf(`[type |-> "Put", from |-> a, to |-> b, id |-> %d]`, state*n+i) }
		return "pc = (a :> 0 @@ b :> 0); msgs = {" + repeat(n, ", ", message) + "}"
	},
}

// BenchmarkNameStep names a step that changes many values, and draws it with the box of its changes. Ten times the
// values should take less than twenty times as long.
func BenchmarkNameStep(b *testing.B) {
	for name, state := range wideStates {
		for _, n := range []int{500, 5000} {
			b.Run(fmt.Sprint(name, "/", n), func(b *testing.B) {
				run := replayed(openText(b, tlcTrace(": "+state(n, 0), "Next: "+state(n, 1), "Next: "+state(n, 2))))
				for b.Loop() {
					run.Words(1)
					run.Scene(1)
				}
			})
		}
	}
}
