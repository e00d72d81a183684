package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/engine/report/conformance"
)

// cells maps the key of a cell to its value.
type cells map[string]string

// recording holds the steps and values of some runs on Ozone.
type recording struct {
	builds []conformance.Build // each gave exactly these runs; the newest is first
	runs   []run
}

// run is a setup with its steps. A planned run has only their codes.
type run struct {
	name, setup string
	steps       []step
}

// timedSuffix ends the name of a run in which Ratis has Ozone's default timeouts, and the driver
// waits for the answer to each write.
const timedSuffix = "-timed"

// timedWaitSeconds is how long a timed run waits for the answer to a write. The longest timeout that could
// end a hang is ozone.om.ratis.server.failure.timeout.duration, with 120 seconds.
const timedWaitSeconds = 180

func (r run) isTimed() bool { return strings.HasSuffix(r.name, timedSuffix) }

// step is an event that the driver tries, and then the events that Ozone takes by itself.
type step struct {
	codes     []string
	isRefused bool
	cells     cells // all that Ozone holds afterwards
}

// findRun returns the run with a name.
func (rec recording) findRun(name string) (run, bool) {
	if i := slices.IndexFunc(rec.runs, func(n run) bool { return n.name == name }); i >= 0 {
		return rec.runs[i], true
	}
	return run{}, false
}

// joinedEventCodes returns the codes of the events that were not refused, joined by dots as in a
// link.
func (r run) joinedEventCodes() string { return strings.Join(r.eventCodes(), ".") }

// eventCodes returns the codes of the events that were not refused.
func (r run) eventCodes() []string {
	var all []string
	for _, s := range r.steps {
		if !s.isRefused {
			all = append(all, s.codes...)
		}
	}
	return all
}

const recordingHead = `# What Ozone did. Written by: go run ./e2e/ozone record
# A step has its events, with ! if Ozone refused, and the values that changed. A value that is gone is empty.
`

// String returns the text of a file of testdata.
func (rec recording) String() string {
	var b strings.Builder
	b.WriteString(recordingHead)
	for _, build := range rec.builds {
		fmt.Fprintf(&b, "build\t%s\n", formatBuild(build))
	}
	for _, r := range rec.runs {
		fmt.Fprintf(&b, "\nrun\t%s\t%s\n", r.name, r.setup)
		before := cells{}
		for _, s := range r.steps {
			if s.isRefused {
				b.WriteString("!")
			}
			b.WriteString(strings.Join(s.codes, "."))
			both := maps.Clone(before)
			maps.Copy(both, s.cells)
			for _, key := range slices.Sorted(maps.Keys(both)) {
				if s.cells[key] != before[key] {
					fmt.Fprintf(&b, "\t%s=%s", key, s.cells[key])
				}
			}
			b.WriteString("\n")
			before = s.cells
		}
	}
	return b.String()
}

// parseRecording reads what String has written.
func parseRecording(text string) (rec recording, err error) {
	var now cells
	for n, line := range strings.Split(text, "\n") {
		if line == "" || line[0] == '#' {
			continue
		}
		switch f := strings.Split(line, "\t"); {
		case f[0] == "build" && len(f) == 3:
			build, _ := conformance.ParseBuild(f[1] + "\t" + f[2])
			rec.builds = append(rec.builds, build)
		case f[0] == "run" && len(f) == 3:
			rec.runs = append(rec.runs, run{name: f[1], setup: f[2]})
			now = cells{}
		case len(rec.runs) == 0:
			return rec, fmt.Errorf("line %d is a step without a run", n+1)
		default:
			now = maps.Clone(now)
			for _, change := range f[1:] {
				key, value, ok := strings.Cut(change, "=")
				if !ok {
					return rec, fmt.Errorf("line %d: %q is not key=value", n+1, change)
				}
				now[key] = value
				if value == "" {
					delete(now, key)
				}
			}
			codes, isRefused := strings.CutPrefix(f[0], "!")
			last := &rec.runs[len(rec.runs)-1]
			last.steps = append(last.steps, step{strings.Split(codes, "."), isRefused, now})
		}
	}
	return rec, nil
}
