package walkthrough

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/quote"
)

// An Experiment is a grid of runs that the reader tries. Its columns are choices, and its rows versions.
type Experiment struct {
	Question      string
	Columns, Rows []string // their labels
	Trials        []Trial
	Rules         []string // facts that the worksheet states, for a reader who has not seen the walkthrough

	columns, rows []axis
}

// A Trial is a cell of an [Experiment].
type Trial struct {
	NarratedState        // the state at which its run stops, and the explanation
	Key           string // names it in an address, in place of an answer
	Row, Column   int
	From          int    // the step after which it plays
	Mark          string // ✕ for a failure, ✓ for a good end, and ○ for neither
	Result        string // a few words
	Headline      string
	IsKnown       bool // an earlier chapter has it, so the grid shows its result
	IsPoint       bool // it makes the chapter's point, so "Show me" leads through it
}

// An axis is a column or a row.
type axis struct {
	key, label string
	set        string // choices of the setup
	events     string // of a column; those before " / " do not play
}

// The marks that begin the lines of an experiment.
const (
	experimentMark = "{{experiment "
	columnMark     = "{{column "
	rowMark        = "{{row "
	trialMark      = "{{try "
	ruleMark       = "{{rule "
)

func isExperimentLine(line string) bool {
	marks := []string{experimentMark, columnMark, rowMark, trialMark, ruleMark}
	return slices.ContainsFunc(marks, func(mark string) bool { return strings.HasPrefix(line, mark) })
}

// Trial returns the trial that a key names, or nil. [address.Revealed] names the chapter's first point. e may be nil.
func (e *Experiment) Trial(key string) *Trial {
	if e == nil {
		return nil
	}
	i := slices.IndexFunc(e.Trials, func(t Trial) bool { return t.Key == key || key == address.Revealed && t.IsPoint })
	if i < 0 {
		return nil
	}
	return &e.Trials[i]
}

// readExperiment adds the experiment of the blocks from..to-1 to c, if they have one. If earlier chapters have
// experiments with the same question, it continues the latest of them.
func (r reader) readExperiment(c *Chapter, earlier []Chapter, from, to int) error {
	var e *Experiment
	for i := from; i < to; i++ {
		for line := range strings.Lines(r.blocks[i].Text) {
			line = strings.TrimSpace(line)
			if !isExperimentLine(line) {
				continue
			}
			var err error
			if e, err = e.withLine(line, c, earlier); err != nil {
				return r.errorAtLine(i, i+1, line, err)
			}
		}
	}
	if e == nil {
		return nil
	}
	if c.Waits() || c.Versus != nil || c.Summary {
		return r.errorAtLine(from, to, experimentMark, errors.New("a chapter with an experiment has no other turn, second run or summary: begin another chapter"))
	}
	if e.Trial(address.Revealed) == nil {
		return r.errorAtLine(from, to, experimentMark, errors.New(`a cell must be the point of an experiment: write "point" after its column`))
	}
	e.arrange()
	c.Experiment = e
	c.Before = c.Shown
	c.Shown = e.Trial(address.Revealed).NarratedState
	c.Before.Address = c.Before.Address.Truncated()
	return nil
}

var axisKeyPattern = regexp.MustCompile(`^[a-z]+$`)

// IsTrialKey reports whether an answer or a guess in an address can only name a cell of an experiment.
func IsTrialKey(key string) bool {
	const longestOther = 4 // the hash of a choice
	return len(key) > longestOther && axisKeyPattern.MatchString(key) && key != address.Revealed && !IsDetourKey(key)
}

// withLine returns the experiment with one more line of the chapter c. e is nil before the first.
func (e *Experiment) withLine(line string, c *Chapter, earlier []Chapter) (*Experiment, error) {
	mark, rest, _ := strings.Cut(line, " ")
	rest, isClosed := strings.CutSuffix(rest, "}}")
	fields := strings.Split(rest, " | ")
	mark += " "
	mostFields := 4
	if mark == rowMark {
		mostFields = 3 // only a column has the optional fourth field
	}
	switch {
	case !isClosed:
		return nil, errors.New("close this on the same line")
	case (e == nil) != (mark == experimentMark):
		return nil, errors.New("write one line {{experiment Question}}, and below it the columns, rows and cells")
	case mark == experimentMark:
		return continueExperiment(rest, earlier), nil
	case mark == ruleMark:
		e.Rules = append(e.Rules, rest)
	case mark == trialMark:
		return e, e.addTrial(fields, c.Shown)
	case len(fields) < 3 || len(fields) > mostFields || !axisKeyPattern.MatchString(fields[0]):
		return nil, errors.New("write {{row key | Label | VERSIONS}} or {{column key | label | EVENTS | SETTINGS}}, with small letters as the key")
	case mark == rowMark:
		e.rows = append(e.rows, axis{key: fields[0], label: fields[1], set: fields[2]})
	default:
		e.columns = append(e.columns, axis{fields[0], fields[1], strings.Join(fields[3:], ""), fields[2]})
	}
	return e, nil
}

// continueExperiment returns a new experiment with the given question. It starts with the rows, columns and trials
// of the latest earlier experiment that has the same question, and marks those trials as known.
func continueExperiment(question string, earlier []Chapter) *Experiment {
	e := &Experiment{Question: question}
	for _, c := range earlier {
		if known := c.Experiment; known != nil && known.Question == question {
			e.columns = slices.Clone(known.columns)
			e.rows = slices.Clone(known.rows)
			e.Trials = slices.Clone(known.Trials)
		}
	}
	for i := range e.Trials {
		e.Trials[i].IsKnown = true
		e.Trials[i].IsPoint = false
	}
	return e
}

