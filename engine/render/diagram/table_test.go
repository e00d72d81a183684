package diagram_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/internal/replicas"
	"interleave/engine/render/band"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// comparedCells has, for each place that must be compared, the cells of a replica that decide its sign.
// It is written from the models' views, and not from their scenes.
var comparedCells = map[string]map[string]string{
	"hdds-17458": {"raft-log": `log/\d+`, "table-cache": `[a-z-]+-cache/.*`, "rocksdb": `(snapshot-info|bucket|volume|key)/.*`},
	"hdds-17579": {"raft-log": `(log|state)/\d+|commit|ratis-applied`, "table-cache": `key-cache/.*`, "rocksdb": `key/.*`},
	"hdds-16832": {"raft-log": `log/\d+|commit|applied`},
	"hdds-16810": {"chunks-on-disk": `chunk/.*`, "block-bcsids": `block/.*`, "container-bcsid": `container/bcsid`},
	"hdds-16092": {"raft-log": `log/\d+|rows`, "rocksdb": `key/.*`},
	"etcd-13766": {"wal": `passed`, "backend-in-memory": `memory-.*`, "backend-on-disk": `disk-.*`, "revision": `revision`},

	"kafka-kip-101": {"log": `log/\d+|watermark`},
}

// cellsDiffer reports whether two replicas that count have different values in some cells.
func cellsDiffer(view engine.View, replicas []scene.Node, rows *regexp.Regexp) (differs, isCompared bool) {
	values := map[string][]string{}
	counted := map[string]bool{}
	for cell := range view.Cells() {
		i := slices.IndexFunc(replicas, func(n scene.Node) bool { return n.Key == cell.Panel.Key })
		if i < 0 || replicas[i].Uncompared || replicas[i].Condition == scene.NotStarted || !rows.MatchString(cell.Row()) {
			continue
		}
		values[cell.Row()] = append(values[cell.Row()], cell.Value)
		counted[cell.Panel.Key] = true
	}
	for _, all := range values {
		if slices.Contains(all, "purged") { // it equals any entry that is held
			differs = differs || slices.Contains(all, "-")
			all = slices.DeleteFunc(all, func(value string) bool { return value == "purged" })
		}
		differs = differs || len(slices.Compact(all)) > 1
	}
	return differs, len(counted) > 1
}

// eachRandomRun calls check with seeded random runs of each report, and with its patched run.
func eachRandomRun(t *testing.T, runs int, check func(t *testing.T, result *analysis.Result)) {
	for _, s := range reports() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			setup, schedule, _ := s.Preset("patched")
			check(t, analysis.Analyze(analysis.ReplayOnly(), address.Of(s, setup, schedule)))
			random := rand.New(rand.NewPCG(7, 6))
			for range runs {
				check(t, analysis.Analyze(analysis.ReplayOnly(), enginetest.RandomRun(s, random)))
			}
		})
	}
}

// frameElement matches the elements that give the diagram its shape, and movingClass those of their
// classes that only colour them.
var (
	frameElement = regexp.MustCompile(`<div class="((?:replicas|rows|column|row|spare|node|place|tier)\b[^"]*)"( data-\w+="[^"]*")?`)
	movingClass  = regexp.MustCompile(` (same|again|differs|lags|is-damaged|subject|trip-from|trip-to|decides|begins|harmless|diverged|down|halted|cut-off|paused|acting|acts|agrees|is-forced)\b`)
)

func shapeOf(markup string) string {
	return movingClass.ReplaceAllString(strings.Join(frameElement.FindAllString(markup, -1), "\n"), "")
}

// inMemory lists the places that are not compared on a node that is down.
var inMemory = []string{"table-cache", "backend-in-memory", "revision"}

// signFits reports whether a sign can stand over cells that differ, or that do not.
func signFits(sign string, differs, isCompared bool) bool {
	switch {
	case sign == "" || !isCompared:
		return sign == "" && !isCompared
	case strings.HasSuffix(sign, " same"), strings.HasSuffix(sign, " same chunks"):
		return !differs
	case strings.HasSuffix(sign, " same entries"), strings.HasSuffix(sign, "damaged"), strings.HasSuffix(sign, "too much"):
		return true // these are about more than the cells
	}
	return differs
}

// differsOnlyInCells reports whether a place has equal data in unlike cells, and so gets no sign.
// Only caches and etcd's backends may, so that the comparison cannot excuse every difference.
func differsOnlyInCells(f *analysis.ExtendedRun, step int, key string) bool {
	hasSameData := func(c replicas.Column) bool { return c.Key == key && c.Relation == replicas.SameData }
	return slices.Contains([]string{"table-cache", "backend-in-memory", "backend-on-disk"}, key) &&
		slices.ContainsFunc(f.Replicas().At(step).Columns, hasSameData)
}

