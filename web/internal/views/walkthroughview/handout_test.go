package walkthroughview

import (
	"strings"
	"testing"
	"testing/fstest"
)

// An author may end an answer or an order with any mark, or with none. The worksheet and the speaker's notes put
// exactly one mark between it and the explanation that follows.
func TestPrintedAnswersEndWithOneMark(t *testing.T) {
	tests := []struct {
		name    string
		written string
		want    string
	}{
		{name: "no mark", written: "It waits", want: "It waits."},
		{name: "full stop", written: "It waits.", want: "It waits."},
		{name: "question mark", written: "It waits?", want: "It waits?"},
		{name: "exclamation mark", written: "It waits!", want: "It waits!"},
		{name: "full stop in bold", written: "**It waits.**", want: "It waits."},
		{name: "full stop in a quotation", written: "It says “wait.”", want: "It says “wait.”"},
		{name: "quotation without a mark", written: "It says “wait”", want: "It says “wait”."},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			text := strings.ReplaceAll(walkthroughWithAnswers, "ANSWER", tt.written)
			open := walkthroughsIn(t, fstest.MapFS{"walk.txt": {Data: []byte(text)}})
			want := tt.want + " Because."
			for part, html := range map[string]string{
				"wrong answer":   rendered(t, open("ask").wrongChoiceList()),
				"harmless order": rendered(t, open("race").harmlessOrderSolution()),
			} {
				if got := stripTags(html); !strings.Contains(got, want) {
					t.Errorf("the %s is %q, want %q before its explanation", part, got, tt.want)
				}
			}
		})
	}
}

// walkthroughWithAnswers has the word ANSWER in place of a wrong answer and of a harmless order.
const walkthroughWithAnswers = `# Title

## Ask
{{chapter ask}}

Text.

> preset report at 0

> show om1/applied
om1/applied = 0

? How many entries has om1 applied next?
- One. = 1
- ANSWER = 0 | Because.

> run a1

Text.

> show om1/applied
om1/applied = 1

## Race
{{chapter race}}

Text.

> preset report at 14

~ ANSWER | s2.f2.f2.f2.e2.e2.e2.a2 | Because.
! om2 applies first

> run to 15

Text.

> show om1/applied
om1/applied = 4
`
