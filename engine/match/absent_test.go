package match_test

import (
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/symptom"
)

// Lines of nodes on which nothing goes wrong. NODE stands for the node's ID.
const (
	quietOM = "2026-05-04 09:00:01,200 [main] INFO ratis.OzoneManagerStateMachine: TransactionInfo not found in OM DB.\n" +
		"2026-05-04 09:00:11,500 [NODE-impl-thread1] INFO server.RaftServer$Division: NODE@group-0A1B: change Leader from null to om1 at term 1 for APPEND_ENTRIES, leader elected after 6100ms\n"
	omPeers = "2026-05-04 09:00:12,400 [om1-impl-thread1] INFO server.RaftServer$Division: om1@group-0A1B: start as a follower, " +
		"conf=conf: {index: -1, cur=peers:[om1|om1:9872, om2|om2:9872, om3|om3:9872]|listeners:[], old=null}\n"
	quietAudit    = `2026-05-04 09:05:00,000 | INFO  | OMAudit | user=alice | ip=192.0.2.7 | op=CREATE_VOLUME {"volume":"v05"} | ret=SUCCESS |` + "\n"
	quietDatanode = "2026-05-04 09:00:02,100 [NODE-ContainerReplicationThread-0] INFO replication.ReplicationSupervisor: Successful DONE reconcileContainerCommand: containerId=1, peerDatanodes=[a, b]\n"
	quietSCM      = "2026-05-04 09:00:01,100 [NODE-EventQueue] INFO reconciliation.ReconcileContainerEventHandler: Reconcile container event triggered for container #1 with peers [a, b]\n"
	scmPeers      = "2026-05-04 09:00:12,400 [scm1-impl-thread1] INFO server.RaftServer$Division: scm1@group-0A1B: start as a follower, " +
		"conf=conf: {index: -1, cur=peers:[scm1|scm1:9894, scm2|scm2:9894, scm3|scm3:9894]|listeners:[], old=null}\n"
)

// logsOf returns a file NODE.log with the text for each node.
func logsOf(text string, nodes ...string) map[string]string {
	files := map[string]string{}
	for _, node := range nodes {
		files[node+".log"] = strings.ReplaceAll(text, "NODE", node)
	}
	return files
}

func TestNoSignNeedsEveryLog(t *testing.T) {
	twoOMs := logsOf(quietOM, "om1", "om2")
	threeOMs := logsOf(quietOM, "om1", "om2", "om3")
	byHost := with(nil, "ozone-ozone-om-alpha.log", twoOMs["om1.log"], "ozone-ozone-om-beta.log", twoOMs["om2.log"])
	oms := []string{"16092", "16832", "17579", "17458"}
	datanodes := []string{"16804", "16810", "13086"}
	threeSCMs := logsOf(quietSCM, "scm1", "scm2", "scm3")
	threeSCMs["scm1.log"] += scmPeers
	lacksSCM := with(threeSCMs)
	delete(lacksSCM, "scm3.log")

	for _, c := range []struct {
		name    string
		reports []string
		files   map[string]string
		missing string // what the reason names; "": the answer is no-sign
	}{
		{name: "all OMs", reports: oms, files: with(threeOMs, "om1.log", threeOMs["om1.log"]+omPeers, "om-audit-om3.log", quietAudit)},
		{name: "a peer without a file", reports: oms, files: with(twoOMs, "om1.log", twoOMs["om1.log"]+omPeers), missing: "om3"},
		{name: "an empty file", reports: oms, files: with(twoOMs, "om3.log", ""), missing: "om3"},
		{name: "a skipped number", reports: oms, files: logsOf(quietOM, "om1", "om3"), missing: "om2"},
		{name: "only an audit log", reports: oms[:3], files: with(twoOMs, "om-audit-om3.log", quietAudit), missing: "om3"},
		{name: "only an audit log, which the report reads", reports: oms[3:], files: with(twoOMs, "om-audit-om3.log", quietAudit)},
		{name: "only an audit log of a host", reports: oms, files: with(byHost, "om-audit-gamma.log", quietAudit), missing: "gamma"},
		{name: "the audit log of a given host", reports: oms, files: with(byHost, "om-audit-beta.log", quietAudit, "ozone-ozone-om-gamma.log", threeOMs["om3.log"])},

		{name: "all datanodes", reports: datanodes, files: logsOf(quietDatanode, "datanode1", "datanode2", "datanode3")},
		{name: "a skipped datanode", reports: datanodes, files: logsOf(quietDatanode, "datanode1", "datanode2", "datanode4"), missing: "d3"},
		{name: "an empty file of a datanode", reports: datanodes, files: with(logsOf(quietDatanode, "datanode1"), "datanode2.log", ""), missing: "d2"},

		{name: "all SCMs", reports: []string{"13086"}, files: threeSCMs},
		{name: "an SCM without a file", reports: []string{"13086"}, files: lacksSCM, missing: "scm3"},
		{name: "no datanode at all", reports: []string{"16804"}, files: logsOf(quietSCM, "scm1"), missing: "datanode"},
		{name: "an SCM whose log cannot show the bug", reports: []string{"16804"}, files: with(lacksSCM, "datanode1.log", quietDatanode)},
	} {
		for _, report := range c.reports {
			d := match.Diagnosis(mustReadFolder(t, report, c.files))
			want := symptom.Maybe
			if c.missing == "" {
				want = symptom.NoSign
			}
			if d.Answer != want {
				t.Errorf("%s, %s: got %s (%s), want %s", report, c.name, d.Answer, d.Reason, want)
			} else if !strings.Contains(d.Reason, c.missing) {
				t.Errorf("%s, %s: the reason is %q, want it to name %s", report, c.name, d.Reason, c.missing)
			}
		}
	}
}
