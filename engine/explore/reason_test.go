package explore_test

import (
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore"
)

// A reason is formatted only when the search builds its answer. A reason that cannot be formatted is a
// failure of the model like any other, with a shortest schedule.
func TestReasonFails(t *testing.T) {
	type count int8
	for _, c := range []struct {
		kind   string
		make   func(name, title string, fails func(*count) engine.Reason) engine.Property[count]
		reason engine.Reason
	}{
		{"always, a name that there is not", engine.Always[count], engine.Because("the answer is {0:answer}", 3)},
		{"always, a mark without an end", engine.Always[count], engine.Because("the answer is {0")},
		{"eventually", engine.Eventually[count], engine.Because("the answer is {0:answer}", 3)},
	} {
		m := engine.Compile(engine.Model[count]{
			Actions: []engine.Action[count]{{
				Name: "apply", Key: "a", Each: engine.Each([]engine.Arg{{Name: "om1", Short: "1"}}), Label: "{0} applies", Fair: true,
				Unless: func(s *count, _ engine.At) engine.Reason {
					if *s == 2 {
						return engine.Because("there is no more")
					}
					return engine.Reason{}
				},
				Do: func(s *count, _ engine.At, _ *engine.Recorder) { *s++ },
			}},
			Properties: []engine.Property[count]{c.make("fits", "It fits", func(s *count) engine.Reason {
				if *s == 2 {
					return c.reason
				}
				if c.kind == "eventually" {
					return engine.Because("not yet")
				}
				return engine.Reason{}
			})},
		})
		r := explore.Search(t.Context(), m, explore.Options{})
		const want = "this model failed: the property fits after the events a1.a1: the reason "
		if r.Panic == nil || !strings.HasPrefix(r.Panic.Error(), want) {
			t.Errorf("%s: Failure = %v, want one that begins with %q", c.kind, r.Panic, want)
		}
	}
}
