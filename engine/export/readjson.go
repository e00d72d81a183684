package export

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/quote"
)

// savedJSON has the fields of every kind of JSON that is read: a [Document], the output of viz
// step, and an ITF trace, whose head is in #meta.
type savedJSON struct {
	savedHead
	Steps []struct {
		Code     string
		Happened *bool
	}
	Meta   *savedMeta                   `json:"#meta"`
	Vars   []string                     // of an ITF trace
	States []map[string]json.RawMessage // and its states
}

type savedHead struct {
	Scenario, Digest  string
	Revision          int
	Setup, Beside     map[string]string
	Schedule          []string
	OriginalVariables bool // the states of the ITF trace are those of an opened file, and not cells
}

// savedMeta is the head of an ITF trace. Up to release 0.21 it was a [savedHead], and now each value is a string.
type savedMeta struct {
	Scenario, Digest  string
	Revision          quotedJSON[int]
	Setup, Beside     quotedJSON[map[string]string]
	Schedule          quotedJSON[[]string]
	OriginalVariables quotedJSON[bool]
}

func (m savedMeta) head() savedHead {
	return savedHead{
		Scenario:          m.Scenario,
		Digest:            m.Digest,
		Revision:          m.Revision.value,
		Setup:             m.Setup.value,
		Beside:            m.Beside.value,
		Schedule:          m.Schedule.value,
		OriginalVariables: m.OriginalVariables.value,
	}
}

// quotedJSON is a value that may be written inside a string.
type quotedJSON[T any] struct{ value T }

func (q *quotedJSON[T]) UnmarshalJSON(data []byte) error {
	var quoted string
	if json.Unmarshal(data, &quoted) == nil && quoted != "" {
		data = []byte(quoted)
	}
	if json.Unmarshal(data, &q.value) != nil {
		return fmt.Errorf("#meta has the value %s, which no export has", quote.Input(string(data)))
	}
	return nil
}

// readJSON reads a document or an ITF trace.
func readJSON(text string) (importedRun, error) {
	var w savedJSON
	if err := json.Unmarshal([]byte(text), &w); err != nil {
		return importedRun{}, explainJSONError(text, err)
	}
	head := w.savedHead
	if w.Meta != nil {
		head = w.Meta.head()
	}
	place := func(name string) string {
		before, _, there := strings.Cut(text, `"`+name+`"`)
		if !there {
			return name
		}
		return fmt.Sprintf("line %d, %s", strings.Count(before, "\n")+1, name)
	}
	if head.Scenario == "" {
		return importedRun{}, errors.New("the field scenario is missing: give a run that Interleave has saved")
	}
	c := importedRun{
		scenario: locatedValue{head.Scenario, place(keyScenario)},
		setup:    locatedValue{formatChoices(head.Setup), place(keySetup)},
		second:   locatedValue{formatChoices(head.Beside), place(keySecond)},
		digests:  map[int]string{},
	}
	if head.Revision != 0 {
		c.revision = locatedValue{fmt.Sprint(head.Revision), place(keyRevision)}
	}
	if head.Schedule == nil {
		for _, s := range w.Steps {
			head.Schedule = append(head.Schedule, s.Code)
		}
	}
	list := place("schedule")
	for i, code := range head.Schedule {
		told := i < len(w.Steps) && w.Steps[i].Happened != nil
		c.addEvent(code, told, told && !*w.Steps[i].Happened, "%s, event %d", list, i+1)
	}
	c.digests[c.eventCount] = head.Digest
	if w.Meta != nil && !head.OriginalVariables {
		return c, w.addStateDigests(&c)
	}
	return c, nil
}

// addStateDigests adds the digest of each state of an ITF trace to c.
func (s savedJSON) addStateDigests(c *importedRun) error {
	if len(s.States) != c.eventCount+1 {
		return fmt.Errorf("the trace has %d states, but its %d events need %d", len(s.States), c.eventCount, c.eventCount+1)
	}
	for n, state := range s.States {
		var v engine.View
		for _, name := range s.Vars {
			var f itfFunction
			if err := json.Unmarshal(state[name], &f); err != nil || f.Pairs == nil {
				return fmt.Errorf(`state %d, %s: it must be a function from cells to values, as in {"#map": [["applied", "3"]]}`, n, quote.Input(name))
			}
			t := engine.Table{}
			for _, p := range f.Pairs {
				t.Cells = append(t.Cells, engine.Cell{Key: p[0], Value: p[1]})
			}
			v.Panels = append(v.Panels, engine.Panel{Key: name, Tables: []engine.Table{t}})
		}
		c.digests[n] = v.Digest()
	}
	return nil
}

// explainJSONError rewords an error of the JSON decoder so that it names the line and the field.
func explainJSONError(text string, err error) error {
	line := func(offset int64) int { return strings.Count(text[:min(int(offset), len(text))], "\n") + 1 }
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("line %d: this is no JSON: %v", line(syntax.Offset), syntax)
	}
	if kind, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		kindNames := map[reflect.Kind]string{
			reflect.Map:    "an object",
			reflect.Struct: "an object",
			reflect.Slice:  "a list",
			reflect.Int:    "a whole number",
			reflect.Bool:   "true or false",
		}
		want := cmp.Or(kindNames[kind.Type.Kind()], "a text")
		field := strings.ToLower(kind.Field[strings.LastIndexByte(kind.Field, '.')+1:])
		return fmt.Errorf("line %d, %s: it must be %s, not %s", line(kind.Offset), cmp.Or(field, "the whole"), want, kind.Value)
	}
	return err
}

// formatChoices returns a setup as the sorted key=choice pairs that a scenario parses.
func formatChoices(all map[string]string) string {
	var pairs []string
	for key, choice := range all {
		pairs = append(pairs, key+"="+choice)
	}
	slices.Sort(pairs)
	return strings.Join(pairs, " ")
}
