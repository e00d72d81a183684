package recorded

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/recorded/internal/draw"
	"interleave/engine/recorded/internal/infer"
	"interleave/engine/recorded/internal/read"
	"interleave/engine/recorded/internal/trace"
	"interleave/engine/traceinfo"
	"interleave/engine/value"
)

// newTraceScenario returns a scenario whose run is the trace.
func newTraceScenario(t *read.ParsedTrace, hash, file string, texts read.Specs) (*engine.Scenario, error) {
	last := t.States[len(t.States)-1]
	events := newTraceEvents(t, texts)
	guess := infer.Guess(&t.Trace)
	guessDrawer := draw.New(guess)
	definition := texts.DefinitionOfProperty(t)
	property := cmp.Or(definition, t.WholeFormula())
	sources := guess.FindNameSources()
	namingField := guess.FindNamingField()
	wholeStates := sync.OnceValues(func() (*read.ParsedTrace, *draw.Drawer) {
		whole := t.WithWholeStates()
		return whole, draw.New(infer.Guess(&whole.Trace))
	})
	reading := func(u engine.Setup) (*read.ParsedTrace, *draw.Drawer) {
		if t.NamesProcesses() && u.Is(ProcessSetting, "none") {
			return wholeStates()
		}
		return t, guessDrawer
	}
	newMachine := func(u engine.Setup) *traceMachine {
		run, drawer := reading(u)
		r := &traceMachine{
			traceEvents:       events,
			trace:             run,
			hidden:            hiddenVariables(t, u),
			propertyVariables: property.Variables,
			topology:          drawer.Corrected(u),
			source:            sources.Chosen(u),
		}
		r.drawer = drawer.ForSetup(r.topology, r.hidden, property).ForTrace()
		if hasDeclined := len(sources) > 0 && u.Is(infer.NamesSetting, "none"); r.source == nil && !hasDeclined {
			r.namingField = namingField
		}
		return r
	}
	build := cacheMachines(func(u engine.Setup) engine.Machine { return newMachine(u).compile() })
	title := cmp.Or(t.Module, strings.TrimSuffix(file, ".out"), "A recorded run")
	opened := &traceinfo.Recording{
		Origin:     traceinfo.OriginTrace,
		Recorded:   t.Tool,
		Definition: cmp.Or(definition, t.FormulaAsDefinition()),
	}
	s := engine.Scenario{
		ID:        Prefix + hash,
		Issue:     title,
		Revision:  guess.CellRevision(),
		Title:     t.Sentence(),
		Area:      t.Tool,
		Impact:    fmt.Sprintf("%s has recorded this run. Other orders of events are not in the file.", t.Tool),
		Mechanic:  strings.TrimSpace(t.Note + " " + sources.DescribeGuess()),
		Settings:  slices.Concat(displaySettings(t, guess), sources.Settings(), guess.MessageSettings()),
		Build:     build,
		Recording: opened,
		Bounds:    func(engine.Setup) string { return fmt.Sprintf("state %d of %s", last.Number, cmp.Or(file, "the file")) },
	}
	opened.ViolatesAction = t.ViolatesAction()
	opened.TabName = t.PropertyName()
	if opened.TabName == "" && t.Module != "" { // without a module, the title already is the file's name
		opened.TabName = file
	}
	if t.Log {
		opened.Origin = traceinfo.OriginLog
	}
	opened.Variables = func(u engine.Setup, state engine.State) value.Value {
		run, _ := reading(u)
		return trace.RecordFromVars(run.OriginalVars(int(state.(position).At)))
	}
	opened.Causes = t.CauseFinder()
	if draw.NeedsExcerpts(&t.Trace) {
		opened.Excerpts = func(u engine.Setup) engine.Machine {
			r := newMachine(u)
			r.drawsExcerpts = true
			return r.compile()
		}
	}
	for i := range t.StepCount() + 1 {
		if i == len(t.States) { // back in the state that repeats
			i = t.Loop
		}
		opened.Numbers = append(opened.Numbers, t.NumberOnPages(i))
	}
	if t.LacksBeginning {
		opened.StartName = fmt.Sprintf("state %d", t.NumberOnPages(0))
	}
	s.Components = guess.Components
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

// Actor returns the process that takes step n of an opened file, or "" if the step belongs to none.
func Actor(t engine.Trace, n int) string {
	if actor := t.Event(n).Component; actor != trace.SharedKey {
		return actor
	}
	return ""
}
