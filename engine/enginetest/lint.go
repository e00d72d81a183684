// Package enginetest checks scenarios in tests: the lint of a scenario's data,
// and its stories.
package enginetest

import (
	"cmp"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/claim"
	"interleave/engine/explore/checkplan"
	"interleave/engine/systems"
)

var (
	keyForm   = regexp.MustCompile(`^[a-z0-9-]+$`)
	notInKey  = regexp.MustCompile(`[^a-z0-9]+`)
	codeForm  = regexp.MustCompile(`^[a-z]{1,2}[0-9][a-z0-9]*(-[a-z0-9]+)*$`)
	eventForm = regexp.MustCompile(`^[a-z0-9-]+(:[a-z0-9-]+)+$`)
)

// Lint checks what every scenario must have:
//
//   - codes and keys that are unique and well formed;
//   - the same events in every setup;
//   - presets whose events all happen;
//   - states that consist of integers and booleans;
//   - views whose cells are unique, and the same in all panels of a kind;
//   - none of the faults that [ModelFaults] lists.
//
// It fails if the model depends on anything but its state, or names a property or a component that
// does not exist. What only a finished report needs is logged for a draft.
//
// It prints a warning for each of [engine.Scenario.Oversights], each action that no test tries, and each
// file that is not embedded.
func Lint(t *testing.T, s *engine.Scenario) {
	t.Helper()
	defer failTestOnModelPanic(t)
	requireReady(t, s)
	lintKeys(t, s)
	for _, u := range declaredSetups(s) {
		if fault := stateTypeFault(reflect.TypeOf(u.Machine().Start()), "state"); fault != "" {
			t.Fatalf("%s: %s", s.ID, fault)
		}
	}
	if f := findModelPanic(s); f != nil {
		panic(f)
	}
	for _, warning := range lintWarnings(os.DirFS("."), s) {
		fmt.Printf("warning: %s: %s\n", s.ID, warning) // go test hides the log of a test that passes
	}
	for _, fault := range unknownNameFaults(s) {
		t.Errorf("%s: %s", s.ID, fault)
	}
	reportUnfinished(t, s, s.DraftDefaults()...)
	reportUnfinished(t, s, slices.Concat(s.Warnings, s.StalePresets(), ModelFaults(s), eventKindFaults(s))...)
	reportUnfinished(t, s, standingFaults(s)...)
	reportUnfinished(t, s, checkplan.New(s).Mistakes...)
	m := s.Build(s.Default())
	lintEvents(t, s, m)
	lintFilterAndParameters(t, s)
	for _, fault := range EndingFaults(s, nil) {
		t.Errorf("%s: %s", s.ID, fault)
	}
	for _, n := range s.Setups {
		setup, err := s.Setup(n.Set)
		if err != nil {
			t.Errorf("setup %s: %v", n.Name, err)
			continue
		}
		if fault := eventListFault(m, s.Build(setup)); fault != "" {
			t.Errorf("setup %s: %s", n.Name, fault)
		}
		lintView(t, n.Name, s.Build(setup))
	}
	for _, p := range s.Presets {
		lintPreset(t, s, p)
	}
}

// reportUnfinished fails the test of a finished report with each fault. For a draft, it only logs them.
func reportUnfinished(t *testing.T, s *engine.Scenario, faults ...string) {
	t.Helper()
	for _, fault := range faults {
		if s.Draft {
			t.Log("to finish the draft: " + fault)
			continue
		}
		t.Errorf("%s: %s", s.ID, fault)
	}
}

