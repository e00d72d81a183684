package hdds16832

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/symptom"
)

// A failedInstall is a NullPointerException in an OM's install of a checkpoint.
type failedInstall struct {
	thrown symptom.Seen
	begun  []symptom.Seen // the line that began the install; none if the log lacks it
	// isInLookup says that the exception is in the lookup of the leader. Since Java 15 its message says so. Without
	// a message, the OM began a download that never got to that leader.
	isInLookup bool
	retry      []symptom.Seen // a later line in which the same snapshot provider reaches that leader; the bug rules it out
	repeat     []symptom.Seen // the next exception in the lookup of that leader, before any such line
}

// showsBug reports whether the lookup keeps failing. One exception does not show that: it has another cause too, which
// a retry overcomes, and the log may end before that retry.
func (f *failedInstall) showsBug() bool {
	return f.isInLookup && f.repeat != nil && f.retry == nil
}

// mayBeFrom reports whether the install may have been from a leader.
func (f *failedInstall) mayBeFrom(leader string) bool {
	return f.begun == nil || leader == "" || leaderOf(f.begun) == leader
}

// isRepeatedBy reports whether a later exception repeats f. Two files may have the same line.
func (f *failedInstall) isRepeatedBy(later *failedInstall) bool {
	isCopy := later.thrown.At == f.thrown.At && later.thrown.File != f.thrown.File
	bothInLookup := f.isInLookup && later.isInLookup
	return bothInLookup && !isCopy && f.mayBeFrom(leaderOf(later.begun))
}

// leaderOf returns the leader of the install that a line begins, or "" without that line.
func leaderOf(begun []symptom.Seen) string {
	if begun == nil {
		return ""
	}
	return begun[0].Values["om"]
}

// diagnoseExceptions returns the diagnosis for the exceptions in the logs, or false if there is none.
func diagnoseExceptions(e symptom.Evidence) (symptom.Diagnosis, bool) {
	var all []*failedInstall
	for _, om := range e.Logs {
		all = append(all, findFailedInstalls(e.Of(om))...)
	}
	if all == nil {
		return symptom.Diagnosis{}, false
	}
	if i := slices.IndexFunc(all, (*failedInstall).showsBug); i >= 0 {
		return diagnoseFailure(e, all[i]), true
	}
	if i := slices.IndexFunc(all, func(f *failedInstall) bool { return f.isInLookup && f.retry == nil }); i >= 0 {
		thrown := all[i].thrown
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: []symptom.Seen{thrown},
			Reason: fmt.Sprintf("The snapshot provider of %s did not know the leader, as with this bug. But no line shows that a retry failed too.", thrown.Node),
			Advice: "Give the lines that follow this exception. With this bug, it repeats until the OM restarts or the leader changes.",
		}, true
	}
	if i := slices.IndexFunc(all, func(f *failedInstall) bool { return f.retry == nil }); i >= 0 {
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: []symptom.Seen{all[i].thrown},
			Reason: "A checkpoint install ended in a NullPointerException, but no line says where.",
			Advice: "Give that OM's whole log, with its INFO lines.",
		}, true
	}
	first := all[0]
	return symptom.Diagnosis{
		Answer: symptom.Maybe, Lines: []symptom.Seen{first.thrown, first.retry[0]},
		Reason: fmt.Sprintf("An install of %s ended in a NullPointerException, but a retry reached the leader. With this bug, each retry fails until a restart.", first.thrown.Node),
		Advice: fmt.Sprintf("Check whether %s restarted between these lines, and whether the leader was the same.", first.thrown.Node),
	}, true
}

// findFailedInstalls returns the exceptions in the log of one OM.
func findFailedInstalls(own symptom.Evidence) (all []*failedInstall) {
	var open []*failedInstall  // those since the last restart, and that no retry has followed
	var begun []symptom.Seen   // the install that is under way
	known := map[string]bool{} // the leaders that the provider has reached
	for _, s := range own.InOrder(providerMade, installBegun, leaderFound, installDone, installThrows) {
		leader := s.Values["om"]
		if s.Name == installDone || s.Name == installThrows { // these do not name the leader
			leader = leaderOf(begun)
		}
		switch s.Name {
		case providerMade:
			open = nil
			begun = nil
			clear(known)
		case installBegun:
			begun = []symptom.Seen{s}
		case leaderFound, installDone:
			known[leader] = true
			for _, f := range open {
				if f.mayBeFrom(leader) {
					f.retry = []symptom.Seen{s}
				}
			}
			open = slices.DeleteFunc(open, func(f *failedInstall) bool { return f.retry != nil })
		case installThrows:
			hasNoMessage := strings.HasSuffix(strings.ToLower(s.Text), "nullpointerexception")
			missedLeader := begun != nil && !known[leader] && begun[0].Span.Contains(s.At)
			f := &failedInstall{thrown: s, begun: begun, isInLookup: strings.Contains(s.Text, "getOMDBCheckpoint") || hasNoMessage && missedLeader}
			if len(open) > 0 && open[len(open)-1].isRepeatedBy(f) {
				open[len(open)-1].repeat = []symptom.Seen{s}
			}
			all = append(all, f)
			open = append(open, f)
			begun = nil
		}
	}
	return all
}

// diagnoseFailure returns the answer bug for a repeated exception in the lookup of the leader.
func diagnoseFailure(e symptom.Evidence, f *failedInstall) symptom.Diagnosis {
	d := symptom.Diagnosis{
		Answer: symptom.Bug, Lines: slices.Concat(f.begun, []symptom.Seen{f.thrown}, f.repeat),
		Reason: fmt.Sprintf("%s cannot install a checkpoint: its snapshot provider does not know the leader.", f.thrown.Node),
		Roles:  []symptom.Role{{Log: f.thrown.Component, Model: omKeys[0]}},
	}
	for _, s := range e.Find(leaderAsks) {
		if f.begun != nil && f.mayBeFrom(s.Values["om"]) && s.Component != f.thrown.Component {
			d.Roles = append(d.Roles[:1], symptom.Role{Log: s.Component, Model: omKeys[1]})
		}
	}
	return d
}
