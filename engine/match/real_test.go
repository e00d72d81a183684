package match_test

import (
	"compress/gzip"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/symptom"
	"interleave/scenarios"
)

// realCases are logs that Ozone 2.2.0 wrote, without most stack traces and lines of its start.
var realCases = []struct {
	files    string // a pattern below testdata/real; the folder begins with the number of the report
	answer   symptom.Answer
	versions string // that all components of the run have; "": unpatched
	quotes   string // a part of the last line that the answer quotes
}{
	{"17458-report/*", symptom.Bug, "", "ret=FAILURE"},
	{"17458-report/*audit.log", symptom.Bug, "", "ret=FAILURE"},
	{"17458-report/om?.log", symptom.Maybe, "", "Delete bucket failed"},
	{"17458-report/om1.log", symptom.Maybe, "", "snapshotPurgeRequest"},
	{"17458-report/om2.log", symptom.Maybe, "", "Delete bucket failed"},
	{"17458-report/om1-audit.log", symptom.Maybe, "", "ret=SUCCESS"},
	{"17458-report/om2-audit.log", symptom.Maybe, "", "ret=FAILURE"},
	{"17458-two-snapshots/*", symptom.NoSign, "", "when it has snapshots"},
	{"17458-two-snapshots/om2.log", symptom.Maybe, "", "when it has snapshots"},
	{"17579-report/om*", symptom.Maybe, "", "at term 2 for becomeLeader"},
	{"17579-report/joint*", symptom.Maybe, "", "omNode-2 at term 2 for becomeLeader"},
	{"17579-report/om3*", symptom.Maybe, "", "to omNode-2 at term 2"},
	{"16832-report/om*", symptom.Bug, "", "NullPointerException"},
	{"16832-report/joint*", symptom.Bug, "", "NullPointerException"},
	{"16832-report/om1*", symptom.Bug, "", "NullPointerException"},
	{"16832-report/om2*", symptom.Maybe, "", "firstAvailable=(t:2, i:55)"},
	{"16804-report/*", symptom.Maybe, "", "containerId=11,"},
	{"16810-a/*", symptom.Maybe, "release", "Data checksum updated"},
	{"16810-a/d2.log", symptom.Maybe, "release", "Data checksum updated"},
}

// realLogs returns the texts of the files that a pattern names, by their names.
func realLogs(t testing.TB, pattern string) map[string]string {
	t.Helper()
	paths, err := filepath.Glob("testdata/real/" + pattern)
	if err != nil || paths == nil {
		t.Fatalf("no file is %s: %v", pattern, err)
	}
	texts := map[string]string{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err == nil && strings.HasSuffix(path, ".gz") {
			var packed *gzip.Reader
			if packed, err = gzip.NewReader(strings.NewReader(string(text))); err == nil {
				text, err = io.ReadAll(packed)
			}
		}
		if err != nil {
			t.Fatal(err)
		}
		texts[filepath.Base(path)] = string(text)
	}
	return texts
}

var reports = sync.OnceValue(scenarios.All)

// reportOf returns the report that a folder of testdata/real is about.
func reportOf(pattern string) *engine.Scenario {
	number, _, _ := strings.Cut(pattern, "-")
	return engine.Find(reports(), "hdds-"+number)
}

// linesOf reads files as a user gives them.
func linesOf(t testing.TB, s *engine.Scenario, files map[string]string) *match.Lines {
	t.Helper()
	all, err := match.Collect(s, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := all.Add(t.Context(), name, "", strings.NewReader(files[name])); err != nil {
			t.Fatal(err)
		}
	}
	lines, err := all.Lines(1000)
	if err != nil {
		t.Fatal(err)
	}
	return lines
}

func TestRealLogs(t *testing.T) { testRealLogs(t, 0, 1) }

func testRealLogs(t *testing.T, from, to int) {
	for _, c := range realCases[from:to] {
		t.Run(c.files, func(t *testing.T) {
			t.Parallel()
			s := reportOf(c.files)
			f := linesOf(t, s, realLogs(t, c.files)).Best(t.Context(), match.Setups(s), match.DefaultLimits)
			d := f.Diagnosis
			if f.Verdict() != match.Fits || d.Answer != c.answer || (d.Advice != "") != (c.answer == symptom.Maybe) {
				t.Fatalf("%s, %+v, want %s", f.Verdict(), d, c.answer)
			}
			if quoted := d.Lines[len(d.Lines)-1].Text; !strings.Contains(quoted, c.quotes) {
				t.Errorf("it quotes %q, want %q", quoted, c.quotes)
			}
			if version := f.Setup.Get(s.Switches[0].Key); version != c.versions && (version != "shipped" || c.versions != "") {
				t.Errorf("the run has the setup %s, want the version %q", f.Setup.Label(), c.versions)
			}
			for _, step := range engine.Replay(f.Setup.Machine(), f.Fit.Schedule).Steps {
				if step.Reason != "" {
					t.Errorf("an event of the run cannot happen: %s", step.Reason)
				}
			}
		})
	}
}

