package recorded_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/traceinfo"
)

func TestPropertyReadsThroughInstances(t *testing.T) {
	d := traceinfo.Of(opened(t, "misread/instance.out", "misread/Desk.tla", "misread/Ticket.tla")).Definition
	if !slices.Equal(d.Variables, []string{"held"}) {
		t.Errorf("InRange reads %v, want only held", d.Variables)
	}
	trace := tlcTrace(": x = 0; y = 0; z = 0", "Go: x = 1")
	const inner = "Low == p\nSafe == Low > 0\nOwn == x\nD == INSTANCE Deep WITH r <- q"
	for _, c := range []struct{ name, spec, want string }{
		{"only what the operator uses", "I == INSTANCE Inner WITH p <- y, q <- z\nSafe == I!Low", "y"},
		{"operators of the same name", "Low == z\nI == INSTANCE Inner WITH p <- y\nSafe == I!Safe", "y"},
		{"an expression", "Sum(a, b) == z\nI == INSTANCE Inner WITH p <- Sum(1, y),\n  q <- x\nSafe == I!Low", "y z"},
		{"a variable that is not replaced", "I == INSTANCE Inner WITH p <- y\nSafe == I!Own", "x"},
		{"a variable that is replaced", "I == INSTANCE Inner WITH x <- y, y <- x\nSafe == I!Own", "y"},
		{"two instances", "I == INSTANCE Inner WITH p <- y\nJ == INSTANCE Inner WITH p <- z\nSafe == I!Low = J!Low", "y z"},
		{"with a parameter", "I(x) == INSTANCE Inner WITH p <- y[x]\nSafe == I(z)!Low", "z y"},
		{"nested", "I == INSTANCE Inner WITH p <- y, q <- z\nSafe == I!D!Get", "z"},
		{"a module that was not opened", "Low == z\nI == INSTANCE Absent WITH p <- y\nSafe == I!Low = x", "x"},
		{"an instance of itself", "I == INSTANCE M WITH x <- x\nSafe == x /\\ I!Safe", "x"},
	} {
		d := traceinfo.Of(withSpecs(t, trace, "M", c.spec, "Inner", inner, "Deep", "Get == r")).Definition
		if got := strings.Join(d.Variables, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
