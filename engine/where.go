package engine

import (
	"path"
	"slices"
	"strings"
)

// libraries are the packages in which a model's mistake may surface, but never lies.
var libraries = []string{"panic(", "runtime.", "runtime/", "internal/", "fmt.", "reflect.", "slices.", "strconv.", "strings.", "interleave/engine.", "interleave/scenarios/kit"}

// callers are the packages that call a model. A stack that reaches them first has no line of it.
var callers = []string{"interleave/cmd/", "interleave/engine/analysis.", "interleave/engine/explore.", "interleave/web", "testing."}

// Where returns the file and line of the model at which it failed, such as "model.go:276". It
// returns "" if no function of the model was running.
func (f *Failure) Where() string {
	stack := string(f.Stack)
	first := strings.LastIndex(stack, "\npanic(") // deferred functions may have panicked again
	if first < 0 {
		return ""
	}
	lines := strings.Split(stack[first+1:], "\n")
	for ; len(lines) >= 2; lines = lines[2:] { // a frame is a function and its position
		isIn := func(prefix string) bool { return strings.HasPrefix(lines[0], prefix) }
		position, _, _ := strings.Cut(strings.TrimSpace(lines[1]), " +0x")
		switch {
		case slices.ContainsFunc(callers, isIn):
			return ""
		case !slices.ContainsFunc(libraries, isIn) && !strings.Contains(position, "scenarios/kit/"):
			return path.Base(position)
		}
	}
	return ""
}
