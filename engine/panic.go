package engine

import (
	"fmt"
	"path"
	"runtime/debug"
	"slices"
	"strings"
)

// Panic is a panic of a model's function, with the schedule that leads there. A machine panics
// with it, so the owner of the goroutine can report it in a sentence.
type Panic struct {
	Scenario string   // its ID; empty if unknown
	What     string   // "the guard of a2", "the property agreement", "the view"; empty if unknown
	Codes    []string // events that lead to the state
	Known    bool     // whether Codes is valid
	Number   int      // the state's number in a search, or -1
	Cause    any      // what the function panicked with
	Stack    []byte
}

// PanicFrom converts the result of recover to a Failure. It returns nil for nil.
func PanicFrom(cause any) *Panic {
	if cause == nil {
		return nil
	}
	if f, ok := cause.(*Panic); ok {
		return f
	}
	return &Panic{Cause: cause, Stack: debug.Stack(), Number: -1}
}

// CatchPanic calls a function and returns its panic as a Failure, or nil if it does not panic.
func CatchPanic(call func()) (f *Panic) {
	defer func() { f = PanicFrom(recover()) }()
	call()
	return nil
}

// In sets the scenario's ID unless it is set already, and returns p.
func (p *Panic) In(scenario string) *Panic {
	if p.Scenario == "" {
		p.Scenario = scenario
	}
	return p
}

const failurePrefix = "this model failed: "

// Error returns one sentence, such as "this model failed: hdds-17458, the effect of a2 after the
// events a1.a1: index out of range".
func (p *Panic) Error() string {
	text := failurePrefix
	if p.Scenario != "" {
		text += p.Scenario + ", "
	}
	if p.What == "" {
		return text + fmt.Sprint(p.Cause)
	}
	return text + fmt.Sprintf("%s: %v", p.describeFunctionAndEvents(), p.Cause)
}

// describeFunctionAndEvents names the function of the model that has failed and, if they are known,
// the events that lead there.
func (p *Panic) describeFunctionAndEvents() string {
	switch {
	case p.Known && len(p.Codes) == 0:
		return p.What + " at the start"
	case p.Known:
		return p.What + " after the events " + joinCodes(p.Codes)
	}
	return p.What
}

// joinCodes joins event codes with dots, as in links. It keeps only the last 60 codes.
func joinCodes(codes []string) string {
	const maxCodes = 60
	text := ""
	if len(codes) > maxCodes {
		text = fmt.Sprintf("… (%d before) ", len(codes)-maxCodes)
		codes = codes[len(codes)-maxCodes:]
	}
	for i, c := range codes {
		if i > 0 {
			text += "."
		}
		text += c
	}
	return text
}

// Behind prepends codes to the events that lead to the failure, if those are known, and returns p.
// Use it after a search from a later state than the initial one: codes are the events that lead
// there.
func (p *Panic) Behind(codes []string) *Panic {
	if p.Known {
		p.Codes = append(append([]string{}, codes...), p.Codes...)
	}
	return p
}

// repanicWithName must be deferred around a call of a model's function. It turns a panic into a
// [Panic] with the name that the given function returns.
func repanicWithName(what func() string) {
	cause := recover()
	if cause == nil {
		return
	}
	f := PanicFrom(cause)
	if f.What == "" {
		f.What = what()
	}
	panic(f)
}

// repanicWithEvents must be deferred around a call of a machine. If a function of the model panics,
// it panics again with a [Panic] whose Codes, the events that lead there, come from calling codes.
func repanicWithEvents(codes func() []string) {
	cause := recover()
	if cause == nil {
		return
	}
	f := PanicFrom(cause)
	if f.What != "" && !f.Known {
		f.Codes = codes()
		f.Known = true
	}
	panic(f)
}

// guardName returns a phrase such as "the guard of a2", for the field What of a [Panic].
func (c *compiled[S]) guardName(event int) string  { return "the guard of " + c.events[event].Code }
func (c *compiled[S]) effectName(event int) string { return "the effect of " + c.events[event].Code }

// wordsFuncName returns a phrase such as "the words of a2", which names the function that describes
// an event.
func (c *compiled[S]) wordsFuncName(event int) string { return "the words of " + c.events[event].Code }
func (c *compiled[S]) propertyName(i int) string {
	return "the property " + c.model.Properties[i].Name
}

// libraryPrefixes match the stack frames that [Panic.Where] skips. A model's mistake can cause a
// panic there, but the mistake itself is further up the stack.
var libraryPrefixes = []string{
	"panic(",
	"runtime.",
	"runtime/",
	"internal/",
	"fmt.",
	"reflect.",
	"slices.",
	"strconv.",
	"strings.",
	"interleave/engine.",
	"interleave/scenarios/kit",
}

// callerPrefixes match the packages that call a model. If [Panic.Where] reaches one of them
// first, the stack has no frame of the model.
var callerPrefixes = []string{"interleave/cmd/", "interleave/engine/analysis.", "interleave/engine/explore.", "interleave/web", "testing."}

// Where returns the file and line of the model at which it failed, such as "model.go:276". It
// returns "" if no function of the model was running.
func (p *Panic) Where() string {
	stack := string(p.Stack)
	first := strings.LastIndex(stack, "\npanic(") // deferred functions may have panicked again
	if first < 0 {
		return ""
	}
	lines := strings.Split(stack[first+1:], "\n")
	for ; len(lines) >= 2; lines = lines[2:] { // a frame is a function and its position
		isIn := func(prefix string) bool { return strings.HasPrefix(lines[0], prefix) }
		position, _, _ := strings.Cut(strings.TrimSpace(lines[1]), " +0x")
		switch {
		case slices.ContainsFunc(callerPrefixes, isIn):
			return ""
		case !slices.ContainsFunc(libraryPrefixes, isIn) && !strings.Contains(position, "scenarios/kit/"):
			return path.Base(position)
		}
	}
	return ""
}
