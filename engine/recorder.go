package engine

import "fmt"

// Level is the severity of a log line.
type Level string

// The levels that the modelled lines have in the real system.
const (
	Debug Level = "DEBUG"
	Info  Level = "INFO"
	Warn  Level = "WARN"
	Error Level = "ERROR"
	Fatal Level = "FATAL"

	// Note marks a line that the model adds where the real system logs nothing.
	Note Level = "NOTE"
)

// LogLine is a line that a component would write to its log in this step.
type LogLine struct {
	Component string `json:"component" says:"that logs it"`
	Level     Level  `json:"level" says:"DEBUG, INFO, WARN, ERROR or FATAL; NOTE: the model says it, and the system logs nothing there"`
	Class     string `json:"class" says:"that the logger is named for, without its package; empty for a note"`
	Text      string `json:"text" says:"of the line"`
}

// String returns text such as "om2 ERROR OMBucketDeleteRequest: Delete bucket failed …", or "om2, a
// note of the model: …".
func (l LogLine) String() string {
	if l.Level == Note {
		return l.Component + ", a note of the model: " + l.Text
	}
	return fmt.Sprintf("%s %s %s: %s", l.Component, l.Level, l.Class, l.Text)
}

// Message is something that goes from one component to another in this step.
type Message struct {
	From string `json:"from" says:"the component that sends it"`
	To   string `json:"to" says:"the one that gets it"`
	Text string `json:"text" says:"what it is"`
}

// Tallies holds the tallies of a run. A tally is a counter that is shown but is not part of the state, so no guard
// or property can read it. Its key is the key of the cell that shows it.
type Tallies map[string]int

// Effects holds what a step does besides changing the state.
type Effects struct {
	Log      []LogLine
	Messages []Message
	Counted  Tallies // what this step adds to the tallies

	// Actor is the component that took the step, if the event alone does not tell.
	Actor string
	// Transits are the messages that enter or leave a network in this step. A model whose messages
	// arrive in the step that sends them has none. [Trace.MessageEvents] lists both kinds.
	Transits []Transit
	// Calls are the executions of the functions in [Scenario.Diffs].
	Calls []*Call
}

// Recorder collects the effects of a step. All methods of a nil Recorder do nothing: a search
// passes nil.
type Recorder struct{ effects Effects }

// Log records a line that component logs in this step, worded as in the real system. class names the
// logger, without its package. For a report of Ozone, a lint checks the class, the level and the
// text against the anchors. A nil Recorder does nothing.
func (r *Recorder) Log(component string, level Level, class, format string, args ...any) {
	if r == nil {
		return
	}
	r.effects.Log = append(r.effects.Log, LogLine{component, level, class, fmt.Sprintf(format, args...)})
}

// Note records the model's own remark on what a component does, where the real system logs nothing.
func (r *Recorder) Note(component, format string, args ...any) {
	if r == nil {
		return
	}
	r.effects.Log = append(r.effects.Log, LogLine{Component: component, Level: Note, Text: fmt.Sprintf(format, args...)})
}

// Message records that something goes from one component to another, and arrives in this step.
// [Recorder.Transit] is for messages that take time.
func (r *Recorder) Message(from, to, text string) {
	if r == nil {
		return
	}
	r.effects.Messages = append(r.effects.Messages, Message{from, to, text})
}

// Count adds n to a tally: a counter that is shown but is no part of the state. cell is the key of
// the cell that shows it. A nil Recorder does nothing.
func (r *Recorder) Count(cell string, n int) {
	if r == nil {
		return
	}
	if r.effects.Counted == nil {
		r.effects.Counted = Tallies{}
	}
	r.effects.Counted[cell] += n
}
