package recorded_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

// TestArgumentsKeepTheirFields covers ITF, which sorts fields by name, so their order means nothing.
func TestArgumentsKeepTheirFields(t *testing.T) {
	text := string(file(t, "misread/sorted-fields.itf.json").Content)
	for _, c := range []struct{ old, new, label, actor string }{
		{"", "", "Move(receiver: b, sender: a)", "a"},
		{"Move", "Receive", "Receive(receiver: b, sender: a)", "b"},
		{`{"receiver": "b", "sender": "a"}`, `{"#tup": ["b", "a"]}`, "Move(b, a)", "b"},
		{`{"receiver": "b", "sender": "a"}`, `{"node": "b"}`, "Move(b)", "b"},
	} {
		run := replayed(openText(t, strings.ReplaceAll(text, c.old, c.new)))
		label := run.Words(1).Sentence
		if actor := recorded.Actor(run, 1); label != c.label || actor != c.actor {
			t.Errorf("%s takes the step %s, want %s and %s", actor, label, c.actor, c.label)
		}
	}
}

func TestUnequalMessagesReadDifferently(t *testing.T) {
	text := string(file(t, "misread/lookalikes.out").Content)
	for name, text := range map[string]string{
		"plain":       text,
		"with a type": strings.ReplaceAll(text, "[from", `[type |-> "Offer", from`),
		"long":        strings.ReplaceAll(text, "promised", strings.Repeat("promised", 8)),
	} {
		drawn := sceneAt(t, replayed(openText(t, text)), 2)
		var captions []string
		for _, node := range drawn.Nodes {
			for _, place := range node.Places {
				for _, message := range place.Tree.Members {
					captions = append(captions, message.Text)
				}
			}
		}
		captions = append(captions, drawn.Edits[0].After)
		if !slices.EqualFunc(captions, []string{": red", ": blue", ": blue"}, strings.Contains) {
			t.Errorf("%s: the two messages and the change read %q, want their choices", name, captions)
		}
	}
}

func TestErrorWithoutItsPrefix(t *testing.T) {
	text := string(file(t, "misread/assert-without-error.out").Content)
	got := openText(t, text).Title
	want := openText(t, "Error: "+text).Title
	if got != want || !strings.Contains(got, "the queue overflows") {
		t.Errorf("the title is %q, want %q", got, want)
	}
}

// TestFailureWithoutPropertyHasLabel checks that no stand-in for a property's name becomes a label of the timeline.
func TestFailureWithoutPropertyHasLabel(t *testing.T) {
	for _, c := range []struct{ input, want string }{
		{"quint-commit.itf.json", "End of trace"},
		{"token.json", "End of trace"}, // a loop
		{strings.Replace(string(file(t, "misread/lookalikes.out").Content), "OneChoice ", "", 1), "Invariant violated"},
		{"misread/lookalikes.out", ""},
	} {
		run := replayed(openInput(t, c.input))
		for n := 1; n <= run.Len(); n++ {
			key := run.KeyEvent(n)
			if n == run.Len() && key.Name != c.want {
				t.Errorf("%.40s: the last step has the label %q, want %q", c.input, key.Name, c.want)
			}
			if n < run.Len() && key.NamesFailure {
				t.Errorf("%.40s: step %d of %d names the failure %q, want that only at the end", c.input, n, run.Len(), key.Name)
			}
		}
	}
}
