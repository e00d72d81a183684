package hdds13086

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/symptom"
)

// commandSent names SCM's line. It lists all replicas, and a datanode's lines list the others.
const commandSent = "sent"

// symptoms returns how logs show the bug: they show that the peers of a container have changed.
func symptoms() symptom.Guide {
	return symptom.Guide{Subject: "container", Diagnose: diagnose, Lines: []symptom.Line{
		{
			Name:    commandSent,
			Loggers: "ReconcileContainerEventHandler",
			Level:   "INFO",
			Forms: []string{
				"Reconcile container event triggered for container #{container} with targets {} and peers {}",
				"Reconcile container event triggered for container #{container} with peers {}", // up to release 2.2
			},
		},
		{
			Name:    "started",
			Loggers: "ReconcileContainerTask",
			Level:   "INFO",
			Forms:   []string{"IN_PROGRESS reconcileContainerCommand: containerId={container}, {}"},
		},
		{
			Name:    "done",
			Loggers: "ReplicationSupervisor",
			Level:   "INFO",
			Forms:   []string{"Successful DONE reconcileContainerCommand: containerId={container}, {}"},
		},
		{
			Name:    "failed",
			Loggers: "ReplicationSupervisor",
			Level:   "WARN",
			Forms:   []string{"Failed FAILED reconcileContainerCommand: containerId={container}, {}"},
		},
	}}
}

// diagnose looks for two commands about one container with different peers.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	lines := findChangeOfPeers(e)
	if lines == nil {
		return symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No container had two reconcile commands with different peers."}
	}
	return symptom.Diagnosis{
		Answer: symptom.Maybe, Lines: lines,
		Reason: fmt.Sprintf("Two reconcile commands for container %s had different peers. A datanode without the fix may have run both at once.", e.Subject),
		Advice: "Look at the lines of ReconcileContainerTask on each datanode: two with IN_PROGRESS for this container, and no end between them, show it.",
	}
}

// findChangeOfPeers returns two lines that cannot be about commands with the same peers, or nil.
func findChangeOfPeers(e symptom.Evidence) []symptom.Seen {
	first := map[string]symptom.Seen{} // of each log
	for _, s := range e.Lines {
		earlier, ok := first[s.Component]
		if !ok {
			first[s.Component] = s
		} else if !slices.Equal(listedPeers(s), listedPeers(earlier)) {
			return []symptom.Seen{earlier, s}
		}
	}
	// Each log may have only one of the two commands.
	sent := e.Find(commandSent)
	if sent == nil {
		return nil
	}
	replicas := listedPeers(sent[0])
	isUnlisted := func(peer string) bool { return !slices.Contains(replicas, peer) }
	for _, component := range e.Logs {
		if s, ok := first[component]; ok && slices.ContainsFunc(listedPeers(s), isUnlisted) {
			return []symptom.Seen{sent[0], s}
		}
	}
	return nil
}

// listedPeers returns the IDs of the peers that a line has in brackets, sorted. The host and the
// address behind an ID may change.
func listedPeers(s symptom.Seen) []string {
	text := s.Text
	if _, afterTargets, ok := strings.Cut(text, " and peers "); ok {
		text = afterTargets
	}
	_, list, _ := strings.Cut(text, "[")
	list, _, _ = strings.Cut(list, "]")
	peers := strings.Split(list, ", ")
	for i, peer := range peers {
		peers[i], _, _ = strings.Cut(peer, "(")
	}
	slices.Sort(peers)
	return peers
}
