package hdds16810

import (
	"fmt"

	"interleave/engine/symptom"
)

// The names of the log lines that are evidence for or against the bug.
const (
	chunkLeft      = "chunk left" // a round did not get a chunk or a block
	peerLost       = "peer lost"
	replicaDamaged = "replica damaged"
	dataPulled     = "data pulled"
	roundBegun     = "round begun"
	nothingPulled  = "nothing pulled"
)

// symptoms returns how logs show the bug. These lines show only its trigger. The BCSID after a round is in the
// datanode's container log, which is not read here.
func symptoms() symptom.Guide {
	const handler = "KeyValueHandler"
	const replicas = 3 // SCM reconciles only such containers, and the damage may be on any of them
	return symptom.Guide{Subject: "container", Nodes: replicas, Diagnose: diagnose, Requests: decidingRequests, Lines: []symptom.Line{
		{Name: chunkLeft, Loggers: handler + " ContainerChecksumTreeManager", Level: "WARN", Forms: []string{
			"Skipping chunk at offset {} of container {container} {}since peer reported it as unhealthy.",
			"Exiting reconciliation for block {} in container {container} at length {}",
			"Partially reconciled block {} in container {container} with peer {}",
			"Repaired all {} diff chunks for block {} in container {container} from peer {}",
		}},
		{Name: chunkLeft, Loggers: handler, Level: "ERROR", Forms: []string{
			"Failed to ingest chunk at offset {} in container {container} from peer {}",
			"Error while reconciling {} in container {container}",
		}},
		{Name: peerLost, Loggers: handler, Level: "ERROR", Forms: []string{"Failed to reconcile with peer {} for container #{container}. Skipping to next peer."}},
		{
			Name: replicaDamaged, Loggers: "OnDemandContainerScanner OnDemandContainerDataScanner BackgroundContainerDataScanner BackgroundContainerMetadataScanner",
			Level: "ERROR", Forms: []string{"Corruption detected in container [{container}].{}"},
		},
		{
			Name:    dataPulled,
			Loggers: handler,
			Level:   "WARN",
			Forms:   []string{"Container {container} reconciled with peer {}. Data checksum updated from {}"},
		},
		{Name: nothingPulled, Loggers: handler, Level: "INFO", Forms: []string{"Container {container} reconciled with peer {}. Data checksum {} was not updated. {}"}},
		{Name: roundBegun, Loggers: handler, Level: "INFO", Forms: []string{"Beginning reconciliation for container {container} with peer {}. Current data checksum is {}"}},
	}}
}

// diagnose judges the lines about one container.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	left := e.Find(chunkLeft)
	pulled := e.Find(dataPulled)
	damaged := e.Find(replicaDamaged)
	d := symptom.Diagnosis{
		Answer: symptom.Maybe,
		Advice: "The datanodes' dn-container-*.log has each round's BCSID. Look at the replicas in ozone admin container info --json " + e.Subject +
			": two healthy ones with the same sequenceId and different data checksums are suspect. Other values do not rule the bug out.",
	}
	if damaged != nil {
		d.Roles = []symptom.Role{{Log: damaged[0].Component, Model: "d1"}}
	}
	switch faults := e.Find(replicaDamaged, peerLost); {
	case left != nil:
		d.Lines = append(left[:1:1], e.Of(left[0].Component).Find(dataPulled)...)
		d.Lines = d.Lines[:min(2, len(d.Lines))]
		d.Reason = fmt.Sprintf("%s could repair only a part of container %s. Its BCSID, or that of a replica which reconciles with it, may now cover a missing chunk.", left[0].Node, e.Subject)
	case pulled != nil && faults != nil:
		d.Lines = []symptom.Seen{faults[0], pulled[0]}
		d.Weak = true
		d.Reason = fmt.Sprintf("%s pulled data of container %s, which has a damaged or unreachable replica. Its BCSID may now cover a missing chunk.", pulled[0].Node, e.Subject)
	default:
		return symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No reconciliation in these logs had to leave out a chunk."}
	}
	return d
}

// decidingRequests returns the rounds of reconciliation whose outcome the logs must show. Only a peer's own log shows that
// its replica is damaged, so each log must cover a round that has pulled data.
func decidingRequests(e symptom.Evidence) []symptom.Request {
	all := unfinishedRounds(e)
	for _, s := range e.Find(dataPulled) {
		all = append(all, symptom.Request{
			Name: "container " + e.Subject + " while " + s.Node + " repaired it", Line: s, Answered: []string{s.Component}, Quiet: e.Logs,
			Advice: "Give the log of each datanode with a replica, from a time before this line to a time after it.",
		})
	}
	return all
}

// unfinishedRounds returns the rounds of reconciliation in which a datanode's log ends.
func unfinishedRounds(e symptom.Evidence) (all []symptom.Request) {
	for _, datanode := range e.Logs {
		lines := e.Of(datanode).InOrder(roundBegun, dataPulled, nothingPulled, peerLost)
		if len(lines) == 0 {
			continue
		}
		if last := lines[len(lines)-1]; last.Name == roundBegun {
			all = append(all, symptom.Request{
				Name: "the command to reconcile container " + e.Subject, Line: last, Local: true,
				Advice: "Give the log of " + last.Node + " up to the end of this reconciliation.",
			})
		}
	}
	return all
}
