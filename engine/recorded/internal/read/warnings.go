package read

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/sentences"
)

// maxListed is how many lines, states or variables a warning names.
const maxListed = 5

// problemList counts lines or states that have the same fault, and remembers the first ones.
type problemList struct {
	count     int
	first     []string
	inRanges  int  // how many more than one the items of first stand for, such as "3 to 7"
	inEntries bool // it lists the entries of an array where a warning speaks of lines
}

var linesToEntries = strings.NewReplacer("Line %s", "Entry %s", "Lines %s", "Entries %s", "line %s", "entry %s", "lines %s", "entries %s",
	"line is left", "entry is left", "lines are left", "entries are left", "later lines", "later entries", "later line", "later entry")

func (f *problemList) addNumber(number int) { f.addName(strconv.Itoa(number)) }

func (f *problemList) addName(name string) {
	f.count++
	if f.count <= maxListed {
		f.first = append(f.first, name)
	}
}

// formatList returns "3", "3 and 7" or "1, 2, 3, 4, 5 and 20 more".
func (f *problemList) formatList() string {
	items := f.first
	if more := f.count - len(items) - f.inRanges; more > 0 {
		items = append(slices.Clip(items), sentences.Number(more)+" more")
	}
	if len(items) < 2 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:len(items)-1], ", ") + " and " + items[len(items)-1]
}

// formatWarning returns a warning that has the list in the singular or the plural format, or nil
// for an empty list.
func (f *problemList) formatWarning(singular, plural string) []string {
	if f.inEntries {
		singular = linesToEntries.Replace(singular)
		plural = linesToEntries.Replace(plural)
	}
	switch f.count {
	case 0:
		return nil
	case 1:
		return []string{fmt.Sprintf(singular, f.formatList())}
	}
	return []string{fmt.Sprintf(plural, f.formatList())}
}

// leftOutWarning returns the warning about lines that were skipped for a reason.
func (f *problemList) leftOutWarning(reason string) []string {
	reason = strings.ReplaceAll(reason, "%", "%%")
	singular := "1 line is left out (line %s): " + reason + "."
	plural := sentences.Number(f.count) + " lines are left out (lines %s): " + reason + "."
	return f.formatWarning(singular, plural)
}

// warn adds warnings that the trace does not have yet.
func (r *ParsedTrace) warn(warnings ...string) {
	for _, w := range warnings {
		if !slices.Contains(r.Warnings, w) {
			r.Warnings = append(r.Warnings, w)
		}
	}
}

// markCut records that states may follow the last one. evidence is a clause that says why.
func (r *ParsedTrace) markCut(evidence string) {
	if !r.IsCut {
		r.IsCut = true
		r.warn(fmt.Sprintf("The file seems to be cut: %s. States after state %d may be missing.", evidence, r.States[len(r.States)-1].Number))
	}
}

// warnOfMissingStates warns of missing states. first is the number that the tool gives an initial
// state.
func (r *ParsedTrace) warnOfMissingStates(first int) {
	if n := r.States[0].Number; n > first {
		r.LacksBeginning = true
		r.warn(fmt.Sprintf("The trace begins with state %d. The states before it are missing, and steps are counted from there.", n))
	}
	var gaps problemList
	for i, s := range r.States[1:] {
		switch from := r.States[i].Number + 1; {
		case s.Number == from+1:
			gaps.addNumber(from)
		case s.Number > from:
			gaps.addName(fmt.Sprintf("%d to %d", from, s.Number-1))
		}
	}
	singular := "State %s is missing."
	plural := "States %s are missing."
	if gaps.count == 1 && strings.Contains(gaps.first[0], " ") {
		singular = plural
	}
	const effect = " The step across a gap shows the changes of several actions."
	r.warn(gaps.formatWarning(singular+effect, plural+effect)...)
}

// warnOfMissingVariables warns of states that lack a variable which another state has.
func (r *ParsedTrace) warnOfMissingVariables() {
	known := map[string]bool{}
	var names []string
	for _, s := range r.States {
		for _, v := range s.Vars {
			if !known[v.Name] {
				known[v.Name] = true
				names = append(names, v.Name)
			}
		}
	}
	var states, missing problemList
	for _, s := range r.States {
		if len(s.Vars) >= len(names) {
			continue
		}
		states.addNumber(s.Number)
		if states.count > 1 {
			continue
		}
		for _, v := range s.Vars {
			known[v.Name] = false
		}
		for _, name := range names {
			if known[name] {
				missing.addName(name)
			}
		}
	}
	list := strings.ReplaceAll(missing.formatList(), "%", "%%")
	r.warn(states.formatWarning("State %s has no value for "+list+".", "States %s lack variables, such as "+list+".")...)
}
