// Package paniclog logs the panics of models.
package paniclog

import (
	"log/slog"
	"sync"

	"interleave/engine"
)

// maxSeen is how many distinct failures a Log remembers before it starts over.
const maxSeen = 1000

// Log writes each distinct failure once, however often its page is requested.
type Log struct {
	log  *slog.Logger
	mu   sync.Mutex
	seen map[string]bool // by message
}

// New returns a Log that writes to log.
func New(log *slog.Logger) *Log { return &Log{log: log, seen: map[string]bool{}} }

// Record logs a failure with its stack, unless it was logged before.
func (l *Log) Record(panicked *engine.Panic) {
	l.mu.Lock()
	defer l.mu.Unlock()
	message := panicked.Error()
	if l.seen[message] {
		return
	}
	if len(l.seen) >= maxSeen {
		clear(l.seen)
	}
	l.seen[message] = true
	l.log.Error("a model failed", "failure", message, "stack", string(panicked.Stack))
}

// CatchPanic calls f. If the model panics, CatchPanic records the failure and returns its message, so
// that the rest of the page can still be shown.
func (l *Log) CatchPanic(sc *engine.Scenario, f func()) (message string) {
	panicked := engine.CatchPanic(f)
	if panicked == nil {
		return ""
	}
	l.Record(panicked.In(sc.ID))
	return panicked.Error()
}
