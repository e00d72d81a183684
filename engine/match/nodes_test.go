package match_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/match"
	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// TestNodes checks which files are taken for one node.
func TestNodes(t *testing.T) {
	line := func(second int, thread, logger string) string {
		return fmt.Sprintf("2026-03-01 12:00:%02d,000 [%s] INFO %s: hello\n", second, thread, logger)
	}
	om := line(1, "main", "om.OzoneManager")
	dn := line(1, "main", "a.HddsDatanodeService")
	scm := line(1, "main", "a.StorageContainerManager")
	const audit = "2026-03-01 12:00:01,000 | INFO  | OMAudit | user=a | op=DELETE_BUCKET {\"volume\":\"v\",\"bucket\":\"b\",\"Transaction\":\"7\"} | ret=SUCCESS |\n"
	const uuid = "a1a1a1a1-0000-4000-8000-00000000000a-"
	for _, c := range []struct {
		report string
		files  map[string]string
		want   string // the nodes, each with the number of its files
	}{
		{
			report: "17458",
			files: map[string]string{
				"ozone-u-om-10.0.0.1.log": om,
				"ozone-u-om-10.0.0.2.log": om,
				"om-audit-10.0.0.2.log":   audit,
			},
			want: "om1:2 om2:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"ozone-u-om-n.east.org.log": om,
				"ozone-u-om-n.west.org.log": om,
				"om-audit-n.west.org.log":   audit,
			},
			want: "om1:2 om2:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"a/ozone-u-om-localhost.log": line(1, "om1-x", "A"),
				"b/ozone-u-om-localhost.log": line(1, "om2-x", "A"),
				"b/om-audit-localhost.log":   audit,
			},
			want: "om1:1 om2:2",
		},
		{
			report: "17458",
			files:  map[string]string{"om1/ozone.log": om, "om3/ozone.log": om, "om3/om-audit.log": audit},
			want:   "om1:1 om3:2",
		},
		{
			report: "17458",
			files: map[string]string{
				"om1-before.log":      om,
				"om1.log.2026-03-01":  om,
				"om1 (1).log":         om,
				"ozone-u-scm-om1.log": scm,
			},
			want: "om1:3",
		},
		{
			report: "17458",
			files:  map[string]string{"first.log": line(1, "om2-x", "A"), "second.log": line(1, "om2-x", "A")},
			want:   "om2:2",
		},
		{report: "17458", files: map[string]string{"alder/ozone-om.log": om, "beech/om-audit.log": audit}, want: "om1:1 om2:1"},
		{
			report: "17458",
			files:  map[string]string{"main/alder.log": om, "main/beech.log": om, "om-audit-beech.log": audit},
			want:   "om1:2 om2:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"x.log": line(1, "east-OMStateMachineApplyTransactionThread - 0", "om.OzoneManager") +
					line(1, "west-OMDoubleBufferFlushThread", "om.OzoneManager"),
			},
			want: "om1:1 om2:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"x.log": "### om1\n" + om + "### om2\n" + om +
					"::::::::::::::\nom3.log\n::::::::::::::\n" + om + "---- BEGIN ----\n" + om,
			},
			want: "om1:1 om2:1 om3:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"ns/om-0/logs.txt": om,
				"ns/om-1/logs.txt": om,
				"ns/om-2/logs.txt": om,
				"ns/om-3/logs.txt": om,
			},
			want: "om1:1 om2:1 om3:1 om4:1",
		},
		{report: "17458", files: map[string]string{"x.log": "alder: " + om + "beech: " + om + "alder: " + audit}, want: "om1:1 om2:1"},
		{
			report: "17458",
			files: map[string]string{
				"alder-logs/ozone-om.log":  om,
				"beech-logs/ozone-om.log":  om,
				"beech-audit/om-audit.log": audit,
			},
			want: "om1:2 om2:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"alder/data/ozone-om.log":     om,
				"beech/data/ozone-om.log":     om,
				"beech/security/om-audit.log": audit,
			},
			want: "om1:2 om2:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"ozone-om.log": line(1, "om2-x", "A") + "2026-03-01 12:00:01,000 [grpc] INFO A: om1->om2#7 failed\n",
			},
			want: "om2:1",
		},
		{
			report: "17458",
			files: map[string]string{
				"x.json": `{"host":"alder","ts":1772366401,"level":"INFO","logger":"OzoneManager","thread":"om2-x","msg":"hello"}` + "\n" +
					`{"host":"beech","log":"` + om[:len(om)-1] + `"}` + "\n" +
					`{"host":"alder","log":"` + strings.ReplaceAll(audit[:len(audit)-1], `"`, `\"`) + `"}`,
			},
			want: "om1:1 om2:1",
		},
		{
			report: "16804",
			files: map[string]string{
				"1.log":                      dn,
				"2.log":                      dn,
				"ozone-u-datanode-om-1.log":  dn,
				"ozone-u-datanode-scm-1.log": dn,
			},
			want: "d1:1 d2:1 d3:1 d4:1",
		},
		{
			report: "16804",
			files:  map[string]string{"ozone-u-datanode-rack1-dn1.log": dn, "ozone-u-datanode-rack2-dn1.log": dn},
			want:   "d1:1 d2:1",
		},
		{
			report: "16804",
			files: map[string]string{
				"ozone-u-datanode-old.log": line(1, uuid, "a.StateContext"),
				"ozone-u-datanode-new.log": line(9, uuid, "a.StateContext"),
			},
			want: "d1:2",
		},
		{
			report: "16804",
			files: map[string]string{
				"scm1.log":      scm,
				"scm2.log":      scm,
				"recon.log":     line(1, "main", "a.ContainerReportHandler"),
				"om1/ozone.log": dn,
			},
			want: "scm:2 d1:1",
		},
	} {
		lines, err := readFolder(t, reportOf(c.report), c.files)
		if err != nil {
			t.Errorf("reading the files %v: %v", c.files, err)
			continue
		}
		var got []string
		for _, n := range lines.Nodes() {
			got = append(got, fmt.Sprintf("%s:%d", n.Component, len(n.Files)))
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("got %+v, want %s", lines.Nodes(), c.want)
		}
	}
}