func TestSignsFollowTheCells(t *testing.T) { testSignsFollowTheCells(t, 1) }

func testSignsFollowTheCells(t *testing.T, runs int) {
	eachRandomRun(t, runs, func(t *testing.T, result *analysis.Result) {
		f := result.Extended
		annotator := diagram.NewAnnotator(result)
		s := f.Setup.Scenario()
		firstShape := ""
		for step := range f.Trace.Steps {
			drawn := diagram.New(s, f.Trace, step, max(0, step-1))
			annotator.Annotate(drawn, step)
			markup := render(t, drawn.Render(diagram.Options{}))
			if shape := shapeOf(markup); step == 0 {
				firstShape = shape
			} else if shape != firstShape {
				t.Fatalf("%s: the diagram has changed its shape (-step 0 +step %d):\n%s", result.Address, step, cmp.Diff(firstShape, shape))
			}
			replicas, columns := drawn.Table()
			isSingleOM := s.ID == "hdds-17579" && !f.Trace.ComparesReplicas() // it declares its row
			if (replicas != nil) != (f.Trace.ComparesReplicas() || isSingleOM) {
				t.Fatalf("%s has %d rows, want some exactly if it compares replicas or has a single OM", result.Address, len(replicas))
			}
			for key, rows := range comparedCells[s.ID] {
				i := slices.IndexFunc(columns, func(c diagram.Column) bool { return c.Key == key })
				if i < 0 && replicas != nil {
					t.Fatalf("%s has no column %s", result.Address, key)
				}
				if i < 0 {
					continue
				}
				counted := slices.DeleteFunc(slices.Clone(replicas), func(n scene.Node) bool {
					isDown := n.Condition != scene.Running && n.Condition != scene.Partitioned
					return isDown && slices.Contains(inMemory, key)
				})
				differs, isCompared := cellsDiffer(f.Trace.View(step), counted, regexp.MustCompile("^(?:"+rows+")$"))
				if differs && columns[i].Sign == "" && differsOnlyInCells(f, step, key) {
					continue
				}
				if sign := columns[i].Sign; !signFits(sign, differs, isCompared) || strings.HasPrefix(sign, "✓") != f.HasConverged(step) {
					t.Errorf("%s, step %d: %s has the sign %q, and its cells differ: %t", result.Address, step, key, sign, differs)
					return
				}
			}
		}
	})
}

var bandPath = regexp.MustCompile(`<path class="([\w-]+)" d="([^"]*)"`)

// renderLaneAt returns a lane in which only one step has a width.
func renderLaneAt(t *testing.T, f *analysis.ExtendedRun, step int) string {
	t.Helper()
	b := band.OfOutcomes(f, f.Trace.Len()).Along(func(n int) int { return band.Width * min(max(n-step, 0), 1) })
	return render(t, b.Render())
}

// laneAt returns the CSS class of the lane at a step.
func laneAt(t *testing.T, f *analysis.ExtendedRun, step int) string {
	t.Helper()
	got := ""
	for _, path := range bandPath.FindAllStringSubmatch(renderLaneAt(t, f, step), -1) {
		if strings.Contains(path[2], "M0 5H1000") || strings.Contains(path[2], "M1 5H1000") {
			got = path[1]
		}
	}
	return got
}

func TestLaneFollowsTheRun(t *testing.T) { testLaneFollowsTheRun(t, 1) }

func testLaneFollowsTheRun(t *testing.T, runs int) {
	moods := map[replicas.Relation]string{replicas.Same: "agree", replicas.SameData: "agree", replicas.Lags: "lag",
		replicas.Damaged: "damage", replicas.Conflict: "differ", replicas.Diverged: "diverged"}
	eachRandomRun(t, runs, func(t *testing.T, result *analysis.Result) {
		f := result.Extended
		for step := range f.Trace.Steps {
			got := laneAt(t, f, step)
			want := []string{moods[f.Replicas().At(step).Relation()]}
			switch {
			case f.OutcomeAt(step) == analysis.Failed:
				want = []string{"broken"}
			case f.OutcomeAt(step) == analysis.Recovered:
				want = []string{"recovered"}
			case !f.Trace.ComparesReplicas() && f.Sign(step) == analysis.Good && f.Landmarks.Acts >= 0:
				want = []string{"ends-well"}
			case f.HasConverged(step):
				want = []string{"converged"}
			}
			saysEqual := got == "agree" || got == "converged"
			if saysEqual && f.Trace.ReplicasDiffer(step) && allAreRunning(f.Trace, step) {
				t.Fatalf("%s: the lane says %q of step %d, where the model finds a difference", result.Address, got, step)
			}
			if !slices.Contains(want, got) {
				t.Fatalf("%s: the lane says %q of step %d, want one of %q", result.Address, got, step, want)
			}
		}
	})
}

