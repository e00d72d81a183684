package match_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/symptom"
)

// This file makes the samples of TestMissingLines.

// A logWriter writes the logs of a cluster.
type logWriter struct {
	*rand.Rand
	files logFiles
	now   time.Time
	nodes []string // the names of their files
	ids   []string // what their lines call them

	path       string // of the bucket
	hasAudit   bool
	hasDebug   bool
	isMaster   bool // lines are worded as on master, and not as in the releases
	isHarmless bool // of the lines that are written now
}

func newLogWriter(random *rand.Rand, nodes []string) *logWriter {
	return &logWriter{
		Rand:     random,
		files:    logFiles{},
		now:      time.Date(2026, 12, 26, 3, 0, 0, 0, time.UTC),
		nodes:    nodes,
		ids:      nodes,
		path:     "v/b",
		hasAudit: random.IntN(2) == 0,
		hasDebug: random.IntN(2) == 0,
		isMaster: random.IntN(2) == 0,
	}
}

// wait lets between one and two times a duration pass.
func (w *logWriter) wait(least time.Duration) {
	w.now = w.now.Add(least + time.Duration(w.Int64N(int64(least))))
}

func (w *logWriter) add(file, level, text string) {
	w.wait(time.Millisecond)
	text = w.now.Format("2006-01-02 15:04:05,000 ") + text + "\n"
	w.files[file] = append(w.files[file], logEntry{level, text, w.isHarmless})
}

// log writes a line such as "INFO OzoneManager: text" to the log of a node.
func (w *logWriter) log(node, line string) {
	level, _, _ := strings.Cut(line, " ")
	if level != "DEBUG" || w.hasDebug {
		w.add(node+".log", level, "[main] "+line)
	}
}

// idle writes a line that no report knows to each log.
func (w *logWriter) idle() {
	for _, node := range w.nodes {
		w.log(node, "INFO BackgroundService: Nothing to do")
		if w.IntN(3) == 0 {
			w.log(node, "WARN JvmPauseMonitor: Detected pause in JVM or host machine")
		}
	}
}

// begin writes the start of each node, in which an OM names its peers.
func (w *logWriter) begin() {
	w.idle()
	if !strings.HasPrefix(w.nodes[0], "om") {
		return
	}
	peers := strings.Join(w.ids, "|host:9872, ") + "|host:9872"
	for i, node := range w.nodes {
		w.log(node, "INFO RaftServer$Division: "+w.ids[i]+"@group-1: start as a follower, conf=conf: {index: -1, cur=peers:["+peers+"]|listeners:[], old=null}")
	}
}

// realSamples returns the real logs of a report, each after earlier attempts.
func (p bugProfile) realSamples(t *testing.T, random *rand.Rand) (all []sample) {
	add := func(name string, texts map[string]string, fails bool, want symptom.Answer) {
		var nodes []string
		for _, file := range slices.Sorted(maps.Keys(texts)) {
			if node, _, _ := strings.Cut(file, "."); !strings.HasSuffix(node, "-audit") {
				nodes = append(nodes, node)
			}
		}
		w := newLogWriter(random, nodes)
		w.path = "vol1/photos"
		w.hasAudit = texts["om1-audit.log"] != ""
		if strings.Contains(texts["om1.log.gz"], "omNode-1") {
			w.ids = []string{"omNode-1", "omNode-2", "omNode-3"}
		}
		if isSuspect := w.writeEarlierAttempts(p.report); isSuspect && !fails {
			want = ""
		}
		for file, text := range texts {
			file = strings.TrimSuffix(file, ".gz")
			w.files[file] = append(w.files[file], splitEntries(text, !fails)...)
		}
		all = append(all, sample{name, w.files, fails, want})
	}
	patterns := map[string]string{
		"17458": "17458-report/*", "16832": "16832-report/om*", "17579": "17579-report/om*", "16804": "16804-report/*", "16810": "16810-a/*",
	}
	if pattern, ok := patterns[p.report]; ok {
		add(pattern, realLogs(t, pattern), true, p.strongest)
	}
	if p.report == "17458" {
		add("17458-two-snapshots/*", realLogs(t, "17458-two-snapshots/*"), false, symptom.NoSign)
		add("three OMs that delete the bucket", healthyOMs(t, "om1", "om2", "om3"), false, symptom.NoSign)
	}
	return all
}

var (
	entryLevel = regexp.MustCompile(`^20\d\d-.*? (DEBUG|INFO|WARN|ERROR) `)
	// firstNotification is what Ratis sends to each new OM.
	firstNotification = regexp.MustCompile(`firstAvailable=\(t:\d+, i:0\)`)
)