// TestCopies checks that a line counts once if two files of a node have it.
func TestCopies(t *testing.T) {
	files := realLogs(t, "17458-report/*")
	lines, err := readFolder(t, reportOf("17458"), map[string]string{
		"a.zip": zipped(files),
		"b.tgz": gzipped(tarred(map[string]string{"inner.tar": tarred(files)})),
	})
	if err != nil {
		t.Fatal(err)
	}
	if got := match.Diagnosis(lines).Answer; got != symptom.Bug {
		t.Errorf("two copies of the logs give the diagnosis %s, want %s", got, symptom.Bug)
	}
	counts := lines.Counts()
	if len(counts) != 2 {
		t.Fatalf("got counts for %d nodes, want 2: %+v", len(counts), counts)
	}
	if counts[0].Known != 8 {
		t.Errorf("the first node has %d known lines, want 8, each counted once", counts[0].Known)
	}
	if got := lines.Nodes()[0].Files; len(got) != 4 {
		t.Errorf("the first node has the files %v, want 4", got)
	}
}

// TestArchiveLimits checks that the members of an archive share one limit.
func TestArchiveLimits(t *testing.T) {
	large := map[string]string{}
	many := map[string]string{}
	for i := range 5001 {
		many[fmt.Sprint(i)] = ""
		large[fmt.Sprint(i%8, ".gz")] = ""
	}
	for name := range large {
		large[name] = gzipped(strings.Repeat("text\n", 60_000))
	}
	for _, pack := range []func(map[string]string) string{tarred, zipped} {
		all, _ := match.Collect(reportOf("17458"), 1<<20)
		if err := all.Offer(t.Context(), "large", "", strings.NewReader(pack(large))); !errors.Is(err, logs.ErrTooLong) {
			t.Errorf("2.4 MB in eight members: got the error %v, want %v", err, logs.ErrTooLong)
		}
		all, _ = match.Collect(reportOf("17458"), 0)
		err := all.Offer(t.Context(), "many", "", strings.NewReader(pack(many)))
		if err == nil || !strings.Contains(err.Error(), "more than 5000 files") {
			t.Errorf("5,001 members: got the error %v, want one about more than 5000 files", err)
		}
	}
	if _, err := readFolder(t, reportOf("17458"), many); err == nil || !strings.Contains(err.Error(), "more than 5000 files") {
		t.Errorf("a folder of 5,001 files: got the error %v, want one about more than 5000 files", err)
	}
}

