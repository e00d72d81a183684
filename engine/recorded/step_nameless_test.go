package recorded_test

import (
	"fmt"
	"testing"
)

func TestStepOfSeveralProcessesSaysSo(t *testing.T) {
	crops := func(a, b, c string) string {
		return fmt.Sprintf(`pc = (a :> 0 @@ b :> 0 @@ c :> 0); crop = (a :> %s @@ b :> %s @@ c :> %s)`, a, b, c)
	}
	bare := crops("none", "none", "none")
	const vote = `{[type |-> "Vote", from |-> a, to |-> b]}`
	for _, c := range []struct {
		name  string
		input string
		step  int
		want  string
	}{
		{name: "three alike", input: "misread/garden-many.out", step: 1, want: "bed1 and 2 more: crop → beans"},
		{name: "one alone", input: "misread/garden-many.out", step: 2, want: "bed3: season → 1"},
		{name: "two alike", input: "misread/garden-many.out", step: 3, want: "bed2 and bed3: crop → leeks"},
		{
			name:  "with different values",
			input: tlcTrace(": "+bare, "Next: "+crops("beans", "leeks", "beans")),
			step:  1,
			want:  "a and c: crop → beans (b changes too)",
		},
		{
			name:  "with different members",
			input: tlcTrace(": "+crops("{}", "{}", "{}"), "Next: "+crops("{1}", "{1, 2}", "{2}")),
			step:  1,
			want:  "a: 1 added to crop (b and c change too)",
		},
		{
			name:  "with as many members",
			input: tlcTrace(": "+crops("{}", "{}", "{}"), "Next: "+crops("{1, 2}", "{1, 2}", "{}")),
			step:  1,
			want:  "a and b: 1 and 2 added to crop",
		},
		{
			name:  "in another variable",
			input: tlcTrace(": "+bare+"; n = (a :> 0 @@ b :> 0 @@ c :> 0)", "Next: "+crops("none", "none", "kale")+"; n = (a :> 1 @@ b :> 0 @@ c :> 0)"),
			step:  1,
			want:  "c: crop → kale (a changes too)",
		},
		{
			name:  "beside a message",
			input: tlcTrace(": "+bare+"; msgs = {}", "Next(a): "+crops("kale", "none", "kale")+"; msgs = "+vote),
			step:  1,
			want:  "a sends Vote to b (c changes too) · Next(a)",
		},
		{
			name: "not for a message that waits at its receiver",
			input: tlcTrace(
				": "+bare+"; inbox = (a :> {} @@ b :> {} @@ c :> {})",
				"Next(a): "+crops("kale", "none", "none")+"; inbox = (a :> {} @@ b :> "+vote+" @@ c :> {})",
			),
			step: 1,
			want: "a sends Vote to b · Next(a)",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := replayed(openInput(t, c.input)).Words(c.step).Sentence; got != c.want {
				t.Errorf("step %d is called %q, want %q", c.step, got, c.want)
			}
		})
	}
}