// splitEntries splits a real log into its entries. Of a retry that fills a log, it keeps only the first rounds.
func splitEntries(text string, isHarmless bool) (all []logEntry) {
	const most = 160
	for line := range strings.Lines(text) {
		if m := entryLevel.FindStringSubmatch(line); m != nil {
			all = append(all, logEntry{m[1], line, isHarmless || firstNotification.MatchString(line)})
		} else if all != nil {
			all[len(all)-1].text += line
		}
	}
	if failure := slices.IndexFunc(all, func(e logEntry) bool { return strings.Contains(e.text, "NullPointerException") }); failure >= 0 {
		return all[:min(len(all), failure+most)]
	}
	return all
}

// modelSamples returns the logs of runs: each preset in round 0, and later some presets that go astray halfway.
func (p bugProfile) modelSamples(t *testing.T, random *rand.Rand, round int) (all []sample) {
	const perRound = 12
	s := reportOf(p.report)
	presets := s.Presets
	if round > 0 {
		presets = nil
		for range perRound {
			presets = append(presets, s.Presets[random.IntN(len(s.Presets))])
		}
	}
	for _, preset := range presets {
		setup, schedule, err := s.Preset(preset.Name)
		if err != nil {
			t.Fatal(err)
		}
		if round > 0 {
			schedule = schedule[:random.IntN(len(schedule)+1)]
			schedule = continueRandomly(random, setup.Machine(), schedule, random.IntN(30))
		}
		all = append(all, p.sampleOfRun(random, setup, schedule))
	}
	return all
}

// sampleOfRun returns the logs of a run of a model, after earlier attempts.
func (p bugProfile) sampleOfRun(random *rand.Rand, setup engine.Setup, schedule engine.Schedule) sample {
	s := setup.Scenario()
	var nodes []string
	for _, key := range match.Writers(s) {
		nodes = append(nodes, strings.ToLower(s.TitleOf(key)))
	}
	if p.report == "17458" && setup.Is("oms", "2") {
		nodes = nodes[:2]
	}
	w := newLogWriter(random, nodes)
	isSuspect := w.writeEarlierAttempts(p.report)
	r := runWriter{logWriter: w, setup: setup, trace: engine.Replay(setup.Machine(), schedule), thirdPeer: "d3"}
	r.fails = violates(setup.Machine(), schedule, p.failure)
	strongest := p.strongest
	if p.report == "17458" {
		strongest = r.compareAnswers()
	}
	earlier := w.files.texts()
	r.writeSteps(p.report)

	if p.report == "16832" && !strings.Contains(w.files.texts()["om1.log"], "NullPointerException") {
		strongest = symptom.Maybe // the run ends before the exception is logged
	}
	one := sample{name: setup.Words() + " " + s.Codes(schedule), files: w.files, fails: r.fails}
	for name, text := range w.files.texts() {
		isSuspect = isSuspect || p.suspect != nil && p.suspect.MatchString(text[len(earlier[name]):])
	}
	if r.fails {
		one.want = strongest
	} else if !isSuspect && !p.showsTrigger(w.files) && r.isAtRest(p.report) {
		one.want = symptom.NoSign
	}
	return one
}

// A runWriter writes the lines of a run, with the values that the model does not have.
type runWriter struct {
	*logWriter
	setup engine.Setup
	trace engine.Trace
	fails bool

	contested map[int]bool // HDDS-17458: the entries that one OM has granted and another has refused
	thirdPeer string       // HDDS-13086: the datanode that has the third replica
}

// writeDamage writes the lines of what has happened to the replicas of HDDS-16810 before the run.
func (r *runWriter) writeDamage() {
	for _, node := range []string{"d1", "d2", "d3"} {
		start := r.setup.Get(node + "-start")
		if start == "b1-only" {
			r.log(node, "ERROR KeyValueHandler: Error while reconciling missing block for block 0 in container 1")
		} else if strings.Contains(start, "-") {
			r.log(node, "ERROR OnDemandContainerScanner: Corruption detected in container [1]. Marking it UNHEALTHY.")
		}
	}
}

func (r *runWriter) writeSteps(report string) {
	if report == "16810" {
		r.writeDamage()
	}
	for n, step := range r.trace.Steps {
		r.wait(1500 * time.Millisecond)
		if r.IntN(4) == 0 {
			r.idle()
		}
		if slices.ContainsFunc(step.Effects.Messages, func(m engine.Message) bool { return m.Text == "replica of c1" }) {
			r.thirdPeer = "d4"
		}
		for _, l := range step.Effects.Log {
			if l.Level == engine.Note || report == "17458" && r.writeRequest(n, l) {
				continue
			}
			node := strings.ToLower(r.setup.Scenario().TitleOf(l.Component))
			// Only the install of the first OM can fail, so one that is about another OM is no trigger.
			isAboutOtherOM := node != "om1" && !strings.Contains(l.Text, "->om1") && !strings.Contains(l.Text, "Added OM")
			r.isHarmless = report == "16832" && (!r.fails || isAboutOtherOM)
			r.log(node, fmt.Sprintf("%s %s: %s", l.Level, strings.ReplaceAll(l.Class, ".", "$"), r.fillIn(node, l.Text)))
		}
	}
	r.wait(time.Minute)
	r.idle()
}

