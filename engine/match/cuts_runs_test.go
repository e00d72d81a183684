package match_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/engine"
	"interleave/engine/symptom"
)

// A runWriter writes the lines of a run, with the values that the model does not have.
type runWriter struct {
	*logWriter
	setup engine.Setup
	trace engine.Trace
	fails bool

	contested map[int]bool // HDDS-17458: the entries that one OM has granted and another has refused
	thirdPeer string       // HDDS-13086: the datanode that has the third replica
}

// writeDamage writes the lines of what has happened to the replicas of HDDS-16810 before the run.
func (r *runWriter) writeDamage() {
	for _, node := range []string{"d1", "d2", "d3"} {
		start := r.setup.Get(node + "-start")
		if start == "b1-only" {
			r.log(node, "ERROR KeyValueHandler: Error while reconciling missing block for block 0 in container 1")
		} else if strings.Contains(start, "-") {
			r.log(node, "ERROR OnDemandContainerScanner: Corruption detected in container [1]. Marking it UNHEALTHY.")
		}
	}
}

var triggerOnAnyOM = regexp.MustCompile(`->om1|Added OM|NullPointerException`)

func (r *runWriter) writeSteps(report string) {
	if report == "16810" {
		r.writeDamage()
	}
	for n, step := range r.trace.Steps {
		r.wait(1500 * time.Millisecond)
		if r.IntN(4) == 0 {
			r.idle()
		}
		if slices.ContainsFunc(step.Effects.Messages, func(m engine.Message) bool { return m.Text == "replica of c1" }) {
			r.thirdPeer = "d4"
		}
		for _, l := range step.Effects.Log {
			if l.Level == engine.Note || report == "17458" && r.writeRequest(n, l) {
				continue
			}
			node := strings.ToLower(r.setup.Scenario().TitleOf(l.Component))
			// An install of another OM than the first is no trigger, unless it throws.
			isAboutOtherOM := node != "om1" && !triggerOnAnyOM.MatchString(l.Text)
			r.isHarmless = report == "16832" && (!r.fails || isAboutOtherOM)
			r.log(node, fmt.Sprintf("%s %s: %s", l.Level, strings.ReplaceAll(l.Class, ".", "$"), r.fillIn(node, l.Text)))
		}
	}
	r.wait(time.Minute)
	r.idle()
}

// fillIn returns a line of a model with the peers, the cause and other values.
func (r *runWriter) fillIn(node, text string) string {
	exception := "NullPointerException"
	if r.isMaster {
		exception += unknownLeader
	}
	return strings.NewReplacer(
		"…: change Leader from …", node+"@group-1: change Leader from null",
		"…: notifyInstallSnapshot with", "-GrpcLogAppender: notifyInstallSnapshot with",
		"@…", "@group-1",
		"targets … and peers …", "targets [d1] and peers [d1, d2, "+r.thirdPeer+"]",
		"NullPointerException", exception,
		"Request … failed with exception", "Request cmdType: CommitKey failed with exception\n"+
			"java.lang.IllegalArgumentException: Trying to set updateID to 1 which is not greater than the current value of 2",
		"…", "7",
	).Replace(text)
}

// appliedIndex returns the last entry that an OM has applied after step n.
func (r *runWriter) appliedIndex(n int, om string) int {
	cell, _ := r.trace.View(n).Cell(om + "/applied")
	index, _ := strconv.Atoi(cell.Value)
	return index
}

var modelSnapshot = regexp.MustCompile(`(?:'|/v/(\w)/)(s\d)(?:.*'v/(\w)')?`)

// writeRequest writes all lines of the request that a line of HDDS-17458's model stands for. It returns false if the
// line is about no request.
func (r *runWriter) writeRequest(n int, l engine.LogLine) bool {
	if !strings.HasSuffix(l.Class, "Request") {
		return false
	}
	entry := r.appliedIndex(n, l.Component)
	index := 1000 + 2*entry
	r.isHarmless = !r.contested[entry]
	r.path = "v/b"
	m := modelSnapshot.FindStringSubmatch(l.Text)
	if m != nil {
		r.path = "v/" + m[1] + m[3]
	}
	switch {
	case l.Class == "OMSnapshotCreateRequest":
		r.createSnapshot(l.Component, m[2], "id-"+m[2], index)
	case l.Class == "OMSnapshotPurgeRequest":
		r.deleteSnapshot(l.Component, m[2], index-1) // the model has no line for that
		r.purgeSnapshot(l.Component, m[2], "id-"+m[2])
	case l == r.firstAnswerLine(n):
		r.answer(l.Component, resultOfLine(l), index)
	}
	return true
}

// firstAnswerLine returns the first line of a step that answers DeleteBucket, or the zero value.
func (r *runWriter) firstAnswerLine(n int) engine.LogLine {
	for _, l := range r.trace.Steps[n].Effects.Log {
		if l.Class == "OMBucketDeleteRequest" {
			return l
		}
	}
	return engine.LogLine{}
}

func resultOfLine(l engine.LogLine) string {
	switch {
	case strings.HasPrefix(l.Text, "Deleted"):
		return deletedResult
	case strings.Contains(l.Text, "snapshots"):
		return refusedResult
	}
	return notFoundResult
}

// compareAnswers finds the entries of HDDS-17458 that one OM has granted and another has refused, which is the failure
// that logs can show. It returns the strongest answer that the manual allows for them, or "" if that depends on
// what a restart has undone.
func (r *runWriter) compareAnswers() symptom.Answer {
	results := map[int][]string{}
	isFirstAfterPurge := map[int]bool{}
	followsPurge := map[string]bool{}
	for n, step := range r.trace.Steps {
		for _, l := range step.Effects.Log {
			if l.Class == "OMSnapshotPurgeRequest" {
				followsPurge[l.Component] = true
			}
		}
		if l := r.firstAnswerLine(n); l.Component != "" {
			entry := r.appliedIndex(n, l.Component)
			results[entry] = append(results[entry], resultOfLine(l))
			isFirstAfterPurge[entry] = followsPurge[l.Component]
			followsPurge[l.Component] = false
		}
	}
	r.contested = map[int]bool{}
	strongest := symptom.Maybe
	for entry, all := range results {
		if slices.Contains(all, deletedResult) && slices.Contains(all, refusedResult) {
			r.contested[entry] = true
			if r.hasAudit || r.hasDebug && isFirstAfterPurge[entry] {
				strongest = symptom.Bug
			}
		}
	}
	r.fails = len(r.contested) > 0
	if r.setup.Is("crash", "on") {
		return ""
	}
	return strongest
}

// isAtRest reports whether the run ends with no request that a node has yet to finish.
func (r *runWriter) isAtRest(report string) bool {
	for _, node := range r.nodes {
		log := r.files.texts()[node+".log"]
		ended := strings.Count(log, "reconciled with peer") + strings.Count(log, "Failed to reconcile with peer")
		if strings.Count(log, "Beginning reconciliation") > ended {
			return false
		}
		if report == "17458" && r.appliedIndex(r.trace.Len(), node) != r.appliedIndex(r.trace.Len(), "om1") {
			return false
		}
	}
	return true
}