// standingFaults checks that a report says how its impact is known, whether it is open, and at which
// commit somebody looked. Only issues of Ozone must have a standing.
func standingFaults(s *engine.Scenario) (faults []string) {
	if len(s.Claims) > 0 && len(s.Rests) == 0 {
		faults = append(faults, "no claim says how its impact is known: list those that do in Rests")
	}
	for _, number := range s.Rests {
		if !slices.ContainsFunc(s.Claims, func(c claim.Claim) bool { return strings.HasSuffix(c.ID, "-"+number) }) {
			faults = append(faults, fmt.Sprintf("its impact rests on claim %s, and there is none", number))
		}
	}
	if s.Standing == (engine.Standing{}) && !ozoneIssue.MatchString(s.Issue) {
		return faults // not an issue of Ozone, so the standing is optional
	}
	if !standingForm.MatchString(s.Standing.In("SYSTEM")) {
		const format = "%q does not say at which commit the report is open, or which one fixes it: give Standing a Commit of 8 hex digits and its Date"
		faults = append(faults, fmt.Sprintf(format, systems.Standing(s)))
	}
	if s.Standing.Release != "" && !s.Standing.Fixed {
		faults = append(faults, "it is open and yet in release "+s.Standing.Release)
	}
	return faults
}

var ozoneIssue = regexp.MustCompile(`^(HDDS|RATIS)-[0-9]+$`)

var standingForm = regexp.MustCompile(`^(open at|fixed by) SYSTEM [0-9a-f]{8} \(20\d\d-[01]\d-[0-3]\d\)(, in no release yet|, in release \S+|, before any release had the bug|, with a fix in pull request \S+)?$`)

func lintKeys(t *testing.T, s *engine.Scenario) {
	t.Helper()
	for _, fault := range malformedKeys(s) {
		t.Errorf("%s: %s", s.ID, fault)
	}
	for _, c := range s.Choosable() {
		for _, o := range c.Choices {
			if o.Title == "" {
				t.Errorf("%s: choice %s of %s has no title", s.ID, o.Key, c.Key)
			}
		}
	}
	const mostRows = 64 // of the patch matrix
	if len(s.Setups) > mostRows {
		t.Errorf("%s declares %d setups, at most %d", s.ID, len(s.Setups), mostRows)
	}
}

// malformedKeys returns one message for each key that cannot be part of a link. The message suggests a valid
// key.
func malformedKeys(s *engine.Scenario) []string {
	var faults []string
	check := func(what, key string) {
		better := strings.Trim(notInKey.ReplaceAllString(strings.ToLower(key), "-"), "-")
		fault := fmt.Sprintf("the %s %q is part of links, so it may have only a-z, 0-9 and hyphens: call it %q", what, key, cmp.Or(better, what))
		if !keyForm.MatchString(key) && !slices.Contains(faults, fault) {
			faults = append(faults, fault)
		}
	}
	for _, c := range s.Choosable() {
		check("switch", c.Key)
		for _, o := range c.Choices {
			check("choice", o.Key)
		}
	}
	for _, n := range s.Setups {
		check("setup", n.Name)
	}
	for _, p := range s.Presets {
		check("preset", p.Name)
	}
	return faults
}

// lintEvents checks that each event has a well-formed, unambiguous code and a complete label.
func lintEvents(t *testing.T, s *engine.Scenario, m engine.Machine) {
	t.Helper()
	letters := map[string]string{} // the letters of a code belong to one action
	for i, e := range m.Events() {
		if !codeForm.MatchString(e.Code) || !eventForm.MatchString(string(e.Event)) {
			t.Errorf("%s: event %q with code %q is not well formed", s.ID, e.Event, e.Code)
		}
		key := strings.TrimRight(e.Code[:strings.IndexAny(e.Code, "0123456789")], "-")
		if other, taken := letters[key]; taken && other != e.Action {
			t.Errorf("%s: actions %s and %s share the key %q", s.ID, other, e.Action, key)
		}
		letters[key] = e.Action
		for _, name := range []string{e.Code, string(e.Event)} {
			if n, ok := m.Find(name); !ok || n != i {
				t.Errorf("%s: %q is read as event %d, not %d", s.ID, name, n, i)
			}
		}
		if strings.Contains(e.Label, "{") {
			t.Errorf("%s: event %s has the label %q", s.ID, e.Event, e.Label)
		}
	}
}

