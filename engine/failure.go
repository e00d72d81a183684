package engine

import (
	"fmt"
	"runtime/debug"
)

// Failure is a panic of a model's function, with the schedule that leads there. A machine panics
// with it, so the owner of the goroutine can report it in a sentence.
type Failure struct {
	Scenario string   // id; empty where it was not known
	What     string   // "the guard of a2", "the property agreement", "the view"; empty: something else failed
	Codes    []string // events that lead to the state
	Known    bool     // whether they are
	Number   int      // of the state, in the space of a search
	Cause    any      // what the function panicked with
	Stack    []byte
}

// Failed makes a failure of what recover gives; nil of nil.
func Failed(cause any) *Failure {
	if cause == nil {
		return nil
	}
	if f, ok := cause.(*Failure); ok {
		return f
	}
	return &Failure{Cause: cause, Stack: debug.Stack(), Number: -1}
}

// Contain makes a call and gives its panic as a failure; nil: there was none.
func Contain(call func()) (f *Failure) {
	defer func() { f = Failed(recover()) }()
	call()
	return nil
}

// In names the scenario, where that is not known yet.
func (f *Failure) In(scenario string) *Failure {
	if f.Scenario == "" {
		f.Scenario = scenario
	}
	return f
}

const failurePrefix = "this model failed: "

// Error is one sentence: "this model failed: hdds-17458, the effect of a2 behind
// the events a1.a1: index out of range".
func (f *Failure) Error() string {
	text := failurePrefix
	if f.Scenario != "" {
		text += f.Scenario + ", "
	}
	if f.What == "" {
		return text + fmt.Sprint(f.Cause)
	}
	return text + fmt.Sprintf("%s: %v", f.whatAndWhen(), f.Cause)
}

func (f *Failure) whatAndWhen() string {
	switch {
	case f.Known && len(f.Codes) == 0:
		return f.What + " at the start"
	case f.Known:
		return f.What + " after the events " + join(f.Codes)
	}
	return f.What
}

// join is a schedule as links have it; of a long one its end.
func join(codes []string) string {
	const most = 60
	text := ""
	if len(codes) > most {
		text = fmt.Sprintf("… (%d before) ", len(codes)-most)
		codes = codes[len(codes)-most:]
	}
	for i, c := range codes {
		if i > 0 {
			text += "."
		}
		text += c
	}
	return text
}

// Behind puts events in front of those that lead to the state: where a search
// began with the state that they lead to.
func (f *Failure) Behind(codes []string) *Failure {
	if f.Known {
		f.Codes = append(append([]string{}, codes...), f.Codes...)
	}
	return f
}

// about is deferred by what calls a function of a model: a panic goes on as a
// failure that says which function it was.
func about(what func() string) {
	cause := recover()
	if cause == nil {
		return
	}
	f := Failed(cause)
	if f.What == "" {
		f.What = what()
	}
	panic(f)
}

// behind is deferred by what asks a machine about a state: a failure goes on
// with the events that lead there.
func behind(codes func() []string) {
	cause := recover()
	if cause == nil {
		return
	}
	f := Failed(cause)
	if f.What != "" && !f.Known {
		f.Codes, f.Known = codes(), true
	}
	panic(f)
}

// guardOf, effectOf, wordsOf and propertyOf name functions of a model.
func (c *compiled[S]) guardOf(event int) string  { return "the guard of " + c.events[event].Code }
func (c *compiled[S]) effectOf(event int) string { return "the effect of " + c.events[event].Code }
func (c *compiled[S]) wordsOf(event int) string  { return "the words of " + c.events[event].Code }
func (c *compiled[S]) propertyOf(i int) string {
	return "the property " + c.model.Properties[i].Name
}