// fillIn returns a line of a model with the peers, the cause and other values.
func (r *runWriter) fillIn(node, text string) string {
	exception := "NullPointerException"
	if r.isMaster {
		exception += unknownLeader
	}
	return strings.NewReplacer(
		"…: change Leader from …", node+"@group-1: change Leader from null",
		"…: notifyInstallSnapshot with", "-GrpcLogAppender: notifyInstallSnapshot with",
		"@…", "@group-1",
		"targets … and peers …", "targets [d1] and peers [d1, d2, "+r.thirdPeer+"]",
		"NullPointerException", exception,
		"Request … failed with exception", "Request cmdType: CommitKey failed with exception\n"+
			"java.lang.IllegalArgumentException: Trying to set updateID to 1 which is not greater than the current value of 2",
		"…", "7",
	).Replace(text)
}

// appliedIndex returns the last entry that an OM has applied after step n.
func (r *runWriter) appliedIndex(n int, om string) int {
	cell, _ := r.trace.View(n).Cell(om + "/applied")
	index, _ := strconv.Atoi(cell.Value)
	return index
}

var modelSnapshot = regexp.MustCompile(`(?:'|/v/(\w)/)(s\d)(?:.*'v/(\w)')?`)

// writeRequest writes all lines of the request that a line of HDDS-17458's model stands for. It returns false if the
// line is about no request.
func (r *runWriter) writeRequest(n int, l engine.LogLine) bool {
	if !strings.HasSuffix(l.Class, "Request") {
		return false
	}
	entry := r.appliedIndex(n, l.Component)
	index := 1000 + 2*entry
	r.isHarmless = !r.contested[entry]
	r.path = "v/b"
	m := modelSnapshot.FindStringSubmatch(l.Text)
	if m != nil {
		r.path = "v/" + m[1] + m[3]
	}
	switch {
	case l.Class == "OMSnapshotCreateRequest":
		r.createSnapshot(l.Component, m[2], "id-"+m[2], index)
	case l.Class == "OMSnapshotPurgeRequest":
		r.deleteSnapshot(l.Component, m[2], index-1) // the model has no line for that
		r.purgeSnapshot(l.Component, m[2], "id-"+m[2])
	case l == r.firstAnswerLine(n):
		r.answer(l.Component, resultOfLine(l), index)
	}
	return true
}

// firstAnswerLine returns the first line of a step that answers DeleteBucket, or the zero value.
func (r *runWriter) firstAnswerLine(n int) engine.LogLine {
	for _, l := range r.trace.Steps[n].Effects.Log {
		if l.Class == "OMBucketDeleteRequest" {
			return l
		}
	}
	return engine.LogLine{}
}

func resultOfLine(l engine.LogLine) string {
	switch {
	case strings.HasPrefix(l.Text, "Deleted"):
		return deletedResult
	case strings.Contains(l.Text, "snapshots"):
		return refusedResult
	}
	return notFoundResult
}

// compareAnswers finds the entries of HDDS-17458 that one OM has granted and another has refused, which is the failure
// that logs can show. It returns the strongest answer that the manual allows for them, or "" if that depends on
// what a restart has undone.
func (r *runWriter) compareAnswers() symptom.Answer {
	results := map[int][]string{}
	isFirstAfterPurge := map[int]bool{}
	followsPurge := map[string]bool{}
	for n, step := range r.trace.Steps {
		for _, l := range step.Effects.Log {
			if l.Class == "OMSnapshotPurgeRequest" {
				followsPurge[l.Component] = true
			}
		}
		if l := r.firstAnswerLine(n); l.Component != "" {
			entry := r.appliedIndex(n, l.Component)
			results[entry] = append(results[entry], resultOfLine(l))
			isFirstAfterPurge[entry] = followsPurge[l.Component]
			followsPurge[l.Component] = false
		}
	}
	r.contested = map[int]bool{}
	strongest := symptom.Maybe
	for entry, all := range results {
		if slices.Contains(all, deletedResult) && slices.Contains(all, refusedResult) {
			r.contested[entry] = true
			if r.hasAudit || r.hasDebug && isFirstAfterPurge[entry] {
				strongest = symptom.Bug
			}
		}
	}
	r.fails = len(r.contested) > 0
	if r.setup.Is("crash", "on") {
		return ""
	}
	return strongest
}

// isAtRest reports whether the run ends with no request that a node has yet to finish.
func (r *runWriter) isAtRest(report string) bool {
	for _, node := range r.nodes {
		log := r.files.texts()[node+".log"]
		ended := strings.Count(log, "reconciled with peer") + strings.Count(log, "Failed to reconcile with peer")
		if strings.Count(log, "Beginning reconciliation") > ended {
			return false
		}
		if report == "17458" && r.appliedIndex(r.trace.Len(), node) != r.appliedIndex(r.trace.Len(), "om1") {
			return false
		}
	}
	return true
}
