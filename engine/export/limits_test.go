package export_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/traceinfo"
	"interleave/engine/value"
)

// logOf returns a log with a line for each number below n.
func logOf(n int, line func(i int) string) string {
	var log strings.Builder
	for i := range n {
		log.WriteString(line(i) + "\n")
	}
	return log.String()
}

// fleetLog returns a log in which some processes take turns to raise their terms.
func fleetLog(processes, lines int) string {
	return logOf(lines, func(i int) string {
		return fmt.Sprintf(`{"node": "n%d", "event": "tick", "term": %d}`, i%processes, i/processes+1)
	})
}

type writerFunc func(p []byte)

func (f writerFunc) Write(p []byte) (int, error) {
	f(p)
	return len(p), nil
}

func TestNoExportExceedsItsLimit(t *testing.T) {
	a := openedRun(t, fleetLog(3, 40))
	for _, f := range export.Formats() {
		size := len(write(t, f, export.Source{At: a}).Content)
		if _, err := f.Write(t.Context(), io.Discard, export.Source{At: a, MaxBytes: size}); err != nil {
			t.Errorf("%s is refused at its own size: %v", f.Name, err)
		}
		var content strings.Builder
		if _, err := f.Write(t.Context(), &content, export.Source{At: a, MaxBytes: size - 1}); !errors.Is(err, export.ErrTooLarge) {
			t.Errorf("%s, one byte above its limit, gives the error %v, want ErrTooLarge", f.Name, err)
		}
		if content.Len() >= size {
			t.Errorf("%s has written %d bytes, want at most %d", f.Name, content.Len(), size-1)
		}
	}
}

// countStates makes a scenario count how often it is asked for the variables of a state.
func countStates(s *engine.Scenario) *int {
	count := new(int)
	variables := traceinfo.Of(s).Variables
	traceinfo.Of(s).Variables = func(u engine.Setup, state engine.State) value.Value {
		*count++
		return variables(u, state)
	}
	return count
}

func TestLargeITFIsRefusedAtOnce(t *testing.T) {
	a := openedRun(t, fleetLog(100, 2000))
	states := countStates(a.Scenario)
	itf, _ := export.Find("itf")
	var content strings.Builder
	if _, err := itf.Write(t.Context(), &content, export.Source{At: a, MaxBytes: 2 << 20}); !errors.Is(err, export.ErrTooLarge) {
		t.Fatalf("the error is %v, want ErrTooLarge", err)
	}
	if content.Len() > 0 {
		t.Errorf("%d bytes are written, want none", content.Len())
	}
	if *states > 20 {
		t.Errorf("%d states are read, want at most 20", *states)
	}
}

func TestITFIsWrittenStateByState(t *testing.T) {
	a := openedRun(t, fleetLog(3, 2000))
	states := countStates(a.Scenario)
	itf, _ := export.Find("itf")
	before := 0
	w := writerFunc(func([]byte) {
		if held := *states - before; held > 20 {
			t.Fatalf("%d states are read between two writes, want at most 20", held)
		}
		before = *states
	})
	if _, err := itf.Write(t.Context(), w, export.Source{At: a}); err != nil {
		t.Fatal(err)
	}
}

// watchedMachine tells when a step is put into words, as each format does for each step of an opened file.
type watchedMachine struct {
	engine.Machine
	onWords func()
}

func (m watchedMachine) Words(s engine.State, event int) engine.Words {
	m.onWords()
	return m.Machine.Words(s, event)
}

func TestExportStopsWhenItsVisitorLeaves(t *testing.T) {
	const steps, leavesAt = 300, 20
	for _, f := range export.Formats() {
		a := openedRun(t, fleetLog(3, steps))
		ctx, leave := context.WithCancel(t.Context())
		described := 0
		watched := watchedMachine{a.Setup.Machine(), func() {
			described++
			if described == leavesAt {
				leave()
			}
		}}
		a.Scenario.Build = func(engine.Setup) engine.Machine { return watched }
		_, err := f.Write(ctx, io.Discard, export.Source{At: a})
		leave()
		if !errors.Is(err, context.Canceled) {
			t.Errorf("%s gives the error %v, want context.Canceled", f.Name, err)
		}
		if described > 2*leavesAt {
			t.Errorf("%s has described %d of %d steps, want it to stop after about %d", f.Name, described, steps, leavesAt)
		}
	}
}

func TestSavedPageOfWideLogDrawsExcerpts(t *testing.T) {
	keys := func(i int) string { return fmt.Sprintf(`{"node": "n%d", "event": "put", "key%d": %d}`, i%3, i, i) }
	anonymous := func(i int) string { return fmt.Sprintf(`{"event": "put", "key%d": %d}`, i, i) }
	for _, c := range []struct {
		name, log string
		setup     string
		drawn     string
		cells     int
	}{
		{name: "processes", log: fleetLog(300, 400), drawn: "processes 289 to 300 of 300 are drawn", cells: 300},
		{name: "without lanes", log: logOf(200, keys), setup: "lanes=none", drawn: "1 of 200 fields are drawn", cells: 200},
		{name: "without processes", log: logOf(400, anonymous), drawn: "1 of 400 fields are drawn", cells: 400},
		{name: "fields", log: logOf(200, keys), drawn: "1 of 200 fields are drawn", cells: 600},
	} {
		a := openedRun(t, c.log)
		setup, err := a.Scenario.Setup(c.setup)
		if err != nil {
			t.Fatal(err)
		}
		a.Setup = setup
		page := file(t, "html", a).Content
		if !strings.Contains(page, c.drawn) {
			t.Errorf("%s: the page does not say %q", c.name, c.drawn)
		}
		if got := strings.Count(page, "<td data-n="); got != c.cells {
			t.Errorf("%s: the table of all values has %d cells, want %d", c.name, got, c.cells)
		}
		trace := engine.Replay(setup.Machine(), a.Schedule)
		values := trace.View(0).Values()
		var want []string
		for n := 1; n <= trace.Len(); n++ {
			key := trace.Changes(n)[0].Key
			want = append(want, fmt.Sprint(slices.IndexFunc(values, func(v engine.Value) bool { return v.Key == key })))
		}
		if got := changedCells(page); !slices.Equal(got, want) {
			t.Errorf("%s: the steps change the cells %v, want %v", c.name, got, want)
		}
	}
}

// changedCells returns the number of the first cell that each step of a saved page changes.
func changedCells(page string) (numbers []string) {
	for _, m := range regexp.MustCompile(`"c":\[(\d+),`).FindAllStringSubmatch(page, -1) {
		numbers = append(numbers, m[1])
	}
	return numbers
}
