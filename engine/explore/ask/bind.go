package ask

import (
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"

	"interleave/engine"
	"interleave/engine/quote"
)

// Bind finds the cells of a question in a view of the setup. The error is a *Fault. For an unknown
// name, it suggests similar names.
func Bind(q Question, v engine.View) (*Bound, error) {
	b := &Bound{}
	for _, c := range q {
		t, err := bindCondition(c, v)
		if err != nil {
			t = bindToAliases(c, v)
		}
		if t == nil {
			return nil, err
		}
		b.terms = append(b.terms, t)
		b.Question = append(b.Question, t.Condition)
		b.places = append(b.places, t.cells...)
	}
	return b, nil
}

// viewCell is a cell that a condition may be about.
type viewCell struct {
	engine.CellPlace
	row, kind  string
	tally      bool
	isRecorded bool // the cell comes from a file, so its row may span panels of different kinds
}

// bindCondition finds the cells that a condition is about, or returns a *Fault.
func bindCondition(c Condition, v engine.View) (*boundCondition, error) {
	c.Key = resolveTitle(c.Key, v)
	if alias, ok := findAlias(c.Key, v); ok && c.Is != Differs {
		c.Key = alias.Key
		return &boundCondition{Condition: c, cells: []engine.CellPlace{alias}}, nil
	}
	all := listViewCells(v)
	row := strings.TrimPrefix(c.Key, "*/")
	if i := slices.IndexFunc(all, func(f viewCell) bool { return f.Key == c.Key }); i >= 0 && c.Is == Differs {
		row = all[i].row // one cell stands for its row
	} else if i >= 0 {
		all = all[i : i+1]
		row = all[0].row
	}
	var keys []string
	t := &boundCondition{Condition: c}
	for _, f := range all {
		if f.row != row {
			continue
		}
		if len(keys) > 0 && !f.isRecorded && f.kind != panelKind(v, t.cells[0]) {
			continue // in a model, only panels of one kind are replicas of each other
		}
		if f.tally {
			return nil, newFault(nil, "%s is a counter. Counters are no part of a state, so no search can find one.", f.Key)
		}
		keys = append(keys, f.Key)
		t.cells = append(t.cells, f.CellPlace)
	}
	switch {
	case len(keys) == 0:
		return nil, newFault(similarNames(c.Key, cellKeys(all)), "This version has no value called %s.", quote.Input(c.Key))
	case c.Is == Differs && len(keys) == 1:
		return nil, newFault(nil, "Only %s has this value. A value differs when several replicas have it.", v.Panels[t.cells[0].Panel].Key)
	case c.Is == Differs:
		t.Key = row
	case len(keys) > 1:
		return nil, newFault(keys[:min(len(keys), maxSuggestions)], "Several replicas have %s. Name one of them.", quote.Input(c.Key))
	default:
		t.Key = keys[0]
	}
	return t, nil
}

// bindToAliases looks for a condition's cells in v.Aliases, which has the cells of processes that an
// earlier release guessed for a file. It returns nil if they are not there.
func bindToAliases(c Condition, v engine.View) *boundCondition {
	t, err := bindCondition(c, engine.View{Panels: v.Aliases})
	if err != nil {
		return nil
	}
	for i := range t.cells {
		t.cells[i].Panel += len(v.Panels)
	}
	return t
}

// findAlias returns the position of the whole variable in v.Aliases whose full key or row equals key.
func findAlias(key string, v engine.View) (engine.CellPlace, bool) {
	for _, f := range listViewCells(engine.View{Panels: v.Aliases}) {
		if f.kind == "shared" && (f.Key == key || f.row == key) {
			f.Panel += len(v.Panels)
			return f.CellPlace, true
		}
	}
	return engine.CellPlace{}, false
}

// resolveTitle replaces the title of a panel at the start of a key by the key of that panel.
func resolveTitle(key string, v engine.View) string {
	name, rest, ok := strings.Cut(key, "/")
	if !ok || slices.ContainsFunc(v.Panels, func(p engine.Panel) bool { return p.Key == name }) {
		return key
	}
	for _, p := range v.WithAliases().Panels {
		if strings.EqualFold(p.Title, name) {
			return p.Key + "/" + rest
		}
	}
	return key
}

func panelKind(v engine.View, p engine.CellPlace) string { return v.Panels[p.Panel].Kind }

func cellKeys(all []viewCell) []string {
	keys := make([]string, len(all))
	for i, f := range all {
		keys[i] = f.Key
	}
	return keys
}

// listViewCells lists the cells of a view with their positions.
func listViewCells(v engine.View) []viewCell {
	var all []viewCell
	for p := range v.Panels {
		panel := &v.Panels[p]
		for t := range panel.Tables {
			table := &panel.Tables[t]
			for n := range table.Cells {
				c := engine.Placed{Cell: &table.Cells[n], Panel: panel, Table: table}
				all = append(all, viewCell{engine.CellPlace{Panel: p, Table: t, Cell: n, Key: c.Full()}, c.Row(), panel.Kind, c.Tally, c.Data != nil})
			}
		}
	}
	return all
}

// maxSuggestions is the largest number of names that are suggested in place of a wrong one.
const maxSuggestions = 3

// similarNames returns the known names that a wrong one most resembles, the closest first.
func similarNames(wrong string, known []string) []string {
	wrong = strings.ToLower(wrong)
	far := func(name string) int {
		name = strings.ToLower(name)
		if len(wrong) > 2 && strings.Contains(name, wrong) {
			return 0
		}
		return levenshtein.ComputeDistance(wrong, name)
	}
	most := min(max(2, len(wrong)/3), len(wrong)/2) // stricter for a short name, which would resemble everything
	var all []string
	for _, name := range known {
		if far(name) <= most && !slices.Contains(all, name) {
			all = append(all, name)
		}
	}
	slices.SortStableFunc(all, func(a, b string) int { return far(a) - far(b) })
	return all[:min(len(all), maxSuggestions)]
}