func columnOf(t *testing.T, drawn *diagram.Diagram, key string) diagram.Column {
	t.Helper()
	_, columns := drawn.Table()
	i := slices.IndexFunc(columns, func(c diagram.Column) bool { return c.Key == key })
	if i < 0 {
		t.Fatalf("there is no column %s", key)
	}
	return columns[i]
}

func TestSigns(t *testing.T) {
	for _, c := range []struct {
		link      string
		step      int
		key, want string
	}{
		{"hdds-17458?p=report", 0, "raft-log", "= same"},
		{"hdds-17458?p=report", 15, "raft-log", "om2 has flushed fewer entries"},
		{"hdds-17458?p=report", 15, "deletebucket-returns", "✕ diverged"},
		{"hdds-17458?p=report", 15, "rocksdb", "= same"},
		{"hdds-17458?p=report", 15, "double-buffer", ""},
		{"hdds-17458?p=patched", 21, "deletebucket-returns", "= same"}, // the logs will differ once more
		{"hdds-17458?p=patched", 25, "rocksdb", "✓ same"},
		{"hdds-17579?p=report", 23, "raft-log", "om2 has applied fewer entries"},
		{"hdds-17579?p=report", end, "rocksdb", "= same"}, // it has recovered, but it has failed
		{"hdds-16832?p=report", 0, "raft-log", ""},        // no OM has started
		{"hdds-16832?p=report", 52, "raft-log", "om1 lacks 5 entries"},
		{"hdds-16832?p=report", 52, "peers", ""},
		{"hdds-16832?p=patched", end, "raft-log", "✓ same entries"}, // om3 has purged nothing
		{"hdds-16810?p=report", 12, "container-bcsid", "✕ d3 claims too much"},
		{"hdds-16810?p=report", 12, "chunks-on-disk", "d1 is damaged"},
		{"hdds-16810?p=closed", end, "chunks-on-disk", "d3 is missing 1 chunk"},
		{"hdds-16810?p=patched", end, "container-bcsid", "d2 and d3 lag"},
		{"hdds-16832?p=report-scale", end, "raft-log", "om1 lacks entries"},
		{"hdds-16092?v=stops.all&e=a2.s2.w2", 3, "transaction-index", ""},
		{"hdds-17458?p=control-together", 17, "table-cache", ""},
		{"hdds-17458?v=om1.wait.om2.wait.pause.on&e=a2.a2.a2.a2.p2", 5, "deletebucket-returns", ""},
		{"hdds-17458?p=install", end, "deletebucket-returns", ""},
		{"hdds-17579?p=report", 0, "raft-log", "= same"},
		{"hdds-16810?p=report", 11, "chunks-on-disk", "d1 is damaged"},
		{"hdds-16810?p=report", 11, "container-bcsid", "d2 and d3 lag"},
		{"hdds-16810?p=closed", end, "block-bcsids", "d3 lags"}, // d2 has no replica
		{"hdds-17458?p=patched", 25, "table-cache", ""},
		{"hdds-16832?v=peers.config&e=st1.st2.st3.el1.el2.r2-3", 6, "raft-log", "≠ conflict"},
		{"hdds-16092?p=report", 16, "result", "= others same"},
		{"etcd-13766?p=report", 10, "backend-in-memory", ""}, // m2 is down
		{"kafka-kip-101?p=report", 6, "log", "b2 has committed fewer records"},
		{"kafka-kip-101?p=report", end, "log", "= same"},
		{"kafka-kip-101?p=report", 10, "log", "b2 lacks 1 record"},
	} {
		drawn, _ := annotated(t, c.link, "", c.step)
		if got := columnOf(t, drawn, c.key).Sign; got != c.want {
			t.Errorf("%s at %d: %s has the sign %q, want %q", c.link, c.step, c.key, got, c.want)
		}
	}
}

func TestUnlikeSlotsAreMarked(t *testing.T) {
	drawn, _ := annotated(t, "hdds-17458?p=report", "", 15)
	markup := strings.NewReplacer("<b>", "", "</b>", "", "<wbr>", "").Replace(render(t, drawn.Render(diagram.Options{})))
	var got []string
	for _, match := range regexp.MustCompile(`<span class="unlike (\w+)">\s*(\w+)`).FindAllStringSubmatch(markup, -1) {
		got = append(got, match[2]+" "+match[1])
	}
	if want := []string{"1 lags", "2 lags", "3 lags", "snapshot harmless", "bucket diverged"}; !slices.Equal(got, want) {
		t.Errorf("the marked slots are %q, want %q", got, want)
	}
}