// TestPurgeOfSeveral checks that each snapshot of a purge counts, in both wordings and behind any prefix.
func TestPurgeOfSeveral(t *testing.T) {
	const ours, other = `snapshotDBKeys: "/vol1/photos/snap1"`, `snapshotDBKeys: "/vol1/films/old"`
	old := realLogs(t, "17458-report/om1.log")["om1.log"]
	several := strings.Replace(old, ours, other+"\n"+ours+"\n"+`snapshotDBKeys: "/vol2/x/y"`, 1)
	master := regexp.MustCompile(`Request: \{snapshotDBKeys.*\n.*`).ReplaceAllString(old,
		"Request for snapshots: [/vol1/films/old (snapshotId='1'), /vol1/photos/snap1 (snapshotId='57c3c3e8-8744-31ef-97ae-79a8972bdfd4')] along with updating snapshots: {}.")
	var interleaved, byLine, byEntry strings.Builder
	for line := range strings.Lines(several) {
		interleaved.WriteString("om1-1  | " + line + "scm1-1  | 2026-12-26 06:04:45,000 INFO a.StorageContainerManager: hello\n")
		_ = json.NewEncoder(&byLine).Encode(map[string]string{"log": line}) // into memory
	}
	starts := append(entryStart.FindAllStringIndex(several, -1), []int{len(several)})
	for i := 1; i < len(starts); i++ {
		_ = json.NewEncoder(&byEntry).Encode(map[string]string{"message": several[starts[i-1][0]:starts[i][0]]})
	}
	s := reportOf("17458")
	want := linesOf(t, s, map[string]string{"om1.log": old}).Counts()[0].Known
	for name, text := range map[string]string{
		"2.2.0":        several,
		"master":       master,
		"compose":      interleaved.String(),
		"JSON lines":   byLine.String(),
		"JSON entries": byEntry.String(),
	} {
		lines, err := readFolder(t, s, map[string]string{"x.log": text}, "photos")
		if err != nil {
			t.Fatal(name, err)
		}
		again, err := readFolder(t, s, map[string]string{"om1.log": lines.Files()[0].Log.String()}, "photos") // as the page keeps it
		if err != nil {
			t.Fatal(name, err)
		}
		for _, l := range []*match.Lines{lines, again} {
			d := match.Diagnosis(l)
			isPurge := func(s symptom.Seen) bool { return s.Name == "snapshot purged" && s.Values["snapshot"] == "snap1" }
			if d.Answer != symptom.Maybe {
				t.Errorf("%s: the diagnosis is %s (%s), want %s", name, d.Answer, d.Reason, symptom.Maybe)
			}
			if !slices.ContainsFunc(d.Lines, isPurge) {
				t.Errorf("%s: the diagnosis cites %+v, want the purge of snap1 among the lines", name, d.Lines)
			}
			if got := l.Counts()[0].Known; got != want {
				t.Errorf("%s: got %d known lines, want %d", name, got, want)
			}
			if l.Choices() == nil {
				t.Errorf("%s: Choices is nil, want a choice between the subjects of the log", name)
			}
		}
	}
}

// On master, SCM's line lists the targets before the peers. Only a change of the peers is a sign of HDDS-13086.
func TestTargetsAreNotPeers(t *testing.T) {
	const sent = "2026-03-01 12:00:01,000 INFO a.ReconcileContainerEventHandler: Reconcile container event triggered for container #1 with targets [%s] and peers [%s]\n"
	for _, c := range []struct {
		targets, peers string
		want           symptom.Answer
	}{
		{targets: "a1", peers: "a1, b2", want: symptom.NoSign},
		{targets: "a1, b2", peers: "a1, b2, c3", want: symptom.Maybe},
	} {
		log := fmt.Sprintf(sent, "a1, b2", "a1, b2") + fmt.Sprintf(sent, c.targets, c.peers)
		lines := linesOf(t, reportOf("13086"), map[string]string{"scm.log": log})
		if got := match.Diagnosis(lines).Answer; got != c.want {
			t.Errorf("the targets %s and the peers %s give %s, want %s", c.targets, c.peers, got, c.want)
		}
	}
}

// TestPeerMoves checks that a peer with a new address is the same peer.
func TestPeerMoves(t *testing.T) {
	const sent = "2026-03-01 12:00:01,000 INFO a.ReconcileContainerEventHandler: Reconcile container event triggered for container #1 with peers [a1(h/10.0.0.1), %s]\n"
	for peer, want := range map[string]symptom.Answer{"b2(g/10.0.0.9)": symptom.NoSign, "c3(g/10.0.0.2)": symptom.Maybe} {
		lines := linesOf(t, reportOf("13086"), map[string]string{"scm.log": fmt.Sprintf(sent, "b2(g/10.0.0.2)") + fmt.Sprintf(sent, peer)})
		if got := match.Diagnosis(lines).Answer; got != want {
			t.Errorf("%s gives %s, want %s", peer, got, want)
		}
	}
}
