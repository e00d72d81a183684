package match_test

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/engine/internal/input"
	"interleave/engine/match"
	"interleave/engine/symptom"
)

// healthyOMs returns the real logs of an OM that deleted the bucket, under each of some names.
func healthyOMs(t *testing.T, names ...string) map[string]string {
	t.Helper()
	files := map[string]string{}
	for file, text := range realLogs(t, "17458-report/om1*") {
		for _, name := range names {
			files[strings.Replace(file, "om1", name, 1)] = strings.ReplaceAll(text, "om1", name)
		}
	}
	return files
}

// with returns a copy of files with more names and texts.
func with(files map[string]string, more ...string) map[string]string {
	all := map[string]string{}
	maps.Copy(all, files)
	for pair := range slices.Chunk(more, 2) {
		all[pair[0]] = pair[1]
	}
	return all
}

func mustReadFolder(t *testing.T, report string, files map[string]string) *match.Lines {
	t.Helper()
	lines, err := readFolder(t, reportOf(report), files)
	if err != nil {
		t.Fatalf("reading the files %v: %v", slices.Sorted(maps.Keys(files)), err)
	}
	return lines
}

func TestNoSignNeedsEvidence(t *testing.T) {
	const cut, peers = "\x1f\x8b\x08", "2026-12-26 06:04:47,000 [om1-impl] INFO server.RaftServer$Division: om1@group-D6: set configuration conf: {index: 0, cur=peers:[om1|a:1, om2|b:1, om3|c:1]|listeners:[], old=null}\n"
	const object = `{"log": "2026-12-26 06:04:47,000 [main] INFO om.OzoneManager: Stopping"}`
	two := healthyOMs(t, "om1", "om2")
	three := healthyOMs(t, "om1", "om2", "om3")
	beforePurge, _, _ := strings.Cut(two["om2.log"], "2026-12-26 06:04:42")
	beforeShutdown, _, _ := strings.Cut(two["om2.log"], "2026-12-26 06:04:46")
	const later = "2026-12-26 07:00:00,000 [om2-OMDoubleBufferFlushThread] INFO org.apache.hadoop.ozone.om.ratis.OzoneManagerDoubleBuffer: Stopping OMDoubleBuffer flush thread\n"
	const laterAudit = `2026-12-26 07:00:00,000 | INFO  | OMAudit | user=u | ip=127.0.0.1 | op=READ_VOLUME {"volume":"vol1"} | ret=SUCCESS |` + "\n"
	for name, c := range map[string]struct {
		files   map[string]string
		missing string // that the reason names; "": the answer is no-sign
	}{
		"two OMs":         {files: two},
		"no audit logs":   {files: with(two, "om1-audit.log", "", "om2-audit.log", "")},
		"all peers":       {files: with(three, "om1.log", two["om1.log"]+peers)},
		"a peer has left": {files: with(two, "om1.log", two["om1.log"]+peers+strings.Replace(peers, ", om3|c:1", "", 1))},
		"foreign files": {
			files: with(two,
				"heap.hprof.gz", cut,
				"scm.log.gz", cut,
				"om-gc.log.gz", cut,
				"om.db/000012.log", "a\x01\x00",
				"om1.out", "",
				"x.jar", "PK\x03\x04",
			),
		},
		"a peer without a log":  {files: with(two, "om1.log", two["om1.log"]+peers), missing: "om3"},
		"a skipped number":      {files: healthyOMs(t, "om1", "om3"), missing: "om2"},
		"an empty log":          {files: with(two, "om3.log", ""), missing: "om3"},
		"one audit log less":    {files: with(three, "om3-audit.log", "")},
		"an end at the request": {files: with(two, "om2-audit.log", "", "om2.log", beforeShutdown), missing: "om2"},
		"a start after it": {
			files:   with(three, "om3-audit.log", "", "om3.log", strings.ReplaceAll(later, "om2", "om3")),
			missing: "om3",
		},
		"only a later audit log": {files: with(two, "om2-audit.log", laterAudit, "om2.log", beforeShutdown), missing: "om2"},
		"only an earlier audit log": {
			files: with(three,
				"om3-audit.log", strings.Replace(laterAudit, " 07:", " 05:", 1),
				"om3.log", strings.ReplaceAll(later, "om2", "om3"),
			),
			missing: "om3",
		},
		"a follower that lags": {files: with(two, "om2-audit.log", "", "om2.log", beforePurge+later), missing: "om2"},
		"an end before purge":  {files: with(nil, "om1.log", two["om1.log"], "om2.log", beforePurge), missing: "om2"},
		"a cut file":           {files: with(two, "om2.log.1.gz", cut), missing: "om2.log.1.gz"},
		"an empty gzip file":   {files: with(two, "om2.log.1.gz", ""), missing: "om2.log.1.gz"},
		"xz":                   {files: with(two, "om2.log.1.xz", "\xfd7zXZ\x00"), missing: "om2.log.1.xz"},
		"only zero bytes":      {files: with(two, "om2.log.1", strings.Repeat("\x00", 5000)), missing: "om2.log.1"},
		"an array on one line": {files: with(two, "om2.log", two["om2.log"]+"["+object+", "+object+"]\n"), missing: "om2.log"},
		"a hole": {
			files:   with(two, "om2.log", strings.Replace(two["om2.log"], "Stopping", strings.Repeat("\x00", 4096), 1)),
			missing: "om2.log",
		},
	} {
		d := match.Diagnosis(mustReadFolder(t, "17458", c.files))
		if d.Answer == symptom.Bug {
			t.Errorf("%s: healthy logs give %s (%s), want another answer", name, d.Answer, d.Reason)
		}
		if c.missing == "" && d.Answer != symptom.NoSign {
			t.Errorf("%s: got %s (%s), want %s", name, d.Answer, d.Reason, symptom.NoSign)
		}
		if c.missing != "" && d.Answer == symptom.NoSign {
			t.Errorf("%s: got %s, want a doubt about %s", name, d.Answer, c.missing)
		}
		if !strings.Contains(d.Reason, c.missing) {
			t.Errorf("%s: the reason is %q, want it to name %s", name, d.Reason, c.missing)
		}
	}
	if d := match.Diagnosis(mustReadFolder(t, "17458", with(realLogs(t, "17458-report/*"), "om3.log.gz", cut))); d.Answer != symptom.Bug {
		t.Errorf("a damaged file beside the bug gives %s, want %s", d.Answer, symptom.Bug)
	}
	unfinished, _, _ := strings.Cut(realLogs(t, "16810-a/d2.log")["d2.log"], "Skipping chunk")
	if d := match.Diagnosis(mustReadFolder(t, "16810", with(nil, "d2.log", unfinished))); d.Answer != symptom.Maybe {
		t.Errorf("a log that ends within a reconciliation gives %s, want %s", d.Answer, symptom.Maybe)
	}
}

