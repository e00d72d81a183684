package export

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/export/runjson"
	"interleave/engine/traceinfo"
)

const itfDescription = "https://apalache-mc.org/docs/adr/015adr-trace.html"

// itfDocument is a trace in Apalache's Informal Trace Format (its ADR 15).
type itfDocument struct {
	Meta   map[string]any `json:"#meta"`
	Params []string       `json:"params"`
	Vars   []string       `json:"vars"`
	States []struct{}     `json:"states"` // empty: they are written one at a time
	Loop   *int           `json:"loop,omitempty"`
}

// newITFDocument returns a trace without states. Its #meta has the run's [Head], with a string for each value: the
// reader itf-rs refuses any other, apart from varTypes. A value that is no string is written as JSON inside one.
func (r *replayedRun) newITFDocument(vars []string, types map[string]string) itfDocument {
	meta := map[string]any{"format": "ITF", "format-description": itfDescription, "description": r.title()}
	var head map[string]json.RawMessage
	_ = json.Unmarshal([]byte(marshal(r.buildHead())), &head) // it is an object
	for key, value := range head {
		meta[key] = value
		if value[0] != '"' {
			meta[key] = string(value)
		}
	}
	if types != nil {
		meta["varTypes"] = types
	}
	return itfDocument{Meta: meta, Params: []string{}, Vars: vars, States: []struct{}{}}
}

// itfStateMeta is the #meta of a state. The first state has only an index.
type itfStateMeta struct {
	Label    string `json:"actionLabel,omitempty"`
	Event    string `json:"event,omitempty"`
	Happened string `json:"happened,omitempty"`
	Index    int    `json:"index"`
}

func (r *replayedRun) newITFStateMeta(step int) itfStateMeta {
	meta := itfStateMeta{Index: step}
	if step > 0 {
		meta.Event = r.Trace.Event(step).Code
		meta.Happened = strconv.FormatBool(r.Trace.Steps[step].Happened())
	}
	return meta
}

// writeITF writes a run in ITF. Each component of a model is a variable that maps the names of its cells to their
// values. The setup and the events are in #meta.
func writeITF(r *replayedRun) {
	if traceinfo.Of(r.at.Scenario).Variables != nil {
		writeOpenedFileITF(r)
		return
	}
	vars := []string{}
	types := map[string]string{}
	for n := range r.out.steps(0, r.Trace.Len()) {
		for _, panel := range r.Trace.View(n).Panels {
			if name := itfVariable(panel.Key); !slices.Contains(vars, name) {
				vars = append(vars, name)
				types[name] = "Str -> Str"
			}
		}
	}
	r.out.printJSON(r.newITFDocument(vars, types), longList{"states", 0, r.Trace.Len(), func(n int) string {
		pairs := map[string][][2]string{}
		for _, v := range r.Trace.View(n).Values() {
			component, cell, _ := strings.Cut(v.Key, "/")
			name := itfVariable(component)
			pairs[name] = append(pairs[name], [2]string{cell, v.Value})
		}
		state := map[string]any{"#meta": r.newITFStateMeta(n)}
		for _, name := range vars {
			state[name] = itfFunction{runjson.Some(pairs[name])}
		}
		return marshal(state)
	}})
}

func itfVariable(component string) string { return nonNameCharacters.ReplaceAllString(component, "_") }

// itfFunction is a TLA+ function from texts to texts, as ITF writes it.
type itfFunction struct {
	Pairs [][2]string `json:"#map"`
}
