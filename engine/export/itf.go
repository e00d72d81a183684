package export

import (
	"strings"
)

const itfDescription = "https://apalache-mc.org/docs/adr/015adr-trace.html"

// formatITF writes a run in Apalache's Informal Trace Format (its ADR 15). Each component is a
// variable that maps the names of its cells to their values. The setup and the events are in #meta.
func formatITF(r *replayedRun) string {
	if r.at.Scenario.Variables != nil {
		return formatOpenedFileITF(r)
	}
	vars := []string{}
	types := map[string]string{}
	states := make([]map[string]any, r.Trace.Len()+1)
	for n := range states {
		meta := map[string]any{"index": n}
		if n > 0 {
			meta["event"] = r.Trace.Event(n).Code
			meta["happened"] = r.Trace.Steps[n].Happened()
		}
		states[n] = map[string]any{"#meta": meta}
		for _, v := range r.Trace.View(n).Values() {
			component, cell, _ := strings.Cut(v.Key, "/")
			name := nonNameCharacters.ReplaceAllString(component, "_")
			if types[name] == "" {
				vars = append(vars, name)
				types[name] = "Str -> Str"
			}
			f, _ := states[n][name].(itfFunction)
			states[n][name] = itfFunction{append(f.Pairs, [2]string{cell, v.Value})}
		}
	}
	for _, s := range states {
		for _, v := range vars { // a state has each variable
			if s[v] == nil {
				s[v] = itfFunction{[][2]string{}}
			}
		}
	}
	meta := struct {
		Format      string            `json:"format"`
		Described   string            `json:"format-description"`
		Description string            `json:"description"`
		Types       map[string]string `json:"varTypes"`
		Head
	}{"ITF", itfDescription, r.title(), types, r.buildHead()}
	return marshalByLines(struct {
		Meta   any              `json:"#meta"`
		Params []string         `json:"params"`
		Vars   []string         `json:"vars"`
		States []map[string]any `json:"states"`
	}{meta, []string{}, vars, states})
}

// itfFunction is a TLA+ function from texts to texts, as ITF writes it.
type itfFunction struct {
	Pairs [][2]string `json:"#map"`
}
