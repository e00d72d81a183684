package hdds13086

import (
	"fmt"
	"slices"
	"strings"

	"interleave/engine/symptom"
)

// symptoms returns how logs show the bug: they show that the peers of a container have changed.
func symptoms() symptom.Guide {
	return symptom.Guide{Subject: "container", Diagnose: diagnose, Lines: []symptom.Line{
		{
			Name:    "sent",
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
	}}
}

// diagnose looks in each log for two commands about one container with different peers.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	for _, component := range e.Logs {
		lines := e.Of(component).Lines
		for _, s := range lines {
			if !slices.Equal(listedPeers(s), listedPeers(lines[0])) {
				return symptom.Diagnosis{
					Answer: symptom.Maybe, Lines: []symptom.Seen{lines[0], s},
					Reason: fmt.Sprintf("Two reconcile commands for container %s had different peers. A datanode without the fix may have run both at once.", e.Subject),
					Advice: "Look at the lines of ReconcileContainerTask on each datanode: two with IN_PROGRESS for this container, and no end between them, show it.",
				}
			}
		}
	}
	return symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No container had two reconcile commands with different peers."}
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
