package match_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// A bugProfile says what the manual promises for the logs of a report.
type bugProfile struct {
	report    string
	failure   string         // the property whose violation is the report's failure
	strongest symptom.Answer // for the complete logs of a failing run
	// triggers lists the ways in which lines show a trigger. Each way needs a line for each of its patterns.
	triggers [][]*regexp.Regexp
	// suspect matches the lines beside which even complete logs of a healthy run may get maybe.
	suspect *regexp.Regexp
}

func allOf(patterns ...string) (all []*regexp.Regexp) {
	for _, p := range patterns {
		all = append(all, regexp.MustCompile(p))
	}
	return all
}

const partialRepair = `Skipping chunk|Exiting reconciliation|Partially reconciled|Repaired all|Failed to ingest|Error while reconciling`

var bugProfiles = []bugProfile{
	{
		report: "17458", failure: "agreement", strongest: symptom.Bug,
		triggers: [][]*regexp.Regexp{allOf(`when it has snapshots`)},
		suspect:  regexp.MustCompile(`(?s)Deleted snapshot.*when it has snapshots`),
	},
	{
		report: "16832", failure: "no-unhandled-error", strongest: symptom.Bug,
		triggers: [][]*regexp.Regexp{allOf(`NullPointerException|Added OM|Prepare to download|firstAvailable=\(t:\d+, i:[1-9]`)},
		suspect:  regexp.MustCompile(`Added OM|firstAvailable`),
	},
	{
		report: "16092", failure: "no-termination", strongest: symptom.Bug,
		triggers: [][]*regexp.Regexp{allOf(`LastAppliedIndex is set|Trying to set updateID`)},
	},
	{
		report: "17579", failure: "fresh-default", strongest: symptom.Maybe,
		triggers: [][]*regexp.Regexp{allOf(`change Leader from \S+ to om\S+ at term [2-9]`)},
	},
	{
		report: "16804", failure: "no-lost-command", strongest: symptom.Maybe,
		triggers: [][]*regexp.Regexp{allOf(`Ignoring QUEUED`)},
	},
	{
		report: "16810", failure: "bcsid-held", strongest: symptom.Maybe,
		triggers: [][]*regexp.Regexp{
			allOf(partialRepair),
			allOf(`reconciled with peer \S+ Data checksum updated`, `Corruption detected|Failed to reconcile with peer`),
		},
	},
	{
		report: "13086", failure: "one-at-a-time", strongest: symptom.Maybe,
		triggers: [][]*regexp.Regexp{allOf(`d2, d3\]`, `d2, d4\]`)},
	},
}

// A logEntry is a line of a log, with its stack trace.
type logEntry struct {
	level, text string
	isHarmless  bool // it is no trigger, even if it looks like one
}

// logFiles are the entries of each file.
type logFiles map[string][]logEntry

// A sample is the complete logs of a cluster, together with what has happened in it.
type sample struct {
	name  string
	files logFiles
	fails bool
	want  symptom.Answer // for the complete logs; "": the manual allows several answers
}

// showsTrigger reports whether the files have all lines of a trigger.
func (p bugProfile) showsTrigger(files logFiles) bool {
	entries := slices.Concat(slices.Collect(maps.Values(files))...)
	isAbsent := func(pattern *regexp.Regexp) bool {
		return !slices.ContainsFunc(entries, func(e logEntry) bool { return !e.isHarmless && pattern.MatchString(e.text) })
	}
	return slices.ContainsFunc(p.triggers, func(way []*regexp.Regexp) bool { return !slices.ContainsFunc(way, isAbsent) })
}

// texts returns the text of each file.
func (files logFiles) texts() map[string]string {
	texts := map[string]string{}
	for name, entries := range files {
		var b strings.Builder
		for _, e := range entries {
			b.WriteString(e.text)
		}
		texts[name] = b.String()
	}
	return texts
}

// String returns the files as tail prints them, so that viz match can read the output of a failed test.
func (files logFiles) String() string {
	var b strings.Builder
	texts := files.texts()
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		fmt.Fprintf(&b, "==> %s <==\n%.6000s\n", name, texts[name])
	}
	return b.String()
}

