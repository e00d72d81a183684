package walkthrough

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/claim"
	"interleave/engine/quote"
)

// A NarratedState is a state of the model with the narration that goes with it.
type NarratedState struct {
	Text    string          // Markdown with marks, an empty line between paragraphs
	Address address.Address // the state

	shownCells []string // cells that its commands show
	introduces []string // names of what the diagram shows from here on
	blank      []string // names of what a later part introduces
	omitted    []string // keys of places that are not drawn
	drawn      []string // if not empty, only these places are drawn; if it has keys of nodes, only those nodes
	outlined   []placeName
	trace      engine.Trace
	view       engine.View
}

func partFromScene(s *engine.Scenario, scene engine.StoryPosition) NarratedState {
	at := address.Of(s, scene.Setup, scene.Schedule)
	at.Preset = scene.Preset
	return NewPart(at.AtStep(scene.Step), "")
}

// NewPart returns a part with the state of an address and a text, for a walkthrough that has no
// file. cells has the keys of the cells that the diagram brings forward.
func NewPart(at address.Address, text string, cells ...string) NarratedState {
	return NarratedState{Text: text, shownCells: cells}.movedTo(at)
}

// movedTo returns the part with another state. It keeps its text, and draws the same places.
func (p NarratedState) movedTo(at address.Address) NarratedState {
	p.Address = at
	p.trace = engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step])
	p.view = p.trace.View(at.Step)
	return p
}

// Since returns the step from which changes are shown when the reader goes from other to p. If p continues the run
// of other, that is the step of other. If p is an earlier step of that run, it is the step of p, and back is true.
// If the runs or their setups differ, it is 0, and fresh is true.
func (p NarratedState) Since(other NarratedState) (step int, fresh, back bool) {
	mine := p.Address.Schedule[:p.Address.Step]
	its := other.Address.Schedule[:other.Address.Step]
	switch {
	case p.Address.Setup != other.Address.Setup:
		return 0, true, false
	case len(its) <= len(mine) && slices.Equal(its, mine[:len(its)]):
		return len(its), false, false
	case len(its) > len(mine) && slices.Equal(mine, its[:len(mine)]):
		return len(mine), false, true
	}
	return 0, true, false
}

// matchingCellKeys returns the keys of the cells that match any of the patterns, which are
// separated by spaces.
func (p NarratedState) matchingCellKeys(patterns string) []string {
	var keys []string
	for pattern := range strings.FieldsSeq(patterns) {
		for _, v := range p.view.Values() {
			if ok, err := path.Match(pattern, v.Key); err == nil && ok {
				keys = append(keys, v.Key)
			}
		}
	}
	return keys
}

// markPattern matches a placeholder in a narration, such as {{cell om2/answer/4}}.
var markPattern = regexp.MustCompile(`\{\{([^{}\n]*)\}\}`)

// Marks lists the marks of a narration without their braces.
func Marks(text string) []string {
	var all []string
	for _, m := range markPattern.FindAllStringSubmatch(text, -1) {
		all = append(all, m[1])
	}
	return all
}

// A Mark holds the text that replaces a placeholder of a narration, and what that text refers to.
type Mark struct {
	Text      string
	Cell      string      // key of the cell whose value it is; empty for another mark
	Component string      // key of the component that it names
	Claim     claim.Claim // that it names
	Place     string      // key of the place that it points at, in Component or else in all nodes
	Targets   string      // keys of the cells that it points at, with spaces between them
	// Run is the state that it links to, or nil.
	Run *address.Address
}

// Fill gives what stands in place of a mark, written without its braces.
//
//	om2               the component
//	cell KEY          the value of a cell
//	at TARGET: TEXT   the text, which points at a place or at cells
//	run CALLS: TEXT   the text, which links to the state after these commands
//	step, event       the number of the step that is shown, and its event in words
//	next CODE         an event in words, with the values of this state
//	verdict PROPERTY  its outcome; "reason PROPERTY" the clause that fails
//	blocked CODE      why an event cannot happen now
//	version om2       the title of the code that a component runs
//	claim ID          "claim 10"
//	figure ID TEXT    words of a claim, in which they stand: a figure that is the report's
//	issue             "HDDS-17458"
//	prose TEXT        the text itself, whose numbers are not about the diagram: "Kafka 0.10"
//
// The error says what the state does not have.
func (p NarratedState) Fill(mark string) (Mark, error) {
	name, arg, _ := strings.Cut(mark, " ")
	if fill, known := markFillers[name]; known {
		return fill(p, arg)
	}
	for _, c := range p.Address.Scenario.Components {
		if c.Key == mark {
			return Mark{Text: c.Title, Component: c.Key}, nil
		}
	}
	known := strings.Join(slices.Sorted(maps.Keys(markFillers)), ", ")
	return Mark{}, fmt.Errorf("there is no such mark: write the key of a component, or one of %s", known)
}

