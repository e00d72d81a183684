package hdds16832

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/symptom"
)

// The names of the log lines that are evidence for or against the bug.
const (
	peerAdded     = "peer added"
	leaderAsks    = "leader asks for an install"
	installAsked  = "install asked for"
	installBegun  = "install begun"
	leaderFound   = "leader found" // the snapshot provider knows it
	installDone   = "install done"
	installThrows = "install throws"
)

// symptoms returns how logs show the bug.
func symptoms() symptom.Guide {
	const handler = "SnapshotInstallationHandler"
	return symptom.Guide{Diagnose: diagnose, Lines: []symptom.Line{
		{
			Name:    peerAdded,
			Loggers: "OzoneManager",
			Level:   "INFO",
			Forms:   []string{"Added OM {om}: {} to the Peer list.", "Added OM {om} to the Peer list."},
		},
		{Name: leaderAsks, Loggers: "GrpcLogAppender", Level: "INFO", Forms: []string{"{om}@{}: notifyInstallSnapshot with firstAvailable=(t:{term<}, i:{index<}), {}"}},
		{Name: installAsked, Loggers: "OzoneManagerStateMachine", Level: "INFO", Forms: []string{"Received install snapshot notification from OM leader: {om} with term index: (t:{term<}, i:{index<})"}},
		{
			Name:    installBegun,
			Loggers: "RDBSnapshotProvider",
			Level:   "INFO",
			Forms:   []string{"Prepare to download the snapshot from leader OM {om} and {}"},
		},
		{
			Name:    leaderFound,
			Loggers: "OmRatisSnapshotProvider",
			Level:   "INFO",
			Forms:   []string{"Downloading latest checkpoint from Leader OM {om}. Checkpoint: {}"},
		},
		{
			Name:    installDone,
			Loggers: "OzoneManager",
			Level:   "INFO",
			Forms:   []string{"Install Checkpoint is finished with Term: {term<} and Index: {index<}. {}"},
		},
		{Name: installThrows, Loggers: handler, Level: "ERROR", Forms: []string{"{}: Failed to notify StateMachine to InstallSnapshot. Exception: {}NullPointerException{}"}, Failure: true},
	}}
}

// diagnose looks for the exception, and else for an install or a bootstrap without a known end.
func diagnose(e symptom.Evidence) symptom.Diagnosis {
	if d, found := findFailure(e); found {
		return d
	}
	const advice = "Give the log of the OM that started alone. With this bug it has a NullPointerException after “Failed to notify StateMachine”."
	done := e.Find(installDone)
	reached := map[string]int{} // the index behind the last checkpoint of each OM; "" stands for any OM
	for _, s := range done {
		reached[s.Component] = max(reached[s.Component], logIndexOfLine(s)+1)
		reached[""] = max(reached[""], logIndexOfLine(s)+1)
	}
	for _, s := range append(e.Find(installAsked), e.Find(leaderAsks)...) {
		// Ratis notifies each new OM, at index 0 if the leader has purged nothing. That needs no install.
		noOMHasInstalled := s.Name == leaderAsks && logIndexOfLine(s) > reached[""]
		thisOMHasNotInstalled := s.Name == installAsked && logIndexOfLine(s) > reached[s.Component]
		if noOMHasInstalled || thisOMHasNotInstalled {
			return symptom.Diagnosis{
				Answer: symptom.Maybe, Lines: []symptom.Seen{s}, Advice: advice,
				Reason: fmt.Sprintf("%s told an OM to install a checkpoint, and no line shows that the install finished.", s.Values["om"]),
			}
		}
	}
	if throws := e.Find(installThrows); throws != nil {
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: throws[:1], Reason: "A checkpoint install ended in a NullPointerException, but no line says where.",
			Advice: "Give that OM's whole log, with its INFO lines.",
		}
	}
	if done != nil {
		return symptom.Diagnosis{Answer: symptom.NoSign, Lines: done[len(done)-1:], Reason: "Each checkpoint install in these logs finished."}
	}
	if added := e.Find(peerAdded); added != nil {
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: added[:1],
			Reason: "An OM was bootstrapped. If the first OM started alone, it cannot install a checkpoint from the second one. No line shows that it has tried.",
			Advice: "Look at when the first OM last started. A restart after the bootstrap gives its snapshot provider all peers.",
		}
	}
	return symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No OM was bootstrapped, or told to install a checkpoint."}
}

// findFailure returns the diagnosis for an exception in the lookup of the leader. Since Java 15 its
// message says so. Without a message, the OM began a download that never got to that leader.
func findFailure(e symptom.Evidence) (symptom.Diagnosis, bool) {
	for _, om := range e.Logs {
		own := e.Of(om)
		found := map[string]bool{}
		for _, s := range own.Find(leaderFound) {
			found[s.Values["om"]] = true
		}
		begun := slices.DeleteFunc(own.Find(installBegun), func(s symptom.Seen) bool { return found[s.Values["om"]] })
		throws := own.Find(installThrows)
		i := slices.IndexFunc(throws, func(s symptom.Seen) bool {
			isNullPointer := strings.HasSuffix(strings.ToLower(s.Text), "nullpointerexception")
			return strings.Contains(s.Text, "getOMDBCheckpoint") || len(begun) > 0 && isNullPointer
		})
		if i < 0 {
			continue
		}
		thrown := throws[i]
		d := symptom.Diagnosis{
			Answer: symptom.Bug, Lines: []symptom.Seen{thrown}, Roles: []symptom.Role{{Log: thrown.Component, Model: omKeys[0]}},
			Reason: fmt.Sprintf("%s cannot install a checkpoint: its snapshot provider does not know the leader.", thrown.Node),
		}
		if len(begun) == 0 {
			return d, true
		}
		d.Lines = []symptom.Seen{begun[0], thrown}
		for _, s := range e.Find(leaderAsks) {
			if s.Values["om"] == begun[0].Values["om"] && s.Component != thrown.Component {
				d.Roles = append(d.Roles[:1], symptom.Role{Log: s.Component, Model: omKeys[1]})
			}
		}
		return d, true
	}
	return symptom.Diagnosis{}, false
}

// logIndexOfLine returns the log index of a line, or 0.
func logIndexOfLine(s symptom.Seen) int {
	index, _ := strconv.Atoi(s.Values["index"]) // the forms allow only digits
	return index
}
