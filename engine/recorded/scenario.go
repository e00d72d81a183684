package recorded

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"interleave/engine"
)

// buildScenario returns a scenario whose run is the trace.
func (t *Trace) buildScenario(hash, file string, texts specSources) (*engine.Scenario, error) {
	last := t.States[len(t.States)-1]
	events := newTraceEvents(t, texts)
	guess := guessLayout(&t.stateTrace)
	guessDrawer := newDrawer(guess)
	definition := texts.definitionOfProperty(t)
	property := cmp.Or(definition, t.wholeFormula())
	sources := guess.findNameSources()
	namingField := guess.findNamingField()
	newMachine := func(u engine.Setup) *traceMachine {
		r := &traceMachine{
			traceEvents:       events,
			trace:             t,
			hidden:            t.hiddenVariables(u),
			propertyVariables: property.Variables,
			layout:            guess.corrected(u),
			source:            sources.chosenSource(u),
		}
		r.drawer = guessDrawer.forSetup(r.layout, r.hidden, property).forTrace()
		if hasDeclined := len(sources) > 0 && u.Is(NamesSetting, "none"); r.source == nil && !hasDeclined {
			r.namingField = namingField
		}
		return r
	}
	build := cacheMachines(func(u engine.Setup) engine.Machine { return newMachine(u).compile() })
	title := cmp.Or(t.Module, strings.TrimSuffix(file, ".out"), "A recorded run")
	s := engine.Scenario{
		ID:         Prefix + hash,
		Issue:      title,
		Revision:   guess.cellRevision(),
		Title:      t.Sentence(),
		Area:       t.Tool,
		Recorded:   t.Tool,
		Ends:       t.Ends == Deadlocked,
		Impact:     fmt.Sprintf("%s has recorded this run. Other orders of events are not in the file.", t.Tool),
		Origin:     engine.OriginTrace,
		Mechanic:   strings.TrimSpace(t.Note + " " + sources.describeGuess()),
		Settings:   slices.Concat(t.displaySettings(guess), sources.settings(), guess.messageSettings()),
		Definition: cmp.Or(definition, t.formulaAsDefinition()),
		Build:      build,
		Bounds:     func(engine.Setup) string { return fmt.Sprintf("state %d of %s", last.Number, cmp.Or(file, "the file")) },
	}
	s.ViolatesAction = t.violatesAction()
	s.TabName = t.propertyName()
	if s.TabName == "" && t.Module != "" { // without a module, the title already is the file's name
		s.TabName = file
	}
	if t.Log {
		s.Origin = engine.OriginLog
	}
	s.Causes = t.newCauseFinder()
	if needsExcerpts(&t.stateTrace) {
		s.Excerpts = func(u engine.Setup) engine.Machine {
			r := newMachine(u)
			r.drawsExcerpts = true
			return r.compile()
		}
	}
	for i := range t.stepCount() + 1 {
		if i == len(t.States) { // back in the state that repeats
			i = t.Loop
		}
		s.Numbers = append(s.Numbers, t.numberOnPages(i))
	}
	if t.lacksBeginning {
		s.StartName = fmt.Sprintf("state %d", t.numberOnPages(0))
	}
	s.Components = guess.components
	ready, err := s.Ready()
	if err != nil {
		return nil, err
	}
	ready.Run = events.schedule(ready.Default().Machine())
	return ready, nil
}

// maxCachedMachines is the number of machines that one file keeps.
const maxCachedMachines = 8

// cacheMachines remembers the machines of the setups that were used last. A file has a setup for
// every set of hidden variables, so it cannot keep them all.
func cacheMachines(build func(engine.Setup) engine.Machine) func(engine.Setup) engine.Machine {
	type entry struct {
		setup   engine.Setup
		machine engine.Machine
	}
	var lock sync.Mutex
	var recent []entry // the newest last
	return func(u engine.Setup) engine.Machine {
		lock.Lock()
		defer lock.Unlock()
		found := entry{setup: u}
		if i := slices.IndexFunc(recent, func(e entry) bool { return e.setup == u }); i >= 0 {
			found = recent[i]
			recent = slices.Delete(recent, i, i+1)
		} else {
			found.machine = build(u)
		}
		recent = append(recent, found)
		if len(recent) > maxCachedMachines {
			recent = slices.Delete(recent, 0, 1)
		}
		return found.machine
	}
}

// hiddenVariables returns the variables that a setup hides.
func (t *Trace) hiddenVariables(u engine.Setup) map[string]bool {
	hidden := map[string]bool{}
	choices := map[string]string{}
	for _, a := range u.All() {
		choices[a.Key] = a.Choice
	}
	for i, v := range t.States[0].Vars {
		if choices[hideSettingKey(i, v.Name)] == "on" {
			hidden[v.Name] = true
		}
	}
	return hidden
}

// displaySettings returns the settings with which a reader chooses the processes and hides variables.
func (t *Trace) displaySettings(guess *processLayout) []engine.Switch {
	all := []engine.Switch{guess.processSetting()}
	for i, v := range t.States[0].Vars {
		choices := []engine.Option{{Key: "off", Title: "off"}, {Key: "on", Title: "on"}}
		if t.helpers[v.Name] {
			slices.Reverse(choices) // the first choice is the default
		}
		all = append(all, engine.Switch{Key: hideSettingKey(i, v.Name), Title: "hide " + v.Name, Hides: v.Name, Choices: choices})
	}
	return all
}

// Variable is a variable of an opened file.
type Variable struct {
	Name    string
	HideKey string // the setting that hides it when it is "on"
}

// Variables lists the variables of a scenario that was opened from a file, in the order of the file.
func Variables(s *engine.Scenario) []Variable {
	var all []Variable
	for _, setting := range s.Settings {
		if setting.Hides != "" {
			all = append(all, Variable{setting.Hides, setting.Key})
		}
	}
	return all
}

func hideSettingKey(i int, name string) string {
	return fmt.Sprintf("hide%d%s", i+1, keySuffixFromName(name))
}

// keySuffixFromName returns a hyphen and the first 20 ASCII letters and digits of a name in lower
// case, or "" if it has none.
func keySuffixFromName(name string) string {
	var b strings.Builder
	for _, r := range name {
		isAlphanumeric := unicode.IsLetter(r) || unicode.IsDigit(r)
		if r < unicode.MaxASCII && isAlphanumeric && b.Len() < 20 {
			b.WriteRune(unicode.ToLower(r))
		}
	}
	if b.Len() == 0 {
		return ""
	}
	return "-" + b.String()
}

// Actor returns the process that takes step n of an opened file, or "" if the step belongs to none.
func Actor(t engine.Trace, n int) string {
	if actor := t.Event(n).Component; actor != shared {
		return actor
	}
	return ""
}