// BenchmarkRealLogs measures the time from the files to the answer, with what can follow the run.
// Run it with -cpu=1.
func BenchmarkRealLogs(b *testing.B) {
	for _, c := range realCases {
		b.Run(c.files, func(b *testing.B) {
			s := reportOf(c.files)
			files := realLogs(b, c.files)
			for b.Loop() {
				linesOf(b, s, files).Best(b.Context(), match.Setups(s), match.DefaultLimits).Fit.Follow(b.Context())
			}
		})
	}
}

// TestJointFile checks that the threads of a file say whose lines they are.
func TestJointFile(t *testing.T) {
	s := reportOf("17458")
	for pattern, want := range map[string]symptom.Answer{"17458-report/om?.log": symptom.Maybe, "17458-two-snapshots/*": symptom.NoSign} {
		files := realLogs(t, pattern)
		lines := linesOf(t, s, map[string]string{"output.txt": files["om1.log"] + files["om2.log"]})
		if counts := lines.Counts(); len(counts) != 2 || counts[1].Component != "om2" {
			t.Errorf("%s in one file: got the counts %+v, want two, the second for om2", pattern, counts)
		}
		if d := match.Diagnosis(lines); d.Answer != want {
			t.Errorf("%s in one file: the diagnosis is %s (%s), want %s", pattern, d.Answer, d.Reason, want)
		}
	}
	// The SCM of a mini cluster has its second election before any OM has one.
	joint := realLogs(t, "17579-report/joint*")["joint.log.gz"]
	joint = joint[:strings.Index(joint, "receive transferLeadership")]
	if d := match.Diagnosis(linesOf(t, reportOf("17579"), map[string]string{"output.txt": joint})); d.Answer != symptom.NoSign {
		t.Errorf("the log before the change of leader gives %s (%s), want %s", d.Answer, d.Reason, symptom.NoSign)
	}
}

// TestOtherNodes checks that the failure is found on whichever nodes it happens.
func TestOtherNodes(t *testing.T) {
	for _, c := range []struct {
		files string
		names *strings.Replacer
	}{
		{"16832-report/om*", strings.NewReplacer("om1", "om3", "om2", "om1", "om3", "om2")},
		{"17458-report/*", strings.NewReplacer("om1", "om2", "om2", "om1")},
		{"17458-report/*", strings.NewReplacer("om2", "om3")},
	} {
		s := reportOf(c.files)
		files := map[string]string{}
		for name, text := range realLogs(t, c.files) {
			files[c.names.Replace(name)] = text
		}
		f := linesOf(t, s, files).Best(t.Context(), match.Setups(s), match.DefaultLimits)
		names := slices.Sorted(maps.Keys(files))
		if f.Verdict() != match.Fits {
			t.Errorf("%v: the verdict is %s, want %s", names, f.Verdict(), match.Fits)
		}
		if d := f.Diagnosis; d.Answer != symptom.Bug {
			t.Errorf("%v: the diagnosis is %s (%s), want %s", names, d.Answer, d.Reason, symptom.Bug)
		}
	}
}

// TestNoFalseBug checks that a log without the failure does not get the answer "bug" in any order of
// its lines, and neither does the log of another report.
func TestNoFalseBug(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	all := logging(t)
	for _, c := range realCases {
		files := realLogs(t, c.files)
		for i := 0; i < 3 && c.answer != symptom.Bug; i++ {
			shuffled := map[string]string{}
			for name, text := range files {
				lines := strings.SplitAfter(text, "\n")
				random.Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
				shuffled[name] = strings.Join(lines, "")
			}
			if d := match.Diagnosis(linesOf(t, reportOf(c.files), shuffled)); d.Answer == symptom.Bug {
				t.Errorf("%s, shuffled: got %+v, want another answer than %s", c.files, d, symptom.Bug)
			}
		}
		if c.answer != symptom.Bug || strings.Contains(c.files, "joint") {
			continue
		}
		for _, other := range all {
			writers := match.Writers(other)
			renamed := map[string]string{}
			for i, name := range slices.Sorted(maps.Keys(files)) {
				renamed[writers[i%len(writers)]+".log."+strings.Repeat("x", i+2)] = files[name]
			}
			if d := match.Diagnosis(linesOf(t, other, renamed)); other.ID != reportOf(c.files).ID && d.Answer == symptom.Bug {
				t.Errorf("%s shows %s: %+v, want another answer than %s", c.files, other.ID, d, symptom.Bug)
			}
		}
	}
}
