package hdds17579

import (
	"fmt"
	"strconv"

	"interleave/engine/symptom"
)

// The names of the log lines that are evidence for or against the bug.
const (
	becameLeader = "became leader"
	heardLeader  = "heard of a leader"
	firstEntry   = "first entry" // of the Raft log: its leader had nothing to apply
)

// symptoms returns how logs show the bug. They show only its trigger: no line says that a read was stale.
func symptoms() symptom.Guide {
	const change = "{}: change Leader from {} to {om} at term {term<} for "
	return symptom.Guide{Diagnose: diagnose, Lines: []symptom.Line{
		{Name: becameLeader, Loggers: "RaftServer.Division", Level: "INFO", Forms: []string{change + "becomeLeader{}"}},
		{Name: heardLeader, Loggers: "RaftServer.Division", Level: "INFO", Forms: []string{change + "{}"}},
		{
			Name:    firstEntry,
			Loggers: "OzoneManagerStateMachine",
			Level:   "INFO",
			Forms:   []string{"notifyConfigurationChanged from Ratis: term={term<}, index=0, {}"},
		},
	}}
}

// diagnose looks for the last election after the first one.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	termOf := func(s symptom.Seen) int {
		term, _ := strconv.Atoi(s.Values["term"]) // the form allows only digits
		return term
	}
	first := 1
	for _, s := range e.Find(firstEntry) {
		first = max(first, termOf(s))
	}
	var change symptom.Seen
	for _, s := range append(e.Find(becameLeader), e.Find(heardLeader)...) {
		if s.Values["om"] != "null" && termOf(s) > max(first, termOf(change)) {
			change = s
		}
	}
	if change.Name == "" {
		return symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No OM became the leader of a cluster that had earlier writes."}
	}
	d := symptom.Diagnosis{
		Answer: symptom.Maybe, Lines: []symptom.Seen{change},
		Reason: fmt.Sprintf("%s became the leader in term %d. It may have answered reads before it had applied all earlier writes.", change.Values["om"], termOf(change)),
		Advice: "Look in the new leader's audit log: a read just after this time may be stale if it misses a key or file that existed.",
	}
	for _, s := range e.Find(becameLeader) {
		if termOf(s) == termOf(change)-1 {
			d.Roles = []symptom.Role{{Log: s.Component, Model: "om1"}} // which leads at the start
		}
	}
	if d.Roles == nil && change.Name == becameLeader && change.Component == "om1" && len(e.Logs) > 1 {
		d.Roles = []symptom.Role{{Log: "om1", Model: "om2"}}
	}
	return d
}