// cut leaves out some nodes, files and levels, and the beginning or the end of some files.
func (files logFiles) cut(random *rand.Rand) logFiles {
	oneIn := func(n int) bool { return random.IntN(n) == 0 }
	rest := logFiles{}
	isLeftOut := map[string]bool{}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		node := strings.TrimSuffix(strings.TrimSuffix(name, ".log"), "-audit")
		if _, isDecided := isLeftOut[node]; !isDecided {
			isLeftOut[node] = oneIn(8)
		}
		if isLeftOut[node] || oneIn(10) {
			continue
		}
		entries := slices.Clone(files[name])
		if oneIn(3) {
			entries = entries[random.IntN(len(entries)):]
		}
		if oneIn(3) {
			entries = entries[:1+random.IntN(len(entries))]
		}
		if oneIn(5) {
			least := logs.Rank([]string{"INFO", "WARN", "ERROR"}[random.IntN(3)])
			entries = slices.DeleteFunc(entries, func(e logEntry) bool { return logs.Rank(e.level) < least })
		}
		if len(entries) > 0 {
			rest[name] = entries
		}
	}
	return rest
}

// diagnoser returns a function that diagnoses files. It compiles the report's forms only once.
func diagnoser(t *testing.T, s *engine.Scenario) func(logFiles) symptom.Diagnosis {
	empty, err := match.Collect(s, 0)
	if err != nil {
		t.Fatal(err)
	}
	return func(files logFiles) symptom.Diagnosis {
		t.Helper()
		all := *empty
		texts := files.texts()
		for _, name := range slices.Sorted(maps.Keys(texts)) {
			if err := all.Add(t.Context(), name, "", strings.NewReader(texts[name])); err != nil {
				t.Fatalf("reading %s: %v", name, err)
			}
		}
		lines, err := all.Lines(1000)
		if err != nil {
			t.Fatalf("reading these logs: %v\n%s", err, files)
		}
		return match.Diagnosis(lines)
	}
}

var timeSpan = regexp.MustCompile(`from 20\d\d-\d\d-\d\d [\d:,]+ to 20\d\d-\d\d-\d\d [\d:,]+`)

// Missing lines never make an answer more certain. The samples are real logs and the logs of the models' runs, after
// harmless earlier attempts. Their complete logs are the controls: without them, maybe for all logs would pass.
func TestMissingLines(t *testing.T) { testMissingLines(t, 1, 8) }

func testMissingLines(t *testing.T, rounds, cuts int) {
	for _, s := range reports() {
		hasProfile := slices.ContainsFunc(bugProfiles, func(p bugProfile) bool { return reportOf(p.report) == s })
		if s.Symptoms.Diagnose != nil && !s.Draft && !hasProfile {
			t.Errorf("%s diagnoses logs, so add it to bugProfiles", s.ID)
		}
	}
	for i, p := range bugProfiles {
		t.Run(p.report, func(t *testing.T) {
			t.Parallel()
			diagnose := diagnoser(t, reportOf(p.report))
			controls := map[symptom.Answer]int{}
			broken := map[string]bool{} // each rule is reported once
			for round := range rounds * *seeds {
				random := rand.New(rand.NewPCG(uint64(round), uint64(i)))
				for _, s := range slices.Concat(p.realSamples(t, random), p.modelSamples(t, random, round)) {
					controls[s.want]++
					whole := diagnose(s.files)
					for n := range 1 + cuts {
						files, got := s.files, whole
						if n > 0 {
							files = s.files.cut(random)
							if len(files) == 0 {
								continue
							}
							got = diagnose(files)
						}
						rule := p.brokenRule(s, whole, files, got)
						if n == 0 && s.want != "" && got.Answer != s.want {
							rule = "the complete logs must get " + string(s.want)
						}
						if rule != "" && !broken[rule] {
							broken[rule] = true
							t.Errorf("%s, round %d, cut %d: got %s (%s), but %s:\n%s", s.name, round, n, got.Answer, got.Reason, rule, files)
						}
					}
				}
			}
			for _, want := range []symptom.Answer{p.strongest, symptom.NoSign} {
				if controls[want] == 0 {
					t.Errorf("no sample is a control for the answer %s", want)
				}
			}
		})
	}
}

// brokenRule returns the rule that the diagnosis of some files of a sample breaks, or "". whole is the diagnosis of all.
func (p bugProfile) brokenRule(s sample, whole symptom.Diagnosis, files logFiles, got symptom.Diagnosis) string {
	if got.Answer == symptom.Bug && !s.fails {
		return "a run without the failure must not get bug"
	}
	if got.Answer == symptom.Bug && whole.Answer != symptom.Bug {
		return "a cut must not give bug if the complete logs do not"
	}
	if got.Answer != symptom.NoSign {
		return ""
	}
	if whole.Answer != symptom.NoSign && p.showsTrigger(files) {
		return "a cut must not give no-sign while the lines of the trigger remain"
	}
	if !timeSpan.MatchString(got.Reason) {
		return "no-sign must state the time span that was read"
	}
	return ""
}
