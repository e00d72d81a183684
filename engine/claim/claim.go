// Package claim reads and writes the claims of a report. Package [interleave/engine/report/claimcheck] tests them.
package claim

// Label is the kind of evidence that a report gives for a claim. What the model shows never changes
// it.
type Label string

// The labels, the strongest first.
const (
	LabelRun     Label = "run"     // the report's author ran it
	LabelRead    Label = "read"    // read from code
	LabelArgued  Label = "argued"  // the report derives it from other statements
	LabelModel   Label = "model"   // found with this model only; not tried on the real system
	LabelContext Label = "context" // about files, tests or other issues: nothing that a model can show
)

// Claim is one checkable statement of a report. The model demonstrates it with a run and a question
// about the run's last state. Unless its label is [LabelContext], a claim also has a control run
// (Control), after which the same question must get another answer. So a model that always
// gives the same answer fails the claim.
type Claim struct {
	ID    string // "17458-10"
	Text  string // what the report claims, in the project's own words
	Label Label
	Note  string // a remark on the label: "on r2"
	How   string // how Run shows the claim and how Control differs, in a sentence or two
	Why   string // why an "always" or "never" in Text needs no search: "by construction: …"
	// Heading is the title of the section of claims.txt that contains the claim: "Mechanism".
	Heading string

	// Run has the story commands that lead to a state, separated by "; ": "preset report at 15". A
	// context claim may have it too, to point to a state.
	Run string
	// Ask has the story commands that inspect that state: "show om*/answer/4; can r2". It may also
	// continue the run. The command "search" or "search agreement" covers every schedule of the
	// setup, and "search p; setup patched; search p" covers two setups.
	Ask string
	// Expected has the lines that Ask must print, separated by "; ".
	Expected string
	// Control is another run, after which Ask must print something else.
	Control string
}

// labels has the kinds of evidence that a claim can have, from the strongest, [LabelRun], down.
var labels = []Label{LabelRun, LabelRead, LabelArgued, LabelModel, LabelContext}

// Context reports whether the claim is background that the model does not check.
func (c Claim) Context() bool { return c.Label == LabelContext }
