//go:build long

package integration

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/web"
)

// variablesOnDiagram lists the variables that a page draws, each once, in their order.
func variablesOnDiagram(page string) string {
	var names []string
	for _, name := range find(page, "[data-variable]").attrs("data-variable") {
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

func TestChoosingVariables(t *testing.T) {
	h := taking(t, nil)
	at := give(t, h, "/import", "", "", trace(t, "drawn/raft-handwritten.out")).Header.Get("Location")
	for _, c := range []struct{ move, query, want string }{
		{"to=filter&filter=+Vote++commit", "?n=Vote-and-commit", "commitIndex votedFor votesGranted"},
		{"to=filter&filter=value&n=old", "?n=value", "log messages"}, // a field
		{"to=changed", "?o=changed", "log messages"},
		{"o=changed&to=pin.6", "?o=changed.6", "currentTerm log messages"},
		{"o=changed.6&to=pin.6", "?o=changed", "log messages"},
		{"o=changed.6&to=v.hide1-messages.on", "?v=hide1-messages.on&o=changed.6", "currentTerm log"},
		{"n=state&o=6&to=k.3", "?k=3&n=state&o=6", "currentTerm state"},
	} {
		to := get(h, at+"/go?"+c.move).Header.Get("Location")
		if got := variablesOnDiagram(body(t, get(h, to))); to != at+c.query || got != c.want {
			t.Errorf("%s leads to %s with %q, want %s with %q", c.move, to, got, c.query, c.want)
		}
	}
	for _, bad := range []string{"?o=0", "?o=all", "/go?to=pin.x"} {
		if r := get(h, at+bad); r.StatusCode != http.StatusBadRequest {
			t.Errorf("%s answers %d, want 400", bad, r.StatusCode)
		}
	}
}

func TestChangeIsOnEveryPageOfAFile(t *testing.T) {
	h := taking(t, nil)
	at := give(t, h, "/import", "", "", trace(t, "drawn/raft-handwritten.out")).Header.Get("Location")
	for _, path := range []string{"", "?n=nothing", "/embed", "/export?format=html"} {
		if says := strings.Join(strings.Fields(text(body(t, get(h, at+path)))), " "); !strings.Contains(says, "log[s2][1].term: 2 → 3") {
			t.Errorf("%q does not show the change", path)
		}
	}
}

// BenchmarkStepOfFile steps through traces with 30 variables, of 20 and of 10,000 states.
func BenchmarkStepOfFile(b *testing.B) {
	for _, states := range []int{20, 10_000} {
		var out strings.Builder
		out.WriteString("Error: Invariant Small is violated.\nError: The behavior up to this point is:\n")
		for n := range states {
			fmt.Fprintf(&out, "State %d: <Add(\"n%d\") line 5, col 9 to line 5, col 24 of module Long>\n", n+1, n%3+1)
			for v := range 30 {
				fmt.Fprintf(&out, "/\\ v%d = [n1 |-> <<%d, {a, b}>>, n2 |-> \"idle\", n3 |-> {1, 2, %d}]\n", v, n/(v+1), v)
			}
			out.WriteString("\n")
		}
		s, err := recorded.Open([]recorded.File{{Content: []byte(out.String())}})
		if err != nil {
			b.Fatal(err)
		}
		b.Run(fmt.Sprint(states), func(b *testing.B) {
			h := start(b, web.Config{Scenarios: []*engine.Scenario{s}})
			from := httptest.NewRequest(http.MethodGet, "/ws", nil)
			socketAnswer(h, from, "/s/"+s.ID)
			for step := 0; b.Loop(); step += 7 {
				if len(socketAnswer(h, from, fmt.Sprintf("/s/%s?k=%d", s.ID, step%(states-1))).HTML) == 0 {
					b.Fatal("there is no page")
				}
			}
		})
	}
}