// arrange keeps the columns that have something to try, and sets the labels.
func (e *Experiment) arrange() {
	for column := len(e.columns) - 1; column >= 0; column-- {
		if slices.ContainsFunc(e.Trials, func(t Trial) bool { return t.Column == column && !t.IsKnown }) {
			continue
		}
		e.columns = slices.Delete(e.columns, column, column+1)
		e.Trials = slices.DeleteFunc(e.Trials, func(t Trial) bool { return t.Column == column })
		for i := range e.Trials {
			if e.Trials[i].Column > column {
				e.Trials[i].Column--
			}
		}
	}
	for _, a := range e.columns {
		e.Columns = append(e.Columns, a.label)
	}
	for _, a := range e.rows {
		e.Rows = append(e.Rows, a.label)
	}
}

// addTrial plays the cell of a line from the state of start, and compares the line with the model.
func (e *Experiment) addTrial(fields []string, start NarratedState) error {
	place := strings.Fields(fields[0])
	hasUnknownOption := len(place) > 2 && strings.Join(place[2:], " ") != "point"
	if len(fields) != 6 || len(place) < 2 || hasUnknownOption {
		return errors.New("write {{try ROW COLUMN | STEP | ✕ result | CELL=VALUE | Headline | Explanation.}}")
	}
	t := Trial{Key: place[0] + place[1], Headline: fields[4], IsPoint: len(place) > 2}
	t.Row = slices.IndexFunc(e.rows, func(a axis) bool { return a.key == place[0] })
	t.Column = slices.IndexFunc(e.columns, func(a axis) bool { return a.key == place[1] })
	t.Mark, t.Result, _ = strings.Cut(fields[2], " ")
	rest, err := strconv.Atoi(fields[1])
	switch {
	case t.Row < 0 || t.Column < 0:
		return errors.New("write the key of a row and that of a column, both declared above")
	case e.Trial(t.Key) != nil || !IsTrialKey(t.Key):
		return fmt.Errorf("the key %s is too short, or taken: remove a cell, or rename its row", t.Key)
	case err != nil || !slices.Contains([]string{"✕", "✓", "○"}, t.Mark):
		return errors.New("write the number of the step at which the run rests, and begin the result with ✕, ✓ or ○")
	}
	if err := t.play(start, e.rows[t.Row], e.columns[t.Column], rest); err != nil {
		return err
	}
	t.Text = fields[5]
	if err := t.checkValues(fields[3]); err != nil {
		return err
	}
	e.Trials = append(e.Trials, t)
	return nil
}

// play sets the trial's run. The run has the events of start and then the column's events, up to step rest. Events
// that cannot happen with the row's versions are left out. It is an error if the trial is marked ✕ and the
// column's whole run does not fail, or the other way round.
func (t *Trial) play(start NarratedState, row, column axis, rest int) error {
	s := start.Address.Scenario
	prefix := start.Address.Schedule[:start.Address.Step]
	setup, err := s.Setup(start.Address.Setup.Label() + " " + row.set + " " + column.set)
	if err != nil {
		return err
	}
	unplayed, played, hasBoth := strings.Cut(column.events, " / ")
	if !hasBoth {
		played = unplayed
		unplayed = ""
	}
	first, unknown := s.Schedule(unplayed)
	second, alsoUnknown := s.Schedule(played)
	unknown = append(unknown, alsoUnknown...)
	if len(unknown) > 0 {
		return fmt.Errorf("%s has no event %s", s.ID, quote.Input(unknown[0]))
	}
	all := slices.Concat(prefix, first, second)
	from := len(prefix) + len(first)
	if rest <= from || rest > len(all) {
		return fmt.Errorf("the run can rest at the steps %d to %d, counted from the start of the whole run", from+1, len(all))
	}
	trace := engine.Replay(setup.Machine(), all)
	happened := func(last int) (events engine.Schedule) {
		for n := 1; n <= last; n++ {
			if trace.Steps[n].Happened() {
				events = append(events, all[n-1])
			}
		}
		return events
	}
	if _, end := playToEnd(setup, happened(len(all))); end.IsHarmless() == (t.Mark == "✕") {
		return fmt.Errorf("the cell has %s, but the model says: %s", t.Mark, end.Says)
	}
	t.NarratedState = NewPart(address.Of(s, setup, happened(rest)), "")
	t.From = len(happened(from))
	return nil
}

// checkValues returns an error unless the trial's state has the values in a list "KEY=VALUE, …", and can fill in
// each mark of the explanation.
func (t *Trial) checkValues(values string) error {
	for pair := range strings.SplitSeq(values, ", ") {
		key, want, _ := strings.Cut(pair, "=")
		cell, ok := t.Cell(key)
		if !ok {
			return t.unknownCellError(key)
		}
		if cell.Value != want {
			return fmt.Errorf("%s is %s there, and not %s", key, quote.Input(cell.Value), quote.Input(want))
		}
	}
	for _, mark := range Marks(t.Text) {
		if _, err := t.Fill(mark); err != nil {
			return fmt.Errorf("{{%s}} cannot be filled in: %w", mark, err)
		}
	}
	return nil
}
