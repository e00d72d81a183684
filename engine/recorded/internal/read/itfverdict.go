package read

import (
	"path"
	"regexp"
	"strings"
)

// ITF has no field for a verdict. Quint adds one, but Apalache tells its counterexamples from its examples only by the
// name of the file.

// PastedName is the name of a pasted text among other files. Alone, it has no name.
const PastedName = "pasted text"

// The markers of a trace in ITF without a verdict. One that is taken for a violation has no marker.
const (
	exampleMarker   = "an example"
	uncertainMarker = "a possible counterexample"
	plainMarker     = "a run without a verdict"
)

var (
	// counterexampleName matches the names that Apalache gives to counterexamples, also with the number that a
	// browser adds: "violation1 (2).itf.json". A name such as "no-violation.itf.json" must not match.
	counterexampleName = regexp.MustCompile(`^(?:violation|counterexample)\d*(?: ?\(\d+\))?\.`)

	// exampleName matches the names under which Apalache saves runs without a violation, also with
	// what people and browsers add: "example1.itf.json", "bank-example3 (1).itf.json".
	exampleName = regexp.MustCompile(`^(?:example\d*|.*[^a-z]example\d+)(?: ?\(\d+\))?\.`)
	failureWord = regexp.MustCompile(`counter[-_]ex|violation`)
)

// lacksVerdict reports whether a trace is in ITF, and its content says nothing about a property.
func (r *ParsedTrace) lacksVerdict() bool { return r.lacksStatus && r.Finding.Kind != Property }

func (c *fileCollection) hasExampleName() bool {
	name := strings.ToLower(path.Base(c.name))
	return exampleName.MatchString(name) && !failureWord.MatchString(name)
}

// takeVerdictFromFileName takes the verdict from the name of the file, where its content has none.
func (c *fileCollection) takeVerdictFromFileName() {
	isPasted := c.name == "" || c.name == PastedName
	for _, t := range c.traces {
		if !t.lacksVerdict() {
			continue
		}
		marker := plainMarker
		switch {
		case counterexampleName.MatchString(strings.ToLower(path.Base(c.name))):
			marker = ""
		case c.hasExampleName():
			marker = exampleMarker
		case isPasted || t.Tool == "Apalache":
			marker = uncertainMarker
		}
		t.setVerdictOfMarker(marker)
		c.traces[0].reading = marker
	}
}

// keepStoredVerdict gives each trace whose content has no verdict the one that it had when it was stored with a
// marker. It reports whether there is such a trace.
func (c *fileCollection) keepStoredVerdict(marker string) (found bool) {
	for _, t := range c.traces {
		if !t.lacksVerdict() {
			continue
		}
		found = true
		if marker == "" && t.Finding.Kind == Unjudged {
			t.warn("This trace was stored as a violation, and stays one. The file itself has no verdict.")
		}
		t.setVerdictOfMarker(marker)
	}
	return found
}

func (r *ParsedTrace) setVerdictOfMarker(marker string) {
	r.Finding.Kind = Unjudged
	r.Note = ""
	r.MayViolate = marker == uncertainMarker
	switch marker {
	case "":
		r.Finding.Kind = Unsaid
	case exampleMarker:
		r.Note = "Apalache gives this name to a run without a violation."
	}
}
