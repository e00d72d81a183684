package read

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
)

// Search holds what TLC's closing lines say about its search.
type Search struct {
	States      int  // distinct states found
	Queued      int  // states whose successors TLC did not compute
	IsCompleted bool // no violation or error has stopped it early
}

// noTraceError is the error about an output of TLC without a trace. Beside a state graph such an
// output is welcome, because it says how far the search went.
type noTraceError struct {
	error
	search  *Search  // nil if the closing lines are missing
	leftOut []string // the notices about lines that TLC has not written
}

var (
	invariantViolated = regexp.MustCompile(`Invariant (?:(.+?) )?is violated`)
	initialViolated   = regexp.MustCompile(`(?:Invariant|Property) (\S+) is violated by the initial state`)
	propertyViolated  = regexp.MustCompile(`(Temporal|Action) propert(?:y|ies) (?:(.+?) )?(?:is|was|were) violated`)
	searchCounts      = regexp.MustCompile(`^\d\PL* states generated, (\PL+) distinct states found(?:, (\PL+) states left on queue)?`)
	verdictLine       = regexp.MustCompile(`^(?:Error: *)?(?:Invariant|Property|Temporal|Action|Deadlock) `)
	quotedText        = regexp.MustCompile(`"(?:[^"\\]|\\.)*"?`)
	errorPosition     = regexp.MustCompile(`^\d+\. Line (\d+), column \d+ to line \d+, column \d+ in (\S+)`)
	// exceptionPreamble says nothing about the cause, which follows it.
	exceptionPreamble = regexp.MustCompile(`TLC threw an unexpected exception\..*?The exception was a \S+ ?: (?:@!@!@STARTMSG \S+ @!@!@ )?`)
)

// Beginnings of the lines that TLC prints around its traces.
var (
	openingLines = []string{
		"TLC2 Version", "Running breadth-first", "Running depth-first", "Running Random",
		"Computing initial states", "Finished computing initial states", "Starting... (",
	}
	closingLines = []string{
		"Finished in", "The depth of the complete", "Model checking completed",
		"The number of states generated", "Simulation using seed", "Trace exploration spec", `"CounterExample written`,
	}
	// progressLines come from a timer, so they may also stand between two states.
	progressLines = []string{"Progress(", "Progress:", "Finished checking temporal", "The coverage statistics"}
	// valueLines begin a value that a specification prints, if it can have a string in it.
	valueLines = []string{`"`, "<<", "[", "{", "("}
	errorLines = []string{"Error:", "***Parse Error***", "*** Errors:"}
	// bareErrorLines begin an error that was copied without its "Error:".
	bareErrorLines = []string{"The first argument of Assert evaluated to FALSE", "TLC threw an unexpected exception"}
)

func hasAnyPrefix(line string, prefixes []string) bool {
	for _, p := range prefixes {
		if strings.HasPrefix(line, p) {
			return true
		}
	}
	return false
}

// An authority says how reliable the source of a finding is. A finding replaces only one of less authority.
type authority int8

const (
	noAuthority       authority = iota // there is no finding, or it is of a search that has ended without a trace
	remark                             // a line without "Error:", from the Toolbox or from whoever pasted the trace
	reportedError                      // an error of TLC
	reportedViolation                  // an error of TLC that announces a violation
)

// tlcMessages collects what TLC says outside of its states.
type tlcMessages struct {
	opened    bool // TLC's opening lines have been seen
	completed bool
	search    *Search

	byApalache bool // Apalache wrote the text; it can imitate TLC's format

	envelopes int  // the number of open -tool messages; the cause of an error may be nested in the error
	inState   bool // the open message is a state
	inError   bool
	lines     []string // of the error that is being read

	separatesRuns bool // since the last heading there was a line that cannot stand inside a trace

	next     Finding   // the finding of the trace that comes next
	source   authority // of next
	temporal bool      // that trace must end in a loop or in stuttering
	initial  bool      // that trace is one state without a heading
	position string    // of the innermost expression of the last error
}

// A messageKind says what a line outside of any state is. TLC prints all but the first two kinds only before or after a
// whole trace.
type messageKind int8

const (
	otherText         messageKind = iota
	remarkedViolation             // other text that names a violation
	announcement                  // begins an error or a trace
	errorText                     // continues an error
	searchLine                    // says how the search begins, proceeds or ends
)

// readLine reads a line that is outside of any state.
func (m *tlcMessages) readLine(line string) messageKind {
	line = line[:min(len(line), 2000)]
	switch {
	case strings.Contains(line, "behavior up to this point") || strings.Contains(line, "behavior constitutes a counter"):
		m.endError()
		m.separatesRuns = true
		return announcement
	case hasAnyPrefix(line, errorLines), !m.inError && hasAnyPrefix(line, bareErrorLines):
		m.beginError()
		m.addToError(strings.TrimPrefix(line, "Error:"))
		return announcement
	case hasAnyPrefix(line, openingLines):
		m.separateSearches()
		m.opened = true
		m.completed = false
	case hasAnyPrefix(line, closingLines) || searchCounts.MatchString(line):
		m.separateSearches()
		m.readSearchSummary(line)
	case hasAnyPrefix(line, progressLines):
		m.endError()
	case m.inError:
		m.addToError(line)
		return errorText
	case strings.HasPrefix(line, "Created by Apalache"):
		m.byApalache = true
		return announcement
	default:
		return m.readRemark(line)
	}
	return searchLine
}

