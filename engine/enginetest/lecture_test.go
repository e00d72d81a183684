package enginetest

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
	"interleave/scenarios/hdds17458"
)

// The text of a lecture is checked wherever it stands, and a fault has its line.
func TestLectureFaults(t *testing.T) {
	const text = "# Title\n\n{{bug hdds-17458 | is-back}}\nLead-in.\n\n## End\n{{beside hdds-17458 is-back | Caption.}}\n\nClosing.\n"
	tests := []struct{ name, old, new, want string }{
		{name: "no fault"},
		{name: "a report", old: "bug hdds-17458", new: "bug hdds-17485", want: `lectures/one.txt:3: there is no report "hdds-17485"`},
		{name: "a lead-in", old: "Lead-in", new: "[[bukcet]]", want: "lectures/one.txt:4: the glossary has no [[bukcet]]"},
		{name: "a caption", old: "Caption", new: "Entry 77", want: `lectures/one.txt:7: the text has "77"`},
		{name: "a chapter", old: "Closing", new: "om7", want: `lectures/one.txt:9: the text names "om7"`},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			s := *hdds17458.Scenario()
			walk, err := fs.ReadFile(s.Stories, "walk.txt")
			if err != nil {
				t.Fatal(err)
			}
			s.TestedLectures = []string{"one"} // which spares only a server the replay
			s.Stories = fstest.MapFS{
				"walk.txt":         {Data: walk},
				"lectures/one.txt": {Data: []byte(strings.Replace(text, test.old, test.new, 1))},
			}
			got := strings.Join(lectureFaults(walkthrough.Lectures([]*engine.Scenario{&s})[0]), "\n")
			if !strings.HasPrefix(got, test.want) || (got == "") != (test.want == "") {
				t.Errorf("the faults are %q, want %q", got, test.want)
			}
		})
	}
}
