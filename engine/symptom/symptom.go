// Package symptom defines how a report says which log lines show its bug.
//
// A report lists the lines that matter, and judges those that a cluster has written. Package match
// reads the logs, and finds a run of the model for them.
package symptom

import (
	"cmp"
	"slices"
)

// Guide says how the logs of a cluster show a bug.
type Guide struct {
	Lines []Line
	// Subject is the kind of value that the bug is about, such as "bucket" or "container". The lines
	// of each one are judged apart. If it is empty, all lines are judged together.
	Subject string
	// Nodes is how many nodes the bug needs, among those whose logs can show it. With the logs of fewer,
	// package match turns [NoSign] into [Maybe].
	Nodes int
	// Diagnose judges the lines. It must not answer [Bug] because of their order in a file: people sort,
	// filter and join logs. Any file may lack its beginning, its end or its lower levels, so that a line is
	// absent shows something only within [Seen.Span].
	Diagnose func(Evidence) Diagnosis
	// Requests returns the requests whose answers decide whether the bug happened. If a node's answer
	// to one of them is missing, package match turns [NoSign] into [Maybe]. It may be nil.
	Requests func(Evidence) []Request
}

// Request is a request that each node of a role must answer, such as an entry of the Raft log.
type Request struct {
	Name     string   // in a sentence: "the request to delete the bucket sales/orders"
	Line     Seen     // a line that shows the request; the node that wrote it has the role
	Local    bool     // only the node of Line must answer
	Answered []string // keys of the components whose logs have an answer
	Advice   string   // where the missing answers are
	// Quiet has the keys of the components that would have logged a failure, but need not log a
	// success. Such a component has answered if its log spans the time of Line.
	Quiet []string
}

// Line is a kind of log line that tells something about a bug. The model need not write it.
type Line struct {
	Name    string   // for [Evidence.Find]; several kinds may share it
	Loggers string   // classes without their package, with spaces between them
	Level   string   // "INFO"
	Forms   []string // its wordings, as anchors have them: "Deleted bucket:{bucket} in volume:{}"
	Failure bool     // the failure writes such a line; other causes may write it too
	// Means is set for a line of an audit log. It is the line that the model writes at that moment,
	// with the values of Forms: "DEBUG OMBucketDeleteRequest: Deleted bucket:{bucket} in volume:{volume}".
	Means string
	// Split is set for a line that lists several subjects. It returns one text for each subject, as if the
	// line listed only that subject. It returns nil for a text without a list.
	Split func(text string) []string
}

// Seen is a line that a cluster has written.
type Seen struct {
	Name      string // of its [Line]
	Component string // the key of the component whose log has the line
	Node      string // title of that component
	File      string // the log file, if the component has more than one
	Number    int    // in the file, from 1
	At        int64  // milliseconds since 1970
	Span      Span   // the time that the line's file covers
	Text      string
	Cause     string // first line of its stack trace, if the log has one
	Audit     bool   // the line comes from an audit log
	Values    map[string]string
}

// Span is a stretch of time, in milliseconds since 1970. It includes both ends.
type Span struct{ First, Last int64 }

// Contains reports whether a time is in the span.
func (s Span) Contains(at int64) bool { return s.First <= at && at <= s.Last }

// Evidence holds the lines of the logs about one subject.
type Evidence struct {
	Subject string   // "sales/orders"; empty if the guide has no subject, or no line names one
	Lines   []Seen   // log by log, each in its order
	Logs    []string // keys of the components whose logs were given
}

// Find returns the lines that have one of the names.
func (e Evidence) Find(names ...string) []Seen {
	var found []Seen
	for _, s := range e.Lines {
		if slices.Contains(names, s.Name) {
			found = append(found, s)
		}
	}
	return found
}

// InOrder is like [Evidence.Find], but sorts the lines by time. At the same time, those of audit logs come last.
func (e Evidence) InOrder(names ...string) []Seen {
	rank := func(s Seen) int {
		if s.Audit {
			return 1
		}
		return 0
	}
	found := e.Find(names...)
	slices.SortStableFunc(found, func(a, b Seen) int { return cmp.Or(cmp.Compare(a.At, b.At), rank(a)-rank(b)) })
	return found
}

// Of returns the evidence in the logs of one component.
func (e Evidence) Of(component string) Evidence {
	e.Lines = slices.DeleteFunc(slices.Clone(e.Lines), func(s Seen) bool { return s.Component != component })
	e.Logs = []string{component}
	return e
}

// Answer says whether logs show a bug.
type Answer string

// The answers.
const (
	Bug    Answer = "bug"     // lines show the failure
	Maybe  Answer = "maybe"   // a line shows the trigger, and none shows how it ended; or a log is missing
	NoSign Answer = "no-sign" // no line shows the trigger, or lines show the harmless outcome
)

// Diagnosis is an answer with its grounds.
type Diagnosis struct {
	Answer Answer
	Reason string // what the lines show, in a sentence
	Lines  []Seen // that show it
	Advice string // what would tell more: a logger, another log, or a value to look at
	Weak   bool   // another subject with the same answer is more suspicious
	Roles  []Role // where the nodes of the model are not interchangeable
}

// Role says that a node of the cluster plays the part of a node of the model. Both are keys of components.
type Role struct{ Log, Model string }
