package match_test

import (
	"fmt"
	"strings"
	"time"
)

// This file has the harmless earlier attempts of TestMissingLines, and the lines of Ozone that they consist of.

// The results of DeleteBucket.
const (
	deletedResult  = ""
	refusedResult  = "CONTAINS_SNAPSHOT a.OMException: Bucket can't be deleted when it has snapshots"
	notEmptyResult = "BUCKET_NOT_EMPTY a.OMException: Bucket is not empty"
	notFoundResult = "BUCKET_NOT_FOUND a.OMException: Bucket not found"
)

// unknownLeader is the message of the exception of HDDS-16832.
const unknownLeader = `: Cannot invoke "a.OMNodeDetails.getOMDBCheckpointEndpointUrl(boolean, boolean)" because "leader" is null`

// audit writes a request about the bucket to an OM's audit log. failure is "" for a success.
func (w *logWriter) audit(om, op, parameters string, index int, failure string) {
	if !w.hasAudit {
		return
	}
	level, result := "INFO", "SUCCESS |"
	if failure != "" {
		level, result = "ERROR", "FAILURE | "+failure
	}
	volume, bucket, _ := strings.Cut(w.path, "/")
	const format = `| %s | OMAudit | user=u | op=%s {"volume":%q,"bucket":%q,%s"Transaction":"%d"} | ret=%s`
	w.add(om+"-audit.log", level, fmt.Sprintf(format, level, op, volume, bucket, parameters, index, result))
}

func (w *logWriter) createSnapshot(om, name, id string, index int) {
	format := "Created snapshot: '%s' with snapshotId: '%s' under path '%s'"
	if w.isMaster {
		format = "Created snapshot '%s' (snapshotId='%s') under path '%s'"
	}
	w.log(om, "INFO OMSnapshotCreateRequest: "+fmt.Sprintf(format, name, id, w.path))
	w.audit(om, "CREATE_SNAPSHOT", `"snapshotName":"`+name+`",`, index, "")
}

func (w *logWriter) deleteSnapshot(om, name string, index int) {
	w.log(om, fmt.Sprintf("INFO OMSnapshotDeleteRequest: Deleted snapshot '%s' under path '%s'", name, w.path))
	w.audit(om, "DELETE_SNAPSHOT", `"snapshotName":"`+name+`",`, index, "")
}

func (w *logWriter) purgeSnapshot(om, name, id string) {
	text := fmt.Sprintf(": {snapshotDBKeys: \"/%s/%s\"\n} along with updating snapshots:{}.", w.path, name)
	if w.isMaster {
		text = fmt.Sprintf(" for snapshots: [/%s/%s (snapshotId='%s')] along with updating snapshots: {}.", w.path, name, id)
	}
	w.log(om, "INFO OMSnapshotPurgeRequest: Successfully executed snapshotPurgeRequest"+text)
}

// answer writes the result of DeleteBucket.
func (w *logWriter) answer(om, result string, index int) {
	volume, bucket, _ := strings.Cut(w.path, "/")
	if result == refusedResult {
		w.log(om, "DEBUG OMBucketDeleteRequest: Bucket '"+bucket+"' can't be deleted when it has snapshots")
	}
	if result == deletedResult {
		w.log(om, "DEBUG OMBucketDeleteRequest: Deleted bucket:"+bucket+" in volume:"+volume)
	} else {
		w.log(om, "ERROR OMBucketDeleteRequest: Delete bucket failed for bucket:"+bucket+" in volume:"+volume+"\n"+result)
	}
	w.audit(om, "DELETE_BUCKET", "", index, result)
}

// An attempt is something harmless that a cluster has done before a run.
type attempt struct {
	steps     []string
	isSuspect bool // it may get maybe
}

// bucketAttempts are requests that each OM applies. The name of a snapshot is also one that the runs use.
var bucketAttempts = []attempt{
	{steps: []string{"not-empty"}},
	{steps: []string{"create s1", "refuse", "delete s1", "purge s1"}},
	{steps: []string{"create snap1", "refuse", "delete snap1", "refuse", "purge snap1", "grant"}},
	{steps: []string{"create old", "delete old", "purge old", "grant"}},
	{steps: []string{"create s1", "create old", "delete s1", "purge s1", "refuse", "delete old", "purge old", "grant"}},
	{steps: []string{"create s1", "delete s1", "purge s1", "grant", "create old", "refuse", "delete old", "purge old"}},
	// Each OM still has the delete marker at the first request, and none at the client's retry.
	{steps: []string{"create s1", "delete s1", "purge s1", "refuse", "grant"}, isSuspect: true},
	{steps: []string{"create snap1", "delete snap1", "purge snap1", "refuse", "purge snap1", "grant"}, isSuspect: true},
	// The snapshot is renamed, for which the OM's log has no line.
	{steps: []string{"create old", "refuse", "delete new", "purge new", "grant"}},
}

