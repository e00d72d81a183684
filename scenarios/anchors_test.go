package scenarios_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/engine/ozone/terms"
	"interleave/engine/report/anchor"
	"interleave/engine/systems"
	"interleave/scenarios"
)

var (
	ozoneDir  = flag.String("ozone", "", "a checkout of Ozone, for TestAnchors")
	ratisDir  = flag.String("ratis", "", "a checkout of Ratis, for TestAnchors")
	revisions = flag.String("read", "", "with -update: the revisions of the two checkouts, 12 hex digits each, with a comma between them; new anchors are read at them")
	again     = flag.Bool("again", false, "with -read: every anchor is read anew, also one whose text has changed; read its rule first")
)

// anchored are the folders that name places of Ozone or Ratis, each with its
// data file beside the code.
var anchored = withAnchors("../engine/ozone/*", "hdds*")

func withAnchors(patterns ...string) []string {
	var all []string
	for _, p := range patterns {
		files, _ := filepath.Glob(filepath.Join(p, anchorFile)) // the patterns are sound
		for _, file := range files {
			all = append(all, filepath.ToSlash(filepath.Dir(file)))
		}
	}
	return all
}

const glossary = "../engine/ozone/terms"

const anchorFile = "anchors.txt"

// The commands that mend the data files, without and with the source.
const (
	updateCommand = "go test ./scenarios -run TestAnchors -update"
	readCommand   = updateCommand + " -ozone DIR -ratis DIR -read REVISION,REVISION"
)

// anchorsOf reads the data file of a folder.
func anchorsOf(t *testing.T, dir string) []anchor.Anchor {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, anchorFile))
	if err != nil {
		t.Fatal(err)
	}
	all, err := anchor.Parse(string(text))
	if err != nil {
		t.Fatalf("parsing %s/%s: %v", dir, anchorFile, err)
	}
	return all
}

// events are what the events of the scenario in a folder stand for, or the
// classes of the glossary's terms.
func events(t *testing.T, dir string) []mention {
	t.Helper()
	var all []mention
	if dir == glossary {
		for _, term := range terms.All() {
			if term.Class != "" {
				all = append(all, mention{term.Class, anchor.Use{Kind: anchor.Term, Name: term.Key()}})
			}
		}
		return all
	}
	s := engine.Find(scenarios.All(), strings.Replace(dir, "hdds", "hdds-", 1))
	if s == nil {
		return nil
	}
	for _, e := range s.Events() {
		if e.Ozone == "" {
			continue
		}
		for _, name := range strings.Split(e.Ozone, " → ") {
			m := mention{name, anchor.Use{Kind: anchor.Event, Name: e.Action}}
			if !slices.Contains(all, m) {
				all = append(all, m)
			}
		}
	}
	return all
}

// TestAnchors holds the data files to the code: a place that code or an event
// names is in the file of its folder, with what names it, and the other way
// round. -update fills in what the code says. Only a place that no folder has yet
// needs checkouts of both repositories, from which its hash is read.
func TestAnchors(t *testing.T) {
	if enginetest.Update() {
		updateAnchors(t)
	}
	for _, dir := range anchored {
		file := filepath.Join(dir, anchorFile)
		mentions, lines := code(t, dir)
		mentions = append(mentions, events(t, dir)...)
		known := map[string]bool{} // uses that are in the file
		all := anchorsOf(t, dir)
		for _, a := range all {
			for _, u := range a.Uses {
				key := a.Name + " " + u.String()
				if known[key] {
					t.Errorf("%s has %q twice", file, key)
				}
				known[key] = u.Kind != anchor.Log
			}
		}
		for _, m := range mentions {
			i := slices.IndexFunc(all, func(a anchor.Anchor) bool { return a.Names(m.name) })
			switch {
			case i < 0:
				t.Errorf("%s names %s, which is not in %s: run %s", m.use, m.name, file, updateCommand)
			case !slices.Contains(all[i].Uses, m.use):
				t.Errorf("%s does not say of %s that it is named by %q: run %s", file, all[i].Name, m.use, updateCommand)
			}
			if i >= 0 {
				known[all[i].Name+" "+m.use.String()] = false
			}
		}
		for key, stale := range known {
			if stale {
				t.Errorf("%s has %q, which the code does not name any more: run %s", file, key, updateCommand)
			}
		}
		for _, l := range lines {
			if !logs(all, l.class, l.level, l.text) {
				t.Errorf("%s/%s logs %s %s %q: no anchor in %s does; is it Ozone's? (a line of the model is a Note)", dir, l.where, l.level, l.class, l.text, file)
			}
		}
	}
}

// logs says that a log line is one of Ozone's or Ratis'.
func logs(all []anchor.Anchor, class, level, text string) bool {
	return slices.ContainsFunc(all, func(a anchor.Anchor) bool {
		return slices.ContainsFunc(a.Uses, func(u anchor.Use) bool { return u.Logs(class, level, text) })
	})
}

