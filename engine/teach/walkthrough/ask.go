package walkthrough

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/quote"
	"interleave/engine/story"
)

// A question offers a few answers, one of them right.
const fewestChoices, mostChoices = 2, 4

// inspectionCommands lists the story commands whose output a question can ask for.
var inspectionCommands = []string{"show", "verdict", "can", "differ", "log"}

// readQuestion returns the question of block ask. It asks for the output of the next inspection
// command, which must come before block to.
func (r reader) readQuestion(ask, to int) (*Question, error) {
	look := ask
	for look < to && !slices.Contains(inspectionCommands, r.blocks[look].Command) {
		look++
	}
	if look == to {
		return nil, fmt.Errorf("after a question, one of the commands %s must look at what was asked for", strings.Join(inspectionCommands, ", "))
	}
	a := questionRun{reader: r, before: r.scenes[ask-1], inspection: r.blocks[look]}
	for _, b := range r.blocks[ask:look] {
		a.commands = append(a.commands, b.Call())
	}
	return a.buildQuestion(r.blocks[ask].Ask, r.blocks[ask].Offers)
}

// questionRun holds the story commands that decide a question: the scene in which it is asked, the
// commands that follow, and the command that inspects the result.
type questionRun struct {
	reader
	before     engine.StoryPosition
	commands   []string
	inspection story.Block
}

// buildQuestion parses the offered answers, and finds the right one by playing the commands. For
// each wrong answer it looks for a run in which that would be right. It is an error unless exactly
// one is right.
func (r questionRun) buildQuestion(text string, offers []string) (*Question, error) {
	right, err := r.playForOutcome(r.before.Setup, r.commands, "")
	if err != nil {
		return nil, err
	}
	if n := len(offers); n < fewestChoices || n > mostChoices {
		return nil, fmt.Errorf("the question has %d answers: write %d to %d", n, fewestChoices, mostChoices)
	}
	q := &Question{Text: text}
	rights := 0
	others := r.outcomesOfOtherRuns()
	for _, line := range offers {
		o := parseOfferedAnswer(line)
		c := Choice{Key: o.key, Text: o.text, Why: o.why}
		switch {
		case o.matchesOutcome(right):
			c.Right = true
			c.At = right.At
			rights++
		case o.why == "":
			return nil, fmt.Errorf("the answer %s is wrong, because the model says %s: write behind it why, as in \"- %s | It …\"", quote.Input(o.text), quote.Input(right.Text), o.text)
		case o.rightIn == "":
			for _, other := range others {
				if o.matchesOutcome(other) && c.Where == "" {
					c.Where = other.Where
					c.At = other.At
				}
			}
		case o.rightIn != "-": // with "-", the author says that no run makes this answer right
			if c.Where, c.At, err = r.findRunWhereRight(o); err != nil {
				return nil, err
			}
		}
		q.Choices = append(q.Choices, c)
	}
	if rights == 0 {
		return nil, fmt.Errorf("no answer is right: the model says %s, so write \"- %s\"", quote.Input(right.Text), right.Text)
	}
	if rights > 1 {
		return nil, fmt.Errorf("%d answers are right: the model says %s, so leave one of them", rights, quote.Input(right.Text))
	}
	if r.inspection.Command == "show" {
		q.Cells = partFromScene(r.scenario, r.before).matchingCellKeys(r.inspection.Args)
	}
	return q, nil
}

// An offeredAnswer is a parsed line of the form "text = value | why it is wrong | preset control at
// 12".
//
// Only the text is required, and the value defaults to it. The value is the outcome, in words or as
// canonical values. If it ends in …, it matches the beginning of an outcome. The last part names
// a run in which the answer would be right, or is "-" if there is none.
type offeredAnswer struct{ key, text, value, why, rightIn string }

// oldKeyPattern matches the mark with which a reworded answer keeps its key in addresses, such as
// "{{was 7c72}}".
var oldKeyPattern = regexp.MustCompile(` *\{\{was ([0-9a-f]{4})\}\}`)

func parseOfferedAnswer(line string) offeredAnswer {
	parts := append(strings.SplitN(oldKeyPattern.ReplaceAllString(line, ""), " | ", 3), "", "")
	o := offeredAnswer{why: parts[1], rightIn: parts[2]}
	var has bool
	o.text, o.value, has = strings.Cut(parts[0], " = ")
	if !has {
		o.value = o.text
	}
	o.key = shortHash(o.text)
	if old := oldKeyPattern.FindStringSubmatch(line); old != nil {
		o.key = old[1]
	}
	return o
}

func (o offeredAnswer) matchesOutcome(got outcome) bool {
	if begins, ok := strings.CutSuffix(o.value, "…"); ok {
		return strings.HasPrefix(got.Text, begins) || strings.HasPrefix(got.values, begins)
	}
	return o.value == got.Text || o.value == got.values
}

// outcome holds the output of a question's inspection command, in words and as canonical values.
type outcome struct {
	Choice
	values string
}

// shortHash returns four hex digits that identify a text, such as an answer, in an address.
func shortHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:2])
}