// offerNamed reads one file as if the command line named it.
func offerNamed(t *testing.T, name, content string) (*match.Lines, error) {
	t.Helper()
	all, err := match.Collect(reportOf("17458"), 0)
	if err == nil {
		err = all.OfferNamed(t.Context(), name, "", strings.NewReader(content))
	}
	if err != nil {
		return nil, err
	}
	return all.Lines(1000)
}

func flipBit(text string, bit int) string {
	b := []byte(text)
	b[bit/8] ^= 1 << (bit % 8)
	return string(b)
}

func TestArchivesAreReadToTheirEnd(t *testing.T) {
	files := realLogs(t, "17458-report/*")
	plain := tarred(files)
	zipFile := zipped(with(files, "a.bin", "abc\x00"+strings.Repeat("x", 1<<18)))
	packed := gzipped(plain)
	for name, content := range map[string]string{
		"checksum.tgz": flipBit(packed, 8*(len(packed)-6)), "trailer.tgz": packed[:len(packed)-4], "magic.tgz": flipBit(packed, 0),
		"padding.tar": plain[:1500], "marker.tar": plain[:len(plain)-1024], "half-marker.tar": plain[:len(plain)-512],
		"cut.zip": zipFile[:len(zipFile)-30], "checksum.zip": flipBit(zipFile, 8*(strings.Index(zipFile, "PK\x01\x02")+16)),
	} {
		if _, err := offerNamed(t, name, content); !errors.Is(err, input.ErrDamaged) {
			t.Errorf("%s: got %v, want damage", name, err)
		}
	}
	for name, content := range map[string]string{
		"padded.tgz": packed + strings.Repeat("\x00", 512), "whole.zip": zipFile,
		"appended.tgz": gzipped(tarred(healthyOMs(t, "om1"))) + gzipped(tarred(realLogs(t, "17458-report/om2*"))),
	} {
		if lines, err := offerNamed(t, name, content); err != nil || match.Diagnosis(lines).Answer != symptom.Bug {
			t.Errorf("%s does not show the bug: %v", name, err)
		}
	}
	if _, err := offerNamed(t, "home.tar", tarred(with(nil, "home/.ozone/om1.log", files["om1.log"]))); !errors.Is(err, input.ErrHidden) {
		t.Errorf("an archive of hidden files: %v", err)
	}
}