// readRemark reads a line that may name a violation without being an error of TLC. The Toolbox shows its finding so.
func (m *tlcMessages) readRemark(line string) messageKind {
	if hasAnyPrefix(line, valueLines) || !m.noteViolation(line, remark) {
		return otherText
	}
	if verdictLine.MatchString(line) {
		m.separatesRuns = true
	}
	return remarkedViolation
}

// separateSearches notes a line with which TLC begins or ends a search.
func (m *tlcMessages) separateSearches() {
	m.endError()
	m.separatesRuns = true
	m.source = noAuthority
}

// readEnvelope reads a line with which TLC's option -tool begins or ends a message. It reports whether the line
// begins a message that is not a state.
func (m *tlcMessages) readEnvelope(line string) (isBoundary bool) {
	const errorSeverity, stateSeverity = 1, 4
	var code, severity int
	n, _ := fmt.Sscanf(line, "@!@!@STARTMSG %d:%d", &code, &severity)
	switch isStart := n == 2; {
	case isStart && m.envelopes > 0 && m.inError && severity != stateSeverity:
		m.envelopes++
		return true
	case !isStart && m.envelopes > 1:
		m.envelopes--
		return false
	case !isStart:
		m.envelopes = 0
		m.endError()
		return false
	}
	m.envelopes = 1
	m.inState = severity == stateSeverity
	m.endError()
	if severity == errorSeverity {
		m.beginError()
	}
	return severity != stateSeverity
}

func (m *tlcMessages) readSearchSummary(line string) {
	m.completed = m.completed || strings.HasPrefix(line, "Model checking completed")
	if counts := searchCounts.FindStringSubmatch(line); counts != nil {
		number := func(text string) int {
			// The locale groups the digits, and -dfid has no queue.
			n, _ := strconv.Atoi(strings.Join(strings.FieldsFunc(text, func(r rune) bool { return r < '0' || r > '9' }), ""))
			return n
		}
		m.search = &Search{States: number(counts[1]), Queued: number(counts[2]), IsCompleted: m.completed}
	}
}

func (m *tlcMessages) beginError() {
	m.endError()
	m.inError = true
	m.separatesRuns = true
}

func (m *tlcMessages) addToError(line string) {
	const maxLines = 100
	if p := errorPosition.FindStringSubmatch(line); p != nil {
		m.position = fmt.Sprintf("line %s of %s", p[1], p[2])
	}
	if len(m.lines) < maxLines {
		m.lines = append(m.lines, line)
	}
	// A violation is one sentence, which a mail program may have wrapped. A string, such as the message of an
	// assertion, is the specification's own text.
	if len(m.lines) <= 3 && m.noteViolation(quotedText.ReplaceAllString(strings.Join(m.lines, " "), ""), reportedViolation) {
		m.inError = false
		m.lines = m.lines[:0]
	}
}

// endError ends the error message that is being read. The error becomes the finding of the next trace, unless that
// trace already has an earlier error or a violation that TLC has reported.
func (m *tlcMessages) endError() {
	if len(m.lines) > 0 && m.source < reportedError {
		text := exceptionPreamble.ReplaceAllString(trace.Abbreviate(strings.Join(m.lines, " "), 2000), "")
		text = trace.Abbreviate(text, 400)
		if text != "" {
			m.next = Finding{Kind: Error, Text: text}
			m.source = reportedError
			m.temporal = false
		}
	}
	m.inError = false
	m.lines = m.lines[:0]
}

// noteViolation reports whether text announces a violation. Of the most reliable ones before a trace, it keeps the first.
func (m *tlcMessages) noteViolation(text string, source authority) bool {
	if !strings.Contains(text, "violated") && !strings.Contains(text, "Deadlock reached") {
		return false
	}
	finding := Finding{Kind: Deadlock}
	temporal := false
	initial := false
	if v := initialViolated.FindStringSubmatch(text); v != nil {
		finding = Finding{Kind: Invariant, Property: v[1]}
		initial = true
	} else if v := invariantViolated.FindStringSubmatch(text); v != nil {
		finding = Finding{Kind: Invariant, Property: v[1]}
	} else if v := propertyViolated.FindStringSubmatch(text); v != nil {
		finding = Finding{Kind: Property, Property: v[2]}
		temporal = v[1] == "Temporal"
	} else if !strings.Contains(text, "Deadlock reached") {
		return false
	}
	m.initial = m.initial || initial
	if source > m.source || initial && source == m.source {
		m.next = finding
		m.source = source
		m.temporal = temporal
	}
	return true
}

// takeFinding returns the finding of the trace that begins now, and forgets it.
func (m *tlcMessages) takeFinding() (finding Finding, temporal bool) {
	m.endError()
	finding = m.next
	temporal = m.temporal
	m.next = Finding{}
	m.source = noAuthority
	m.temporal = false
	m.initial = false
	m.position = ""
	return finding, temporal
}

// explainMissingTrace returns the error for an output that has no state.
func (m *tlcMessages) explainMissingTrace() error {
	m.endError()
	err := errors.New("this output of TLC has no trace: it may be cut, or TLC stopped before it found an error")
	switch {
	case m.next.Kind == Error:
		err = fmt.Errorf("TLC stopped without a trace: %s", m.next.Text)
	case m.next.Kind != Unsaid:
		err = fmt.Errorf("this output of TLC has no trace of the violation that it reports (%s): copy it again, with all states", cmp.Or(m.next.Property, "no property is named"))
	case m.completed:
		err = errors.New("TLC found no error in this run, so there is no trace to open")
	}
	return &noTraceError{error: err, search: m.search}
}
