package timeline

import (
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/enginetest"
	"interleave/engine/recorded"
	"interleave/scenarios"
)

var reports = sync.OnceValue(func() []*engine.Scenario { return enginetest.ReuseMachines(scenarios.All()) })

func runAt(t *testing.T, link string) *Run {
	t.Helper()
	id, query, _ := strings.Cut(link, "?")
	at, err := address.Parse(reports(), "/s/"+id, query)
	if err != nil {
		t.Fatal(err)
	}
	return OfExtendedRun(analysis.Extend(nil, at.Setup, at.Schedule))
}

// eachRandomRun tests seeded runs of every report, with faults and mixed versions.
func eachRandomRun(t *testing.T, runs int, test func(t *testing.T, link string, r *Run)) {
	for _, s := range reports() {
		t.Run(s.ID, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(7, 0))
			for range runs {
				at := enginetest.RandomRun(s, random)
				test(t, at.String(), OfExtendedRun(analysis.Extend(nil, at.Setup, at.Schedule)))
			}
		})
	}
}

func TestKeyEventsOfReports(t *testing.T) {
	for link, want := range map[string]string{
		"hdds-17458?p=report":                "om1:3 om1:7 om1:10 om1:11 om2:14 om2:15failure",
		"hdds-17579?p=report":                "om2:1 om1:7 om1:15 om2:18 om2:22cause om2:23failure",
		"hdds-16832?p=report":                "a:1 a:7cause a:18 b:23 a:32 b:49 a:50 a:52failure",
		"hdds-16804?p=shortest":              "scm:2 d1:3 scm:4 d1:5cause d1:6 d1:7failure",
		"hdds-16810?p=report":                "d2:2 d2:3 d2:4 d2:5 d3:9 d3:11 d3:12failure",
		"hdds-16810?v=lockstep.on&p=report":  "d2:2 d2:3 d2:4 d2:5 d3:9 d3:11 d3:12failure",
		"hdds-16804?v=d1.requeue&p=shortest": "scm:2 d1:3 scm:4 d1:5effect d1:6 d1:7 d1:8",
		"kafka-kip-101?p=report":             "b1:1 b2:4 b1:6 b2:7 b2:8cause b1:9 b2:10failure",

		// The old task would also start if no duplicate had been dropped.
		"hdds-16804?v=d1.no-term-check&p=shortest": "scm:2 d1:3 scm:4 d1:5 d1:6failure",
	} {
		var got []string
		for _, e := range runAt(t, link).Events {
			got = append(got, fmt.Sprint(e.Node, ":", e.Step, e.look))
			if e.look == failure {
				break
			}
		}
		if !slices.Equal(got, strings.Fields(want)) {
			t.Errorf("%s has the key events %s, want %s", link, got, want)
		}
	}
}

func TestSkips(t *testing.T) {
	for link, want := range map[string][]int{
		"hdds-16832?v=a.add-always&p=report": {53, 54, 55, 56},
		"hdds-16810?v=d3.cap&p=report":       nil, // the patch takes effect in the step that cannot happen
		"hdds-17458?e=f1.f1.a1":              nil, // no version can take these
	} {
		if got := runAt(t, link).Skips; !slices.Equal(got, want) {
			t.Errorf("%s passes over %v, want %v", link, got, want)
		}
	}
}

// cells has the values of a view by their full keys.
type cells map[string]string

func (c cells) number(key string) int {
	n, _ := strconv.Atoi(c[key])
	return n
}

// any reports whether a cell whose key has the prefix passes a test, which gets the rest of the key.
func (c cells) any(prefix string, test func(rest, value string) bool) bool {
	for key, value := range c {
		if rest, ok := strings.CutPrefix(key, prefix); ok && test(rest, value) {
			return true
		}
	}
	return false
}

func (c cells) members(key string) []string {
	return slices.DeleteFunc(strings.Fields(strings.ReplaceAll(c[key], ",", "")), engine.Bare)
}

var termOfTask = regexp.MustCompile(`\bt\d`)

