package match_test

import (
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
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

	one := sample{name: setup.Label() + " " + s.Codes(schedule), files: w.files, fails: r.fails}
	hasLastingException := false
	for name, text := range w.files.texts() {
		hasLastingException = hasLastingException || showsLastingException(text[len(earlier[name]):])
		isSuspect = isSuspect || p.suspect != nil && p.suspect.MatchString(text[len(earlier[name]):])
	}
	if p.report == "16832" && !hasLastingException {
		strongest = symptom.Maybe
	}
	if r.fails {
		one.want = strongest
	} else if !isSuspect && !p.showsTrigger(w.files) && r.isAtRest(p.report) {
		one.want = symptom.NoSign
	}
	return one
}

var failedInstall = regexp.MustCompile(`from leader OM (\S+) .*\n(?:.*(?:Service|Monitor|Handler|StateMachine|OzoneManager): .*\n)*?.*NullPointerException`)

// showsLastingException reports whether a log has an exception of HDDS-16832 that the next one repeats, and after which
// the OM does not reach that leader before it restarts.
func showsLastingException(log string) bool {
	for _, m := range failedInstall.FindAllStringSubmatchIndex(log, -1) {
		untilRestart, _, _ := strings.Cut(log[m[1]:], "Initializing OM Snapshot Provider")
		leader := log[m[2]:m[3]]
		next := failedInstall.FindStringSubmatch(untilRestart)
		isRepeated := next != nil && next[1] == leader
		if isRepeated && !strings.Contains(untilRestart, "from Leader OM "+leader+".") {
			return true
		}
	}
	return false
}
