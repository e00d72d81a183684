package walkthroughview

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine"
	"interleave/engine/render/diagram"
	"interleave/scenarios/hdds17458"
)

var columnPattern = regexp.MustCompile(`data-column="([^"]*)"`)

// renderedColumns returns the keys of the columns of a chapter's first table, from left to right.
func renderedColumns(t *testing.T, l shownChapter) (keys []string) {
	t.Helper()
	for _, match := range columnPattern.FindAllStringSubmatch(rendered(t, l.renderDiagram(l.newDiagram(), "")), -1) {
		if !slices.Contains(keys, match[1]) {
			keys = append(keys, match[1])
		}
	}
	return keys
}

// columnsOnRun returns the keys of the columns that Run shows unfolded for the run of a chapter.
func columnsOnRun(l shownChapter) (keys []string) {
	at := l.Shown.Address
	_, columns := diagram.New(at.Scenario, l.Shown.Trace(), at.Step, at.Step).Table()
	for _, c := range columns {
		if c.IsFirst {
			keys = append(keys, c.Key)
		}
	}
	return keys
}

// A columnOrder says for a pair of columns, the left one first, which page has them in that order.
type columnOrder map[[2]string]string

// add records the columns of a page, and reports each pair that an earlier page has the other way round.
func (order columnOrder) add(t *testing.T, page string, columns []string) {
	t.Helper()
	for i, left := range columns {
		for _, right := range columns[i+1:] {
			if other, ok := order[[2]string{right, left}]; ok {
				t.Errorf("%s has %s before %s, want the order of %s", page, left, right, other)
				continue
			}
			order[[2]string{left, right}] = page
		}
	}
}

// Two columns have the same order in all main chapters of a walkthrough, and on Run.
func TestColumnsKeepTheirOrder(t *testing.T) {
	t.Parallel()
	pairs := 0
	for _, s := range reports {
		whole, err := readWalkthrough(s)
		if err != nil {
			t.Fatal(err)
		}
		order := columnOrder{}
		for _, l := range chaptersOf(t, s, whole) {
			if l.Maintainers || l.addr.Answer != "" {
				continue
			}
			order.add(t, "Run", columnsOnRun(l))
			order.add(t, s.ID+"/"+l.Name, renderedColumns(t, l))
		}
		pairs += len(order)
	}
	if pairs < 40 {
		t.Errorf("found %d pairs of columns, want at least 40", pairs)
	}
}

var curePattern = regexp.MustCompile(`class="thing[^"]* cured`)

func countGreenCells(t *testing.T, l shownChapter) int {
	t.Helper()
	return len(curePattern.FindAllString(rendered(t, l.renderDiagram(l.newDiagram(), "")), -1))
}

// A chapter may ask which fix works, so only a summary with two runs has the green cell.
func TestOnlySummariesHaveTheGreenCell(t *testing.T) {
	t.Parallel()
	for _, s := range reports {
		whole, err := readWalkthrough(s)
		if err != nil {
			t.Fatal(err)
		}
		for _, l := range chaptersOf(t, s, whole) {
			want := 0
			if l.Summary && l.Versus != nil {
				want = 1
			}
			if got := countGreenCells(t, l); got != want {
				t.Errorf("%s has %d green cells, want %d", l.addr, got, want)
			}
		}
	}
}

// editedWalkthrough returns the stories of a report, with a text of its walkthrough replaced.
func editedWalkthrough(t *testing.T, s *engine.Scenario, old, replacement string) fs.FS {
	t.Helper()
	const name = "walk.txt"
	text, err := fs.ReadFile(s.Stories, name)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(text), old) {
		t.Fatalf("the walkthrough of %s lacks %q", s.ID, old)
	}
	return fstest.MapFS{name: {Data: []byte(strings.Replace(string(text), old, replacement, 1))}}
}

// The cell is green only if the lower run has the patch and does not fail, even if its value is the right one.
func TestGreenCellNeedsAPatchedRunThatPasses(t *testing.T) {
	t.Parallel()
	const lowerRun = "under om2=wait; run s2.f2.f2.f2.i2.r2"
	for _, c := range []struct {
		name, lowerRun string
		want           int
	}{
		{name: "one patched node", lowerRun: lowerRun, want: 1},
		{name: "a fix that fails later", lowerRun: "under om2=cache-over-db"},
		{name: "another order without the patch", lowerRun: "preset report at 14; run s2.f2.f2.f2.e2.e2.e2.a2"},
	} {
		summary := walkthroughsIn(t, editedWalkthrough(t, hdds17458.Scenario(), lowerRun, c.lowerRun))("summary")
		if got := countGreenCells(t, summary); got != c.want {
			t.Errorf("%s: the summary has %d green cells, want %d", c.name, got, c.want)
		}
	}
}

func chapterOf(t *testing.T, s *engine.Scenario, name, answer string) shownChapter {
	t.Helper()
	whole, err := readWalkthrough(s)
	if err != nil {
		t.Fatal(err)
	}
	all := chaptersOf(t, s, whole)
	i := slices.IndexFunc(all, func(l shownChapter) bool { return l.Name == name && l.addr.Answer == answer })
	if i < 0 {
		t.Fatalf("%s has no chapter %s with the answer %q", s.ID, name, answer)
	}
	return all[i]
}

// The entry whose flush terminates an OM has been applied, but that is not what is wrong with it.
func TestFailedFlushIsNamed(t *testing.T) {
	t.Parallel()
	l := chapterOf(t, hdds17458.Scenario(), "fixes", "trustearly")
	_, columns := l.newDiagram().Table()
	const om2 = 1
	if got, want := columns[0].Places[om2].Items[0].Text, "flush fails"; got != want {
		t.Errorf("entry 1 of om2 says %q, want %q", got, want)
	}
}