// eventListFault says how the events of m differ from the events of standard, the default setup's machine. It
// returns "" if they are the same.
func eventListFault(standard, m engine.Machine) string {
	const remedy = ". A schedule must mean the same in every setup: declare all events in each, in the same order, and switch some off with Action.Absent"
	if len(standard.Events()) != len(m.Events()) {
		return fmt.Sprintf("it has %d events, and the default has %d", len(m.Events()), len(standard.Events())) + remedy
	}
	for i, e := range standard.Events() {
		if o := m.Events()[i]; o.Event != e.Event || o.Code != e.Code {
			return fmt.Sprintf("event %d is %s, and in the default it is %s", i, o.Event, e.Event) + remedy
		}
	}
	return ""
}

// stateTypeFault describes the first field of a state that is not an integer or a boolean, or
// returns "". Only such states can be compared by their memory and copied without sharing anything.
func stateTypeFault(state reflect.Type, path string) string {
	remedy := "use integers, booleans, and arrays and structs of them"
	switch k := state.Kind(); {
	case k >= reflect.Bool && k <= reflect.Uint64:
		return ""
	case k == reflect.Array:
		return stateTypeFault(state.Elem(), path+"[]")
	case k == reflect.Struct:
		for f := range state.Fields() {
			if fault := stateTypeFault(f.Type, path+"."+f.Name); fault != "" {
				return fault
			}
		}
		return ""
	case k == reflect.String:
		remedy = "keep an int8 with named constants, and give it words in the view"
	case k == reflect.Pointer:
		remedy = "keep the value itself, or its index"
	}
	return fmt.Sprintf("%s has the type %s: %s", path, state, remedy)
}

// lintView checks that cells have unique keys and one-line values, and that panels of one kind have
// the same cells.
func lintView(t *testing.T, setup string, m engine.Machine) {
	t.Helper()
	v := m.View(m.Start(), nil)
	seen := map[string]bool{}
	for _, c := range v.Values() {
		if seen[c.Key] || c.Value == "" || strings.ContainsAny(c.Value, "\n=") {
			t.Errorf("setup %s: cell %s = %q is not unique or not one line", setup, c.Key, c.Value)
		}
		seen[c.Key] = true
	}
	for _, kind := range v.Kinds() {
		panels, _ := v.Aligned(kind)
		for _, p := range panels[1:] {
			if joinCellKeys(p) != joinCellKeys(panels[0]) {
				t.Errorf("setup %s: panels %s and %s are of one kind and have different cells", setup, p.Key, panels[0].Key)
			}
		}
	}
}

func joinCellKeys(p engine.Panel) string {
	var b strings.Builder
	for _, t := range p.Tables {
		for _, c := range t.Cells {
			b.WriteString(t.Key + "/" + c.Key + "\n")
		}
	}
	return b.String()
}

// lintPreset checks that a preset's Headline is a property of its setup, and that each violation in its run
// names cells that exist.
func lintPreset(t *testing.T, s *engine.Scenario, p engine.Preset) {
	t.Helper()
	setup, schedule, err := s.Preset(p.Name)
	if err != nil {
		t.Error(err)
		return
	}
	m := s.Build(setup)
	trace := engine.Replay(m, schedule)
	if fault := headlineFault(p, trace.Steps[0].Properties); fault != "" {
		t.Error(fault)
	}
	lintViolationCells(t, p, trace)
	if got := s.Codes(schedule); got != p.Events {
		t.Errorf("preset %s prints as %s, not %s", p.Name, got, p.Events)
	}
}

// lintViolationCells checks that each violated property names cells that exist in that state.
func lintViolationCells(t *testing.T, p engine.Preset, trace engine.Trace) {
	t.Helper()
	for n := range trace.Steps {
		for _, v := range trace.Violations(n) {
			if len(v.Cells) == 0 {
				t.Errorf("preset %s, step %d: no cell shows that %s is violated: end its reason with \" @ \" and the key of a cell", p.Name, n, v.Property)
			}
			view := trace.View(n)
			for _, key := range v.Cells {
				if _, ok := view.Cell(key); !ok {
					t.Errorf("preset %s, step %d: %s is shown by %s, and there is no such cell", p.Name, n, v.Property, key)
				}
			}
		}
	}
}
