package walkthrough_test

import "testing"

func TestTakeaway(t *testing.T) {
	const summary, command = "## End\n{{chapter end summary}}\n\nText.\n", "\n\n> preset report at 3\n"
	w, err := read(summary + "{{elsewhere Why? | Because.}}\n{{strips report 15 | Try}}" + command)
	if err != nil {
		t.Fatal(err)
	}
	c := w.Chapters[0]
	got := [...]string{c.Shown.Text, c.Takeaway.Question, c.Takeaway.Answer, c.Takeaway.StripsLabel, c.Takeaway.Strips.String()}
	if want := [...]string{"Text.", "Why?", "Because.", "Try", "/s/hdds-17458?k=15&p=report&i=15"}; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	for _, text := range []string{
		"## No summary\n{{elsewhere Why? | Because.}}",
		summary + "{{elsewhere Why?}}",
		summary + "{{elsewhere Why? | Two\nlines.}}",
		summary + "{{strips unknown 1 | Try}}",
		summary + "{{strips report 0 | Try}}",
		summary + "{{strips report 999 | Try}}",
	} {
		if _, err := read(text + command); err == nil {
			t.Errorf("%q is accepted, want an error", text)
		}
	}
}