func TestLaneNamesEachFailure(t *testing.T) {
	_, f := annotated(t, "hdds-16810?v=d1-start.4.d2-start.b1-only&e=st3-2-1.f3-2.rp3-2-1.ra3", "", 0)
	if step, word := band.OfOutcomes(f, f.Trace.Len()).Outcome(); step != 20 || word != "✕ stays behind" {
		t.Errorf("the lane ends with %q from step %d, want %q from step 20", word, step, "✕ stays behind")
	}
}

var barWord = regexp.MustCompile(`<b class="word[^"]*" aria-hidden="true">([^<]*)</b>`)

func barWords(markup string) (words []string) {
	for _, match := range barWord.FindAllStringSubmatch(markup, -1) {
		words = append(words, match[1])
	}
	return words
}

func TestNeighboursInALogMerge(t *testing.T) {
	for step, want := range map[int][]string{
		0:  {"committed", "committed"},
		2:  {"applied", "applied", "committed", "committed"},
		3:  {"applied", "applied", "committed", "committed"}, // entries 1 and 2, and the one that has just changed
		15: {"flushed", "applied", "applied", "applied"},
	} {
		drawn, _ := annotated(t, "hdds-17458?p=report", "", step)
		if got := barWords(render(t, drawn.Render(diagram.Options{}))); !slices.Equal(got, want) {
			t.Errorf("at step %d the bars say %q, want %q", step, got, want)
		}
	}
}

// TestTableGivesNoAnswerAway hides the last entry and the response of om2.
func TestTableGivesNoAnswerAway(t *testing.T) {
	drawn, _ := annotated(t, "hdds-17458?p=report", "", 15)
	hide := func(key string) bool { return key == "om2/log/4" || key == "om2/answer/4" }
	open := render(t, drawn.Render(diagram.Options{}))
	hidden := render(t, drawn.Render(diagram.Options{Hide: hide}))
	for _, hint := range []string{"flushed fewer", "diverged", "keeps the bucket"} {
		if !strings.Contains(open, hint) || strings.Contains(hidden, hint) {
			t.Errorf("%q does not go with the values", hint)
		}
	}
	want := []string{"flushed", "applied", "applied", "?"}
	if got := barWords(hidden); !slices.Equal(got, want) {
		t.Errorf("the bars say %q, want %q", got, want)
	}
}

func TestLayoutFollowsFromTheScene(t *testing.T) {
	node := func(key string, size scene.Size, titles ...string) scene.Node {
		n := scene.Node{Key: key, Size: size}
		for _, title := range titles {
			n.Places = append(n.Places, scene.ValuePlace(title, scene.Item{Text: "1"}))
		}
		return n
	}
	for _, c := range []struct {
		name    string
		nodes   []scene.Node
		differs bool
		want    string
	}{
		{
			name:    "shared places",
			nodes:   []scene.Node{node("a", scene.Regular, "x", "z"), node("b", scene.Narrow, "x", "y", "z")},
			differs: true,
			want:    "a b: x y z",
		},
		{
			name:    "a node apart",
			nodes:   []scene.Node{node("a", scene.Regular, "x"), node("c", scene.Regular, "y"), node("b", scene.Regular, "x")},
			differs: true,
			want:    "a b: x",
		},
		{
			name:    "without Differs",
			nodes:   []scene.Node{node("a", scene.Regular, "x"), node("b", scene.Regular, "x")},
			differs: false,
			want:    ": ",
		},
		{
			name:    "nothing shared",
			nodes:   []scene.Node{node("a", scene.Regular, "x"), node("b", scene.Regular, "y")},
			differs: true,
			want:    ": ",
		},
		{
			name:    "outside and wide",
			nodes:   []scene.Node{node("a", scene.Regular, "x"), node("b", scene.Outside, "x"), node("c", scene.Wide, "x")},
			differs: true,
			want:    ": ",
		},
	} {
		m := relayModel()
		m.Scene = func(*relay, scene.Context) scene.Scene { return scene.Scene{Nodes: c.nodes} }
		if !c.differs {
			m.Differs = nil
		}
		drawn := diagram.New(&engine.Scenario{}, replay(m), 0, 0)
		var rows, keys []string
		replicas, columns := drawn.Table()
		for _, n := range replicas {
			rows = append(rows, n.Key)
		}
		for _, column := range columns {
			keys = append(keys, column.Key)
		}
		if got := strings.Join(rows, " ") + ": " + strings.Join(keys, " "); got != c.want {
			t.Errorf("%s: the table is %q, want %q", c.name, got, c.want)
		}
		if boxes := marked(render(t, drawn.Render(diagram.Options{})), "node"); len(boxes) != len(c.nodes) {
			t.Errorf("%s: only %q are drawn", c.name, boxes)
		}
	}
}

func allAreRunning(t engine.Trace, step int) bool {
	drawing, _ := t.Scene(step)
	return !slices.ContainsFunc(drawing.Nodes, func(n scene.Node) bool { return n.Condition != scene.Running })
}
