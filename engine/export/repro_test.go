package export_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/anchor"
)

// place is a class and method in a plan of a test.
var place = regexp.MustCompile(`(?m)^ +(?:release|call) (.+) on \S+$|^ +observe the log line of ([^:]+): `)

// The reproduction plan lists every event up to the one that violates the preset's property. Each place
// that it names is an anchor or has a link to the source, and an event without a hook says so.
func TestRepro(t *testing.T) {
	eachReport(t, func(t *testing.T, a address.Address, trace engine.Trace) {
		all, err := anchor.Of(a.Scenario.Anchors)
		if err != nil {
			t.Fatal(err)
		}
		named := map[string]bool{}
		for _, one := range all {
			named[one.Name] = true
			named[one.Name+" in "+one.File] = true
		}
		for name, link := range a.Scenario.System.Sources {
			named[name] = true
			named[name+" in "+link] = true
		}
		plan := file(t, "repro", a).Content
		_, held, _ := strings.Cut(plan, "releases it:\n")
		held, _, _ = strings.Cut(held, "\n\n")
		const none = "  nothing: the test has each event happen itself"
		for row := range strings.Lines(held) {
			if strings.TrimRight(row, "\n") == none && len(all) == 0 {
				continue // the report names nothing of Ozone
			}
			if words := strings.Fields(row); !named[words[0]+" in "+words[len(words)-1]] {
				t.Errorf("viz anchors has no row of %s", row)
			}
		}
		for _, m := range place.FindAllStringSubmatch(plan, -1) {
			for _, p := range strings.Split(m[1]+m[2], ", then ") {
				if !named[p] {
					t.Errorf("viz anchors has no row %q", p)
				}
			}
		}
		end, reason := about(a, trace)
		for n := 1; n <= end; n++ {
			e := trace.Event(n)
			_, does, ok := strings.Cut(plan, fmt.Sprintf("%*d  %s\n", len(fmt.Sprint(end)), n, trace.Words(n).Sentence))
			if !ok {
				t.Errorf("the plan lacks step %d, want %q", n, trace.Words(n).Sentence)
				continue
			}
			does, _, _ = strings.Cut(does, "\n")
			method := e.Function[strings.LastIndexAny(e.Function, ". ")+1:]
			component := a.Scenario.TitleOf(e.Component)
			hooked := strings.HasSuffix(does, " on "+component) && strings.Contains(does, method)
			if want := e.Function != ""; hooked != want {
				t.Errorf("step %d says %q, which is a hook in %q on %s: %v, want %v", n, does, e.Function, component, hooked, want)
			}
			if !hooked && !strings.Contains(does, "no hook: ") {
				t.Errorf("step %d says %q, want a hook or %q", n, does, "no hook: ")
			}
		}
		if strings.Contains(plan, fmt.Sprintf("\n%d  ", end+1)) || !strings.Contains(plan, "\n  fails: "+reason+"\n") {
			t.Errorf("it does not end at step %d, which fails by %s:\n%s", end, reason, plan)
		}
	})
}

// about returns the first step that violates the property that the preset "report" is about, and how.
func about(a address.Address, trace engine.Trace) (int, string) {
	for _, p := range a.Scenario.Presets {
		for n := 1; n <= trace.Len() && p.Name == "report"; n++ {
			for _, v := range trace.Breaks(n) {
				if v.Property == p.Headline {
					return n, v.Reason
				}
			}
		}
	}
	return 0, ""
}