// windowsByCells states each caption once more, in terms of the cells that a reader sees.
var windowsByCells = map[string]func(c cells, node string) bool{
	"hdds-17458": func(c cells, om string) bool {
		return c[om+"/state"] == "UP" && c.any(om+"/snapshot-info-cache/", func(_, v string) bool { return strings.HasPrefix(v, "marker") })
	},
	"hdds-17579": func(c cells, om string) bool {
		return slices.ContainsFunc(c.members("client/acked"), func(w string) bool {
			return c[om+"/key/"+w] == engine.Absent && engine.Bare(c[om+"/key-cache/"+w])
		})
	},
	"hdds-16832": func(c cells, om string) bool {
		return slices.ContainsFunc(c.members(om+"/peers"), func(peer string) bool { return !slices.Contains(c.members(om+"/provider"), peer) })
	},
	"hdds-16804": func(c cells, d string) bool {
		terms := termOfTask.FindAllString(c[d+"/queue"]+" "+c[d+"/dropping"], -1)
		return slices.ContainsFunc(terms, func(term string) bool { return term < "t"+c["scm/term"] })
	},
	"hdds-16810": func(c cells, d string) bool {
		return c.any(d+"/block/", func(b, _ string) bool {
			bcsid := c.number(d + "/block/" + b)
			return bcsid > c.number(d+"/container/bcsid") && slices.ContainsFunc([]string{"d1", "d2", "d3", "d4"}, func(peer string) bool {
				return strings.ContainsAny(c[peer+"/container/bcsid"], "0123456789") && c.number(peer+"/block/"+b) < bcsid
			})
		})
	},
	"hdds-13086": func(c cells, d string) bool { return len(c.members(d+"/queue"))+len(c.members(d+"/running")) > 0 },
	"hdds-16092": func(c cells, om string) bool {
		return c[om+"/state"] != "DOWN" && c[om+"/state"] != "TERMINATED" && c.number(om+"/applied") < c.number(om+"/rows")
	},
	"etcd-13766": func(c cells, m string) bool {
		return slices.ContainsFunc([]string{"a", "b", "c"}[:c.number(m+"/memory-index")], func(key string) bool {
			return !strings.Contains(c[m+"/memory-"+key], "written") && !strings.Contains(c[m+"/memory-"+key], "twice")
		})
	},
	"kafka-kip-101": func(c cells, b string) bool {
		return c.any(b+"/log/", func(offset, v string) bool {
			return offset >= c[b+"/watermark"] && slices.Contains(c.members("producer/acked"), strings.Fields(v)[0])
		})
	},
}

func TestWindowsAgreeWithCells(t *testing.T) { testWindowsAgreeWithCells(t, 1) }

func testWindowsAgreeWithCells(t *testing.T, runs int) {
	eachRandomRun(t, runs, func(t *testing.T, link string, r *Run) {
		for n := range r.trace.Steps {
			r.trace.KeyEvent(n) // a Run would hide its panic
			values := cells{}
			for _, v := range r.trace.View(n).Values() {
				values[v.Key] = v.Value
			}
			for _, c := range r.scenario.Components {
				if got := r.isInWindow(c.Key, n); got != windowsByCells[r.scenario.ID](values, c.Key) {
					t.Fatalf("%s, step %d: %s is in the window: %v, but its cells disagree: %v", link, n, c.Key, got, values)
				}
			}
		}
	})
}

func TestHistoriesAgreeWithCells(t *testing.T) { eachRandomRun(t, 1, checkHistories) }

func TestHistoriesOfFiles(t *testing.T) {
	for _, name := range []string{"commit-shipped.out", "quint-commit.itf.json", "token.out"} {
		content, err := os.ReadFile("../../recorded/testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		s, err := recorded.Open([]recorded.File{{Name: name, Content: content}})
		if err != nil {
			t.Fatal(err)
		}
		checkHistories(t, name, OfTrace(s, engine.Replay(s.Default().Machine(), s.Run)))
	}
}

// dismissibleValues are the only main values that may differ between replicas without a mark.
var dismissibleValues = []string{"applied", "revision", "snapshot-info-cache/s1"}

func checkHistories(t *testing.T, link string, r *Run) {
	histories := map[string]*History{}
	for _, v := range r.MainValues(r.trace.View(0)) {
		histories[v.Key] = r.History(v.Key)
	}
	if len(histories) == 0 || r.History("no/such/value") != nil {
		t.Fatalf("%s has no main value, or the history of an unknown one", link)
	}
	for n := range r.trace.Steps {
		view := r.trace.View(n)
		drawn := scenes{r.declaredScene(n), r.declaredScene(0)}
		for key, h := range histories {
			checkLines(t, h, key, view, n)
			kinds := map[string]bool{}
			values := map[[2]string]bool{}
			for _, w := range h.waves {
				cell, _ := view.Cell(w.node + "/" + key)
				kinds[w.kind] = true
				values[[2]string{w.kind, cell.Value}] = true
				want := r.cellText(drawn, w.node+"/"+key, cell)
				if got := w.textAt(n); got != want {
					t.Fatalf("%s, step %d: the history of %s/%s has %q, want the cell's text %q", link, n, w.node, key, got, want)
				}
			}
			isExcused := slices.Contains(dismissibleValues, key) && r.isDismissed(n, key)
			isMarked := slices.ContainsFunc(h.differs, func(s span) bool { return s.first <= n && n <= s.last })
			if isMarked != (len(values) > len(kinds) && !isExcused) {
				t.Fatalf("%s, step %d: %s is marked as different: %v, with the values %v", link, n, key, isMarked, values)
			}
		}
	}
}

func TestReportsHaveTheirMainValues(t *testing.T) {
	for _, s := range reports() {
		r := runAt(t, s.ID+"?p=report")
		got := r.MainValues(r.trace.View(0))
		if want := r.trace.MainValues(); !slices.Equal(got, want) {
			t.Errorf("%s offers %v, but declares %v", s.ID, got, want)
		}
	}
}