func TestMembersAreLeftOutWithTheirReason(t *testing.T) {
	healthy := healthyOMs(t, "om1", "om2")
	inTar := func(h tar.Header) string {
		var b bytes.Buffer
		_ = tar.NewWriter(&b).WriteHeader(&h) // into memory
		return b.String() + tarred(healthy)
	}
	inZip := func(h zip.FileHeader) string {
		var b bytes.Buffer
		w := zip.NewWriter(&b)
		_, _ = w.CreateRaw(&h) // into memory
		_ = w.Close()
		return b.String()
	}
	for _, c := range []struct {
		archive, reason string
		want            symptom.Answer
	}{
		{inTar(tar.Header{Name: "om3.log", Typeflag: tar.TypeSymlink, Linkname: "/var/om3.log"}), "link", symptom.Maybe},
		{inTar(tar.Header{Name: "om3.log", Typeflag: tar.TypeLink, Linkname: ".snapshot/om3.log"}), "link", symptom.Maybe},
		{inTar(tar.Header{Name: "om.log", Typeflag: tar.TypeSymlink, Linkname: "om1.log"}), "link to another file", symptom.NoSign},
		{inTar(tar.Header{Name: "pipe", Typeflag: tar.TypeFifo}), "no regular file", symptom.NoSign},
		{inTar(tar.Header{Name: "._om1.log"}), "hidden", symptom.NoSign},
		{inTar(tar.Header{Name: "om1.out"}), "empty", symptom.NoSign},
		{inZip(zip.FileHeader{Name: "om3.log", Flags: 1}), "password", symptom.Maybe},
		{inZip(zip.FileHeader{Name: "om3.log", Method: 12}), "another method", symptom.Maybe},
	} {
		lines := mustReadFolder(t, "17458", with(healthy, "archive", c.archive))
		if out := lines.LeftOut(); len(out) != 1 || !strings.Contains(out[0].Reason, c.reason) {
			t.Errorf("the files left out are %v, want one with the reason %q", out, c.reason)
		}
		if got := match.Diagnosis(lines).Answer; got != c.want {
			t.Errorf("%s: the diagnosis is %s, want %s", c.reason, got, c.want)
		}
	}
}

// TestRefusalIsNeverMissed cuts the log of the OM that refused after each of its lines. Without its
// audit log, no part of it may pass for a log that goes on without a refusal.
func TestRefusalIsNeverMissed(t *testing.T) {
	files := with(realLogs(t, "17458-report/*"), "om2-audit.log", "")
	cut := ""
	for line := range strings.Lines(files["om2.log"]) {
		cut += line
		if !strings.Contains(line, "Request") && !strings.Contains(line, "06:04:4") {
			continue
		}
		if d := match.Diagnosis(mustReadFolder(t, "17458", with(files, "om2.log", cut))); d.Answer == symptom.NoSign {
			t.Fatalf("no-sign for a log that ends with %s", line)
		}
	}
}