// findRunWhereRight plays the run in which the story says that an answer would be right. It returns
// a phrase that names that run, and its address. It is an error if the run has another outcome.
func (r questionRun) findRunWhereRight(o offeredAnswer) (where string, at address.Address, err error) {
	scene, err := r.scenario.Look(o.rightIn + "; " + r.inspection.Call())
	if err != nil {
		return "", at, err
	}
	p := partFromScene(r.scenario, scene)
	if got := r.outcomeFromOutput(p, scene.Output); !o.matchesOutcome(got) {
		value := quote.Input(o.value)
		run := quote.Input(o.rightIn)
		return "", at, fmt.Errorf("%s is not the outcome of %s: that is %s", value, run, quote.Input(got.Text))
	}
	name, _, _ := strings.Cut(strings.TrimPrefix(o.rightIn, "preset "), " ")
	return "in the preset " + name, p.Address, nil
}

// outcomesOfOtherRuns returns the outcomes of the same steps with other versions, and of each
// possible event in place of those steps. It skips a run in which the inspection command fails.
func (r questionRun) outcomesOfOtherRuns() []outcome {
	var all []outcome
	try := func(u engine.Setup, moves []string, where string) {
		if c, err := r.playForOutcome(u, moves, where); err == nil {
			all = append(all, c)
		}
	}
	for _, u := range setupsWithOtherVersions(r.scenario, r.before.Setup) {
		try(u, r.commands, "with "+describeOtherSetup(u, r.before.Setup))
	}
	p := partFromScene(r.scenario, r.before)
	can, _ := p.trace.Next(p.Address.Step)
	for _, c := range can {
		try(r.before.Setup, []string{"run " + c.Event.Code}, "if "+c.Words.Sentence+" instead")
	}
	return all
}

// playForOutcome plays the given commands in a setup, from the step of the question, and returns
// what the inspection command then prints. where names that run for the reader.
func (r questionRun) playForOutcome(u engine.Setup, moves []string, where string) (outcome, error) {
	calls := []string{"setup " + u.Label()}
	if len(r.before.Schedule) > 0 {
		calls = append(calls, "run "+r.scenario.Codes(r.before.Schedule), fmt.Sprintf("run at %d", r.before.Step))
	}
	calls = append(append(calls, moves...), r.inspection.Call())
	scene, err := r.scenario.Look(strings.Join(calls, "; "))
	if err != nil {
		return outcome{}, err
	}
	got := r.outcomeFromOutput(partFromScene(r.scenario, scene), scene.Output)
	got.Where = where
	return got, nil
}

// outcomeFromOutput converts the output of the inspection command in the state of p to an outcome.
func (r questionRun) outcomeFromOutput(p NarratedState, output string) outcome {
	if r.inspection.Command == "show" {
		keys := p.matchingCellKeys(r.inspection.Args)
		return outcome{
			Choice: Choice{Text: joinCellValues(p, keys, cellValueInWords), At: p.Address},
			values: joinCellValues(p, keys, func(c engine.Cell) string { return c.Value }),
		}
	}
	text := r.outputAsAnswer(output)
	return outcome{Choice{Text: text, At: p.Address}, text}
}

// cellValueInWords returns the value of a cell as a reader is shown it, or "nothing" for an empty
// cell.
func cellValueInWords(c engine.Cell) string {
	if c.Value == engine.Nothing && c.Says == "" {
		return "nothing"
	}
	return c.DisplayText()
}

// outputAsAnswer returns the output of the inspection command on one line, without the name of the
// event, property or component that was asked about.
func (r questionRun) outputAsAnswer(output string) string {
	if args := strings.Fields(r.inspection.Args); len(args) == 1 {
		switch r.inspection.Command {
		case "can":
			_, output, _ = strings.Cut(output, " ")
			output = strings.NewReplacer("cannot happen: ", "no: ", "can happen: ", "yes: ").Replace(output)
		case "verdict", "log":
			output = strings.TrimPrefix(output, args[0]+" ")
		}
	}
	return strings.ReplaceAll(output, "\n", "; ")
}

// joinCellValues formats the cells with the given keys and joins them with commas. If there are
// several, each value follows the name of its component.
func joinCellValues(p NarratedState, keys []string, of func(engine.Cell) string) string {
	var values []string
	for _, key := range keys {
		cell, _ := p.view.Cell(key)
		value := of(cell)
		if component, _, _ := strings.Cut(key, "/"); len(keys) > 1 {
			value = component + ": " + value
		}
		values = append(values, value)
	}
	return strings.Join(values, ", ")
}

// describeOtherSetup returns a phrase for the setup u: its name if both setups have one, and
// otherwise how it differs from now.
func describeOtherSetup(u, now engine.Setup) string {
	if now.Name() != "" && u.Name() != "" {
		return "the setup " + u.Name()
	}
	var choices []string
	of := map[string][]string{} // switches that have a choice
	for _, c := range u.Against(now) {
		if of[c.Choice] == nil {
			choices = append(choices, c.Choice)
		}
		of[c.Choice] = append(of[c.Choice], c.Key)
	}
	for i, c := range choices {
		choices[i] = c + " for " + strings.Join(of[c], ", ")
	}
	return strings.Join(choices, ", ")
}

// setupsWithOtherVersions returns the setups that have the settings of now, and the switches of one
// of the scenario's named setups. It leaves out now itself.
func setupsWithOtherVersions(s *engine.Scenario, now engine.Setup) []engine.Setup {
	all := []engine.Setup{}
	for _, n := range s.Setups {
		named, _ := s.Named(n.Name)
		var choices []engine.Assignment
		for _, sw := range s.Switches {
			choices = append(choices, engine.Assignment{Key: sw.Key, Choice: named.Get(sw.Key)})
		}
		u, err := now.With(choices...) // an error: a component that is not there
		if err == nil && u != now && !slices.Contains(all, u) {
			all = append(all, u)
		}
	}
	return all
}