// TestLogLines checks that anchors.txt has every line that a step shows as Ozone's, in every
// preset and in random runs of every setup.
func TestLogLines(t *testing.T) {
	runs := 4
	if testing.Short() {
		runs = 1
	}
	for _, s := range scenarios.All() {
		if !systems.IsOzone(s) { // anchors are places in Ozone's source
			continue
		}
		all, err := anchor.Of(s.Anchors)
		if err != nil {
			t.Fatalf("reading the anchors of %s: %v", s.ID, err)
		}
		seen := map[engine.LogLine]bool{}
		eachLine(t, s, runs, func(setup string, l engine.LogLine) {
			if l.Level == engine.Note || seen[l] {
				return
			}
			seen[l] = true
			if !logs(all, l.Class, string(l.Level), l.Text) {
				t.Errorf("%s, %s: %s %s %q is shown as Ozone's and no anchor logs it", s.ID, setup, l.Level, l.Class, l.Text)
			}
		})
		for _, a := range all {
			for _, u := range a.Uses {
				if u.Kind == anchor.Log && !shown(seen, u) {
					t.Logf("%s: %s was not shown", s.ID, u)
				}
			}
		}
	}
}

func shown(seen map[engine.LogLine]bool, u anchor.Use) bool {
	for l := range seen {
		if u.Logs(l.Class, string(l.Level), l.Text) {
			return true
		}
	}
	return false
}

// eachLine calls f with each line that presets log, and random runs of each setup.
func eachLine(t *testing.T, s *engine.Scenario, runs int, f func(setup string, l engine.LogLine)) {
	t.Helper()
	for _, p := range s.Presets {
		setup, schedule, err := s.Preset(p.Name)
		if err != nil {
			t.Fatal(err)
		}
		for _, step := range engine.Replay(s.Build(setup), schedule).Steps {
			for _, l := range step.Effects.Log {
				f(p.Name, l)
			}
		}
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, n := range s.Setups {
		setup, err := s.Setup(n.Set)
		if err != nil {
			t.Fatal(err)
		}
		m := s.Build(setup)
		for range runs {
			wander(m, random, 80, func(l engine.LogLine) { f(n.Name, l) })
		}
	}
}

func wander(m engine.Machine, random *rand.Rand, steps int, f func(engine.LogLine)) {
	state := m.Start()
	for range steps {
		var can []int
		for _, c := range m.Choices(state) {
			if c.Reason == "" {
				n, _ := m.Find(c.Event.Code)
				can = append(can, n)
			}
		}
		if len(can) == 0 {
			return
		}
		next, effects, _ := m.Step(state, can[random.IntN(len(can))])
		for _, l := range effects.Log {
			f(l)
		}
		state = next
	}
}

const anchorGolden = "testdata/anchors.txt"

// TestAnchorsAsRead holds the data to what the real sources at its revisions
// said when somebody looked. With checkouts of these revisions, -update looks.
// Only a place and its log lines depend on the source. What names a place does not.
func TestAnchorsAsRead(t *testing.T) {
	trees := checkouts(t)
	var now []string
	for _, dir := range anchored {
		for _, a := range anchorsOf(t, dir) {
			if trees != nil {
				checkInSource(t, trees[a.Repository], dir, a)
			}
			place := fmt.Sprintf("%s %s %s %s %s:%d", a.Repository, a.Revision, a.Hash, a.Name, a.File, a.Line)
			now = append(now, place)
			for _, u := range a.Uses {
				if u.Kind == anchor.Log {
					now = append(now, place+" | "+u.String())
				}
			}
		}
	}
	slices.Sort(now)
	now = slices.Compact(now)

	text, err := os.ReadFile(anchorGolden)
	if err != nil {
		t.Fatal(err)
	}
	before := strings.Split(strings.TrimSuffix(string(text), "\n"), "\n")
	isLookingNow := trees != nil && enginetest.Update()
	for _, line := range now {
		if !isLookingNow && !slices.Contains(before, line) {
			t.Errorf("nobody has looked this up in the source: %s\nrun %s", line, readCommand)
		}
	}
	if enginetest.Update() && !t.Failed() {
		enginetest.Golden(t, anchorGolden, strings.Join(now, "\n")+"\n")
		return
	}
	for _, line := range before {
		if !slices.Contains(now, line) {
			t.Errorf("%s has a line that no data file has any more: %s\nrun %s", anchorGolden, line, updateCommand)
		}
	}
}

// checkInSource fails unless a checkout has an anchor and its log lines as they were read.
func checkInSource(t *testing.T, tree *anchor.Tree, dir string, a anchor.Anchor) {
	t.Helper()
	read, err := tree.Read(a, a.Revision)
	if err != nil {
		t.Fatal(err)
	}
	if read.Line != a.Line {
		t.Errorf("%s: the anchor %s is on line %d, want %d as in the source", dir, a.Name, a.Line, read.Line)
	}
	findings, err := tree.Check(a)
	if err != nil {
		t.Fatal(err)
	}
	for i, found := range findings {
		if found.State != anchor.There {
			t.Errorf("%s: the anchor %s, used by %s, does not match the source: %s", dir, a.Name, a.Uses[i], found)
		}
	}
}

// checkouts are the trees of the flags; nil when they are not given.
func checkouts(t *testing.T) map[string]*anchor.Tree {
	t.Helper()
	if *ozoneDir == "" || *ratisDir == "" {
		return nil
	}
	trees := map[string]*anchor.Tree{}
	for i, r := range anchor.Repositories() {
		tree, err := anchor.Open(r, os.DirFS([]string{*ozoneDir, *ratisDir}[i]))
		if err != nil {
			t.Fatal(err)
		}
		trees[r.Key] = tree
	}
	return trees
}
