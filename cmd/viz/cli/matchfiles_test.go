//go:build long

package cli

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine/match"
)

const logForms = "../../../engine/match/testdata/forms/"

func readForm(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(logForms + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestMatchForms(t *testing.T) { testMatchForms(t, firstCase) }

func testMatchForms(t *testing.T, p portion) {
	stray, _ := filepath.Glob(logForms + "stray-file/*")
	for _, c := range casesOf(p, []struct {
		args []string
		want string
	}{
		{[]string{"hdds-17458", logForms + "host-names"}, "bug om1 om2; om1=alder+ om2=beech+"},
		{
			[]string{"hdds-17458", logForms + "host-names", "--as", "om3=" + logForms + "host-names/om-audit-beech.log"},
			"bug om1 om3; om1=alder+ om3=beech+",
		},
		{[]string{"hdds-16804", logForms + "datanode-name"}, "maybe d1; d1=alder"},
		{[]string{"hdds-16804", "--as", "datanode5=" + logForms + "datanode-name"}, "maybe d5; d5=alder"},
		{[]string{"hdds-16804", logForms + "three-datanodes.log"}, "maybe d3; d1 d2 d3"},
		{[]string{"hdds-13086", logForms + "mini-cluster.txt"}, "no-sign; scm=scm1 d1=a1a1a1a1 d2=b2b2b2b2 d3=c3c3c3c3"},
		{[]string{"hdds-13086", "--as", "d1=" + logForms + "mini-cluster.txt"}, "no-sign; scm=scm1 d1=a1a1a1a1 d2=b2b2b2b2 d3=c3c3c3c3"},
		{append([]string{"hdds-17458", logForms + "datanode-name"}, stray...), "bug om1 om2; om1+ om2+ -om1.out -ozone-ops-datanode-alder.log"},
		{[]string{"hdds-17458", logForms + "log-ends-early"}, "maybe om1; om1 om2"},
		{[]string{"hdds-17458", logForms + "mixed-lines.log"}, "maybe om2 om2; om1 om2"},
		{[]string{"hdds-17458", logForms + "json-exception"}, "maybe; om1"},
		{[]string{"hdds-17458", logForms + "hosts-merged.ndjson"}, "bug om1 om2; om1=alder om2=beech"},
		{[]string{"hdds-17458", logForms + "downloads"}, "bug om1 om2; om1+ om2+"},
		{[]string{"hdds-17458", logForms + "leading-zeros"}, "bug om1 om2; om1 om2"},
		{[]string{"hdds-17458", logForms + "joined.txt"}, "bug om1 om2; om1+ om2+"},
		{[]string{"hdds-17458", logForms + "two-snapshots.log", "--about", "orders"}, "maybe om1; om1"},
		{[]string{"hdds-16832", "--as", "om2=../../../engine/match/testdata/real/16832-report/om1.log.gz"}, "bug b b b; b=omNode-1"},
	}) {
		if got, stderr := runMatchJSON(t, c.args...); got.String() != c.want || got.Verdict != "fits" {
			t.Errorf("%v: %s, %s %s, want %s", c.args, got.Verdict, got, stderr, c.want)
		}
	}
}

// TestMatchInventsNoNode checks that a run has a node without a log only where the lines need it, and that this is said.
func TestMatchInventsNoNode(t *testing.T) {
	got, _ := runMatchJSON(t, "hdds-16810", logForms+"full-repair")
	if want := "no-sign; d1 d2 d3"; got.String() != want {
		t.Errorf("the logs of three datanodes give %q, want %q", got.String(), want)
	}
	if len(got.Unlogged) > 0 {
		t.Errorf("the run for three datanodes also has %v, want no node without a log", got.Unlogged)
	}
	if slices.ContainsFunc(got.Values, func(v match.Value) bool { return v.Model == "d4" }) {
		t.Errorf("the logs of three datanodes give the values %v, want none for d4", got.Values)
	}
	if got, _ := runMatchJSON(t, "hdds-16804", logForms+"datanode-name"); !slices.Equal(got.Unlogged, []string{"SCM"}) {
		t.Errorf("the run for one datanode also has %v, want the SCM", got.Unlogged)
	}
	if got, _ := runMatchJSON(t, "hdds-17458", logForms+"two-snapshots.log"); !slices.Equal(got.Unlogged, []string{"om2"}) {
		t.Errorf("the run for one OM also has %v, want om2", got.Unlogged)
	}
}

// advised matches a flag in an error, as a shell reads it. Single quotes fail on Windows, so only a flag
// with double quotes in it may have them.
var advised = regexp.MustCompile(` --as (?:'([^']*"[^']*)'|"([^"]*)"|(\S+))`)

// TestMatchAdvice follows each advice. It must lead to the answer, and no error may come twice.
func TestMatchAdvice(t *testing.T) { testMatchAdvice(t, firstCase) }

func testMatchAdvice(t *testing.T, p portion) {
	logs := map[string]string{}
	for _, name := range []string{"om1.log", "om2.log", "om1-audit.log", "om2-audit.log"} {
		logs[name] = readForm(t, "stray-file/"+name)
	}
	threadless := regexp.MustCompile(`\[om\d-[^\]]*\]`)
	bare := func(name string) string {
		log := threadless.ReplaceAllString(logs[name], "[main]")
		if name == "om2.log" { // with equal milliseconds, the other log would be an excerpt of this one
			log = strings.Replace(log, "10:15:01,100", "10:15:01,104", 1)
		}
		return log
	}
	datanode := readForm(t, "datanode-name/ozone-ops-datanode-alder.log")
	for _, c := range casesOf(p, []struct {
		report string
		files  map[string]string
		as     string // the component that the first file is said to be of
		want   string
	}{
		{
			report: "hdds-17458",
			files: map[string]string{
				"om1.log":            logs["om1.log"],
				"om2.log":            logs["om2.log"],
				"om-audit-alder.log": logs["om1-audit.log"],
				"om-audit-beech.log": logs["om2-audit.log"],
			},
			want: "bug om1 om2; om1=alder+ om2=beech+",
		},
		{
			report: "hdds-17458",
			files: map[string]string{
				"alder.log":     bare("om1.log"),
				"beech.log":     bare("om2.log"),
				"om1-audit.log": logs["om1-audit.log"],
				"om2-audit.log": logs["om2-audit.log"],
			},
			want: "bug om1 om2; om1+ om2+",
		},
		{
			report: "hdds-17458",
			files: map[string]string{
				"alder.log":         bare("om1.log"),
				"beech.log":         bare("om2.log"),
				"om-audit-x, y.log": logs["om1-audit.log"],
				"om-audit-z z.log":  logs["om2-audit.log"],
			},
			want: "bug om1 om2; om1=x-y+ om2=z-z+",
		},
		{
			report: "hdds-17458",
			files: map[string]string{
				"om1.log":    logs["om1.log"],
				"om2.log":    logs["om2.log"],
				"joined.txt": "==> om-audit-alder.log <==\n" + logs["om1-audit.log"] + "==> om-audit-beech.log <==\n" + logs["om2-audit.log"],
			},
			want: "bug om1 om2; om1=alder+ om2=beech+",
		},
		{
			report: "hdds-17579",
			files: map[string]string{
				"om1.log": electionLog,
				"x.log":   electionLog,
				"y.log":   electionLog,
			},
			want: "maybe om1; om1 om2 om3",
		},
		{
			report: "hdds-16832",
			files: map[string]string{
				"x.log": "2026-03-01 12:00:01,000 INFO a.RDBSnapshotProvider: " +
					"Prepare to download the snapshot from leader OM om2 and reloading state from the snapshot.\n",
			},
			want: "maybe a; a",
		},
		{
			report: "hdds-16804",
			files:  map[string]string{"a.log": datanode},
			as:     "scm",
			want:   "maybe d1; d1",
		},
	}) {
		dir := writeFolder(t, c.files)
		var flags, errors []string
		if c.as != "" {
			flags = []string{"--as", c.as + "=" + filepath.Join(dir, slices.Min(slices.Collect(maps.Keys(c.files))))}
		}
		got, stderr := runMatchJSON(t, append([]string{c.report, dir}, flags...)...)
		for c.as != "" || stderr != "" && !slices.Contains(errors, stderr) {
			errors = append(errors, stderr)
			if c.as != "" {
				flags = nil
				c.as = ""
			}
			for _, m := range advised.FindAllStringSubmatch(stderr, -1) {
				flags = append(flags, "--as", m[1]+m[2]+m[3])
			}
			got, stderr = runMatchJSON(t, append([]string{c.report, dir}, flags...)...)
		}
		if len(errors) != 1 || stderr != "" || got.String() != c.want {
			t.Errorf("%v: %s after the errors %q and %q, want %s after one", slices.Sorted(maps.Keys(c.files)), got, errors, stderr, c.want)
		}
	}
}

// TestMatchAdvisesNoMerge checks a mini cluster whose threads do not name their datanodes.
func TestMatchAdvisesNoMerge(t *testing.T) {
	text := regexp.MustCompile(`\[[0-9a-f-]{37}`).ReplaceAllString(readForm(t, "mini-cluster.txt"), "[")
	file := writeLogFile(t, "output.txt", text)
	r := runViz("match", "hdds-13086", writeLogFile(t, "output.txt", strings.Replace(text, "Reconcile container event", "Something else", 1)))
	wantExit(t, "without a line of the SCM", r, exitUsage)
	wantParts(t, "without a line of the SCM: stderr", r.stderr, "cannot be told apart")
	if strings.Contains(r.stderr, "--as") {
		t.Errorf("without a line of the SCM: stderr is %q, want no advice to use --as", r.stderr)
	}
	r = runViz("match", "hdds-13086", file)
	if !strings.HasPrefix(r.stdout, "no-sign") {
		t.Errorf("with a line of the SCM: want the answer no-sign at the start of\n%s%s", r.stdout, r.stderr)
	}
	wantParts(t, "with a line of the SCM", r.stdout, "6 known lines that name no node")
}

// TestMatchDamagedFile checks that only a damaged log that was named changes the exit code.
func TestMatchDamagedFile(t *testing.T) {
	const cut = "\x1f\x8b\x08"
	dir := writeFolder(t, map[string]string{"om1.log": snapshotCreatedLog, "om3.log.gz": cut, "om2.log": snapshotCreatedLog, "heap.hprof.gz": cut})
	for name, want := range map[string]int{"om3.log.gz": exitUsage, "heap.hprof.gz": exitOK, ".": exitOK} {
		r := runViz("match", "hdds-17458", filepath.Join(dir, "om1.log"), filepath.Join(dir, "om2.log"), filepath.Join(dir, name))
		wantExit(t, "match with "+name, r, want)
		wantNoSign := name == "heap.hprof.gz"
		if got := strings.HasPrefix(r.stdout, "no-sign"); got != wantNoSign {
			t.Errorf("match with %s answers no-sign: %t, want %t:\n%s", name, got, wantNoSign, r.stdout)
		}
	}
}