var markFillers = map[string]func(p NarratedState, arg string) (Mark, error){
	"cell": func(p NarratedState, key string) (Mark, error) {
		c, ok := p.view.Cell(key)
		if !ok {
			return Mark{}, p.unknownCellError(key)
		}
		return Mark{Text: c.DisplayText(), Cell: key}, nil
	},
	"at":   fillPointer,
	"run":  fillRunLink,
	"step": func(p NarratedState, _ string) (Mark, error) { return Mark{Text: fmt.Sprint(p.Address.Step)}, nil },
	"event": func(p NarratedState, _ string) (Mark, error) {
		if p.Address.Step == 0 {
			return Mark{}, fmt.Errorf("the start has no event")
		}
		return Mark{Text: p.trace.Words(p.Address.Step).Sentence}, nil
	},
	"next": func(p NarratedState, code string) (Mark, error) {
		n, ok := p.trace.Machine.Find(code)
		if !ok {
			return Mark{}, fmt.Errorf("there is no event %s", quote.Input(code))
		}
		return Mark{Text: p.trace.Machine.Words(p.trace.Steps[p.Address.Step].State, n).Sentence}, nil
	},
	"verdict": func(p NarratedState, name string) (Mark, error) {
		v, err := p.findVerdict(name)
		return Mark{Text: v.Result.Word()}, err
	},
	"reason": func(p NarratedState, name string) (Mark, error) {
		v, err := p.findVerdict(name)
		if err == nil && v.Reason == "" {
			err = fmt.Errorf("property %s has no reason: it %s", name, v.Result)
		}
		return Mark{Text: v.Reason}, err
	},
	"blocked": func(p NarratedState, code string) (Mark, error) {
		n, ok := p.trace.Machine.Find(code)
		if !ok {
			return Mark{}, fmt.Errorf("there is no event %s", quote.Input(code))
		}
		_, _, reason := p.trace.Machine.Step(p.trace.Steps[p.Address.Step].State, n)
		if reason == "" {
			return Mark{}, fmt.Errorf("event %s can happen", code)
		}
		return Mark{Text: reason}, nil
	},
	"version": func(p NarratedState, component string) (Mark, error) {
		for _, sw := range p.Address.Scenario.Switches {
			if sw.Component != component || !sw.Version {
				continue
			}
			i := slices.IndexFunc(sw.Choices, func(o engine.Option) bool { return p.Address.Setup.Is(sw.Key, o.Key) })
			return Mark{Text: sw.Choices[i].Title, Component: component}, nil
		}
		return Mark{}, fmt.Errorf("component %s has no version", quote.Input(component))
	},
	"claim": func(p NarratedState, id string) (Mark, error) {
		claim, ok := findClaim(p.Address.Scenario, id)
		if !ok {
			return Mark{}, fmt.Errorf("%s has no claim %s", p.Address.Scenario.ID, quote.Input(id))
		}
		_, number, _ := strings.Cut(id, "-")
		return Mark{Text: "claim " + number, Claim: claim}, nil
	},
	"figure": func(p NarratedState, arg string) (Mark, error) {
		id, figure, _ := strings.Cut(arg, " ")
		claim, ok := findClaim(p.Address.Scenario, id)
		if !ok || figure == "" || !strings.Contains(strings.Join(strings.Fields(claim.Text), " "), figure) {
			return Mark{}, fmt.Errorf("claim %s does not say %s", quote.Input(id), quote.Input(figure))
		}
		return Mark{Text: figure, Claim: claim}, nil
	},
	"issue": func(p NarratedState, _ string) (Mark, error) { return Mark{Text: p.Address.Scenario.Issue}, nil },
	"prose": func(_ NarratedState, text string) (Mark, error) { return Mark{Text: text}, nil },
}

// fillRunLink fills in the mark {{run COMMANDS: words}}.
func fillRunLink(p NarratedState, arg string) (Mark, error) {
	commands, words, _ := strings.Cut(arg, ": ")
	if words == "" {
		return Mark{}, errors.New("write commands, a colon, and the words: {{run preset patched at 12: with the patch}}")
	}
	scene, err := p.Address.Scenario.Look(commands)
	if err != nil {
		return Mark{}, err
	}
	at := partFromScene(p.Address.Scenario, scene).Address
	return Mark{Text: words, Run: &at}, nil
}

func (p NarratedState) findVerdict(name string) (engine.PropertyStatus, error) {
	for _, v := range p.trace.Steps[p.Address.Step].Properties {
		if v.Property == name {
			return v, nil
		}
	}
	return engine.PropertyStatus{}, fmt.Errorf("there is no property %s in this setup", quote.Input(name))
}

// unknownCellError returns the error for an unknown key, which suggests a similar one.
func (p NarratedState) unknownCellError(key string) error {
	var keys []string
	for _, v := range p.view.Values() {
		keys = append(keys, v.Key)
	}
	return fmt.Errorf("there is no cell %s%s", quote.Input(key), engine.Suggest(key, keys))
}

// Told returns the keys of the cells and of the components that the part mentions or shows.
func (p NarratedState) Told() (cells, components []string) {
	cells = slices.Clone(p.shownCells)
	for _, mark := range Marks(p.Text) {
		m, err := p.Fill(mark)
		if err != nil {
			continue // the lint reports a mark that cannot be filled in
		}
		if m.Cell != "" {
			cells = append(cells, m.Cell)
		}
		cells = append(cells, strings.Fields(m.Targets)...)
		if m.Component != "" {
			components = append(components, m.Component)
		}
	}
	return cells, components
}

// Cell finds a cell of the state by its key.
func (p NarratedState) Cell(key string) (engine.Cell, bool) { return p.view.Cell(key) }

// Trace returns the run up to the state.
func (p NarratedState) Trace() engine.Trace { return p.trace }

// Values lists the cells of the state.
func (p NarratedState) Values() []engine.Value { return p.view.Values() }
