package walkthrough_test

import "testing"

// TestSummaryLabels checks that a summary's first label begins a paragraph under either of its names.
func TestSummaryLabels(t *testing.T) {
	for _, label := range []string{"**Failure:**", "**Harm:**"} {
		w, err := read("## In short\n{{chapter summary summary}}\n\nIn brief.\n" + label + " a.\n**Cause:** b.\n\n> preset report at 15\n")
		if err != nil {
			t.Fatal(err)
		}
		want := "In brief.\n\n" + label + " a.\n\n**Cause:** b."
		if got := w.Chapters[0].Shown.Text; got != want {
			t.Errorf("the summary is %q, want %q", got, want)
		}
	}
}

func TestPlaceInTheCourseStartsAtOne(t *testing.T) {
	for _, c := range []struct {
		place     string
		isRefused bool
	}{
		{place: "1"},
		{place: "3 | fencing"},
		{place: "0", isRefused: true},
		{place: "-2", isRefused: true},
		{place: "first", isRefused: true},
	} {
		line := "{{lesson " + c.place + "}}"
		_, err := read("## First\n" + line + "\n\nBefore.\n\n> preset report at 15\n")
		if (err != nil) != c.isRefused {
			t.Errorf("reading %s gives the error %v; want an error: %t", line, err, c.isRefused)
		}
	}
}