// lineAttempts are lines for the other reports. Each step begins with its writer: the first node, the last, or all.
var lineAttempts = map[string][]attempt{
	"16832": {
		{steps: []string{asksForInstall, installBegins, downloadBegins, installEnds}},
		{steps: []string{asksForInstall, installBegins, downloadBegins, installThrows, installBegins, downloadBegins, installEnds}, isSuspect: true},
	},
	"16092": {
		{steps: []string{"all INFO OzoneManagerStateMachine: TransactionInfo not found in OM DB."}},
		{steps: []string{"last ERROR OzoneManagerStateMachine: Terminating with exit status 1: Request x failed\njava.io.IOException: disk full"}},
		{steps: []string{"all INFO OzoneManagerStateMachine: LastAppliedIndex is set from TransactionInfo from OM DB as (t:1, i:0)"}, isSuspect: true},
	},
	"17579": {{steps: []string{
		"first INFO RaftServer$Division: FIRST@group-1: change Leader from null to FIRST at term 1 for becomeLeader, leader elected after 5ms",
		"all INFO OzoneManagerStateMachine: notifyConfigurationChanged from Ratis: term=1, index=0, New Peer list: FIRST, New Listener list",
	}}},
	"16804": {{steps: []string{"last INFO ReplicationSupervisor: Successful DONE reconcileContainerCommand: containerId=11, peerNodes=[d2, d3]"}}},
	"16810": {{steps: []string{
		"first INFO KeyValueHandler: Beginning reconciliation for container 2 with peer d2. Current data checksum is 1",
		"first WARN KeyValueHandler: Container 2 reconciled with peer d2. Data checksum updated from 1 to 2.",
		"first INFO KeyValueHandler: Beginning reconciliation for container 1 with peer d2. Current data checksum is 1",
		"first INFO KeyValueHandler: Container 1 reconciled with peer d2. Data checksum 1 was not updated. Time taken: 3 ms",
	}}},
	"13086": {{steps: []string{"last INFO ReplicationSupervisor: Successful DONE reconcileContainerCommand: containerId=2, peerNodes=[d2, d5]"}}},
}

// The lines of an install by the last OM.
const (
	asksForInstall = "first INFO GrpcLogAppender: FIRST@group-1->LAST-GrpcLogAppender: notifyInstallSnapshot with firstAvailable=(t:1, i:90), followerNextIndex=0"
	installBegins  = "last INFO RDBSnapshotProvider: Prepare to download the snapshot from leader OM FIRST and reloading state from the snapshot."
	downloadBegins = "last INFO OmRatisSnapshotProvider: Downloading latest checkpoint from Leader OM FIRST. Checkpoint: a.tar URL: b"
	installThrows  = "last ERROR SnapshotInstallationHandler: LAST@group-1: Failed to notify StateMachine to InstallSnapshot. Exception: java.lang.NullPointerException"
	installEnds    = "last INFO OzoneManager: Install Checkpoint is finished with Term: 1 and Index: 90. Spend 5 ms."
)

// writeEarlierAttempts writes the start of the cluster, and up to two attempts. It reports whether one is suspect.
func (w *logWriter) writeEarlierAttempts(report string) (isSuspect bool) {
	w.isHarmless = true
	w.begin()
	attempts := lineAttempts[report]
	if report == "17458" {
		attempts = bucketAttempts
	}
	for round := range w.IntN(3) {
		a := attempts[w.IntN(len(attempts))]
		isSuspect = isSuspect || a.isSuspect
		w.wait(10 * time.Minute)
		w.idle()
		for i, step := range a.steps {
			w.wait([]time.Duration{time.Millisecond, time.Second}[w.IntN(2)])
			if report == "17458" {
				w.applyOnEachOM(step, round, 20*round+i)
			} else {
				w.writeStep(step)
			}
		}
	}
	w.wait(10 * time.Minute)
	w.idle()
	w.isHarmless = false
	return isSuspect
}

func (w *logWriter) applyOnEachOM(step string, round, index int) {
	request, name, _ := strings.Cut(step, " ")
	id := fmt.Sprintf("id-%s-%d", name, round)
	results := map[string]string{"grant": deletedResult, "refuse": refusedResult, "not-empty": notEmptyResult}
	for _, i := range w.Perm(len(w.nodes)) {
		switch om := w.nodes[i]; request {
		case "create":
			w.createSnapshot(om, name, id, index)
		case "delete":
			w.deleteSnapshot(om, name, index)
		case "purge":
			w.purgeSnapshot(om, name, id)
		default:
			w.answer(om, results[request], index)
		}
	}
}

func (w *logWriter) writeStep(step string) {
	var nodes []string
	for _, node := range w.nodes {
		if node != "scm" {
			nodes = append(nodes, node)
		}
	}
	writer, line, _ := strings.Cut(step, " ")
	line = strings.NewReplacer("FIRST", w.ids[0], "LAST", w.ids[len(w.ids)-1]).Replace(line)
	for _, node := range map[string][]string{"first": nodes[:1], "last": nodes[len(nodes)-1:], "all": nodes}[writer] {
		w.log(node, line)
	}
}
