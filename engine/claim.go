package engine

import (
	"fmt"
	"strings"
)

// Label is the kind of evidence that a report gives for a claim. What the model shows never changes
// it.
type Label string

// The labels, the strongest first.
const (
	LabelRun     Label = "run"     // the report's author ran it
	LabelRead    Label = "read"    // read from code
	LabelArgued  Label = "argued"  // follows from something else, in the report
	LabelModel   Label = "model"   // found with this model, and in no report: nobody has run the real system for it
	LabelContext Label = "context" // about files, tests or other issues: nothing that a model can show
)

// Claim is one checkable statement of a report. A model shows it by a run and
// a question about its end. Every claim that is not context has a counter: a run
// after which the same question has another answer, so that a model which
// answers the same whatever happens does not meet the claim.
type Claim struct {
	ID    string // "17458-10"
	Text  string // what the report claims, in the project's own words
	Label Label
	Note  string // on the label, in the words of whoever gave it: "on r2"
	How   string // how it is shown and what is otherwise in the counter, in a sentence or two
	Why   string // why a universal word of the text needs no search: "by construction: …"
	// Heading is the section of the ledger in which it stands: "Mechanism".
	Heading string

	// Run are the commands of a story that lead to a state, "; " between them:
	// "preset report at 15". Context may have one, as a place to look at.
	Run string
	// Ask are commands that look at it: "show om*/answer/4; can r2". Between
	// them, run may go on. The question "search" or "search agreement" is about
	// every schedule of the setup; "search p; setup patched; search p" is about
	// those of two.
	Ask string
	// Expected is the answer: lines, "; " between them.
	Expected string
	// Counter is another run, for the same question.
	Counter string
}

// Labels returns all labels, the strongest first.
func Labels() []Label { return []Label{LabelRun, LabelRead, LabelArgued, LabelModel, LabelContext} }

// Context reports whether the claim is background that the model does not check.
func (c Claim) Context() bool { return c.Label == LabelContext }

// moveCommands is the set of story commands that change the run. The others only inspect it.
var moveCommands = map[string]bool{"setup": true, "preset": true, "run": true, "under": true}

// Look runs story commands, separated by semicolons, from the start of the default setup. It
// returns the last scene, with the output of the commands that inspect a state.
func (s *Scenario) Look(text string) (Scene, error) {
	var r storyRunner
	r.startRun(s, s.Default(), nil)
	var seen []string
	for call := range strings.SplitSeq(text, ";") {
		name, args, _ := strings.Cut(strings.TrimSpace(call), " ")
		command, known := storyCommands[name]
		if !known {
			return Scene{}, fmt.Errorf("there is no command %s: %s", Quote(name), commandListText())
		}
		lines, err := command(&r, strings.Fields(args))
		if err != nil {
			return Scene{}, fmt.Errorf("%s: %w", strings.TrimSpace(call), err)
		}
		if !moveCommands[name] {
			seen = append(seen, lines...)
		}
	}
	return r.currentScene(seen), nil
}
