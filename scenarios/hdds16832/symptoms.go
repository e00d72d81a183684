package hdds16832

import (
	"fmt"
	"slices"
	"strconv"

	"interleave/engine/symptom"
)

// The names of the log lines that are evidence for or against the bug.
const (
	providerMade  = "provider made" // at a start with peers, or when the first peer is added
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
	const omsOfBug = 3 // the leader needs another follower to commit the entries that the first OM lacks
	return symptom.Guide{Nodes: omsOfBug, Diagnose: diagnose, Requests: installRequests, Lines: []symptom.Line{
		{Name: providerMade, Loggers: "OmRatisSnapshotProvider", Level: "INFO", Forms: []string{"Initializing OM Snapshot Provider"}},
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
	if d, found := diagnoseExceptions(e); found {
		return d
	}
	if s, found := findUnfinishedInstall(e); found {
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: []symptom.Seen{s},
			Reason: fmt.Sprintf("%s told an OM to install a checkpoint, and no line shows that the install finished.", s.Values["om"]),
			Advice: "Give the log of the OM that started alone. With this bug it has a NullPointerException after “Failed to notify StateMachine”.",
		}
	}
	if added := e.Find(peerAdded); added != nil && !hasReachedFirstPeer(e) {
		return symptom.Diagnosis{
			Answer: symptom.Maybe, Lines: added[:1],
			Reason: "An OM was bootstrapped. If the first OM started alone, it cannot install a checkpoint from the second one. No line shows that it has tried.",
			Advice: "Look at when the first OM last started. A restart after the bootstrap gives its snapshot provider all peers.",
		}
	}
	if done := e.Find(installDone); done != nil {
		return symptom.Diagnosis{Answer: symptom.NoSign, Lines: done[len(done)-1:], Reason: "Each checkpoint install in these logs finished."}
	}
	return symptom.Diagnosis{Answer: symptom.NoSign, Reason: "No OM was bootstrapped, or told to install a checkpoint."}
}

// findUnfinishedInstall returns a line that calls for an install or begins one, if no line shows its end.
func findUnfinishedInstall(e symptom.Evidence) (symptom.Seen, bool) {
	reached := map[string]int{} // the index behind the last checkpoint of each OM; "" stands for any OM
	finishedAt := map[string]int64{}
	for _, s := range e.Find(installDone) {
		reached[s.Component] = max(reached[s.Component], logIndexOfLine(s)+1)
		reached[""] = max(reached[""], logIndexOfLine(s)+1)
		finishedAt[s.Component] = max(finishedAt[s.Component], s.At)
	}
	for _, s := range slices.Concat(e.Find(installAsked), e.Find(leaderAsks), e.Find(installBegun)) {
		// Ratis notifies each new OM, at index 0 if the leader has purged nothing. That needs no install.
		noOMHasInstalled := s.Name == leaderAsks && logIndexOfLine(s) > reached[""]
		thisOMHasNotInstalled := s.Name == installAsked && logIndexOfLine(s) > reached[s.Component]
		hasNoEnd := s.Name == installBegun && s.At > finishedAt[s.Component]
		if noOMHasInstalled || thisOMHasNotInstalled || hasNoEnd {
			return s, true
		}
	}
	return symptom.Seen{}, false
}

// hasReachedFirstPeer reports whether the logs show an OM that started alone, and each such OM has later begun to download
// from the first peer that it added. The installs of other OMs say nothing about the bug.
func hasReachedFirstPeer(e symptom.Evidence) bool {
	const oneCall = 1000 // milliseconds: such an OM makes its provider in the method that adds the peer
	hasReached := false
	for _, om := range e.Logs {
		firstPeer := ""
		var previous symptom.Seen
		for _, s := range e.Of(om).InOrder(providerMade, peerAdded, leaderFound) {
			if s.Name == peerAdded && previous.Name == providerMade && s.At-previous.At <= oneCall {
				firstPeer = s.Values["om"]
			}
			if s.Name == leaderFound && s.Values["om"] == firstPeer {
				firstPeer = ""
				hasReached = true
			}
			previous = s
		}
		if firstPeer != "" {
			return false
		}
	}
	return hasReached
}

// installRequests returns the leaders' calls for an install. Such a line names the OM by an ID that its log may not have.
// So each OM must have installed that checkpoint, or its log must cover the call.
func installRequests(e symptom.Evidence) (all []symptom.Request) {
	done := e.Find(installDone)
	isListed := map[string]bool{}
	for _, s := range slices.Backward(e.Find(leaderAsks)) {
		if logIndexOfLine(s) == 0 || isListed[s.Text] {
			continue
		}
		isListed[s.Text] = true
		r := symptom.Request{
			Name: "the call to install a checkpoint", Line: s, Answered: []string{s.Component}, Quiet: e.Logs,
			Advice: "Give the log of each OM, from a time before this line to a time after it.",
		}
		for _, end := range done {
			if end.At >= s.At && logIndexOfLine(end)+1 >= logIndexOfLine(s) {
				r.Answered = append(r.Answered, end.Component)
			}
		}
		all = append(all, r)
	}
	return all
}

// logIndexOfLine returns the log index of a line, or 0.
func logIndexOfLine(s symptom.Seen) int {
	index, _ := strconv.Atoi(s.Values["index"]) // the forms allow only digits
	return index
}
