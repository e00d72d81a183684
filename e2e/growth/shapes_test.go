//go:build long

package growth

import (
	"fmt"
	"strings"

	"interleave/engine/recorded"
	"interleave/engine/teach/notes"
)

// An input is a file of another tool, or else a link into the report [reportID], with or without notes.
type input struct {
	file  string
	trace string // gives a state graph its run
	query string
	notes *notes.Draft
}

const reportID = "hdds-17458"

// files returns the files to open, or nil for a link.
func (in input) files() (all []recorded.File) {
	for i, text := range []string{in.file, in.trace} {
		if text != "" {
			all = append(all, recorded.File{Name: fmt.Sprint("input", i), Content: []byte(text)})
		}
	}
	return all
}

// A shape is a kind of input that grows in one direction.
type shape struct {
	name  string
	small int // the size of the small input
	build func(size int) input
}

func allShapes() []shape {
	return append(traceShapes(),
		logShape("lost", 300, lostMessage),
		logShape("ring", 300, func(i, _ int) string {
			return fmt.Sprintf(`{"time": %d, "node": "n%d", "event": "tick", "term": %d}`, i, i%3, i/3)
		}),
		logShape("procs", 200, func(i, lines int) string {
			return fmt.Sprintf(`{"time": %d, "node": "n%d", "event": "tick", "term": %d}`, i, i%(lines/2), i/(lines/2))
		}),
		logShape("fleet", 300, fleetLine),
		logShape("names", 300, func(i, _ int) string {
			return fmt.Sprintf(`{"time": %d, "node": "n%d", "event": "request %d done", "term": %d}`, i, i%3, i, i/3)
		}),
		logShape("keys", 30, func(i, _ int) string {
			return fmt.Sprintf(`{"time": %d, "node": "n%d", "event": "put", "key%d": %d}`, i, i%3, i, i)
		}),
		shape{"fan", 300, fanGraph},
		shape{"inits", 300, initialStatesGraph},
		shape{"link-loop", 200, func(events int) input { return input{query: loopQuery(events)} }},
		shape{"link-skip", 200, func(events int) input { return input{query: "e=f1" + strings.Repeat(".f1", events-1)} }},
		shape{"notes", 9, notedLink},
	)
}

// traceShapes returns each kind of file, growing in each of its dimensions.
func traceShapes() (all []shape) {
	kinds := []struct {
		name  string
		write func(dimensions) string
	}{{"tlc", dimensions.tlc}, {"itf", dimensions.itf}, {"log", dimensions.log}, {"dot", dimensions.dot}}
	directions := []struct {
		name  string
		small int
		set   func(d *dimensions, size int)
	}{
		{"steps", 100, func(d *dimensions, size int) { d.steps = size }},
		{"vars", 30, func(d *dimensions, size int) { d.variables = size }},
		{"procs", 30, func(d *dimensions, size int) { d.processes = size }},
		{"values", 50, func(d *dimensions, size int) { d.values = size }},
		{"msgs", 30, func(d *dimensions, size int) { d.messages = size }},
	}
	for _, kind := range kinds {
		for _, direction := range directions {
			all = append(all, shape{kind.name + "-" + direction.name, direction.small, func(size int) input {
				d := dimensions{steps: 30, variables: 5, processes: 3, values: 5, messages: 3}
				direction.set(&d, size)
				if kind.name == "dot" {
					return input{file: d.dot(), trace: d.tlc()}
				}
				return input{file: kind.write(d)}
			}})
		}
	}
	return all
}

func logShape(name string, small int, line func(i, lines int) string) shape {
	return shape{name, small, func(lines int) input {
		return input{file: join(lines, "\n", func(i int) string { return line(i, lines) })}
	}}
}

// fleetLine is a line of a log of 200 processes.
func fleetLine(i, _ int) string {
	const format = `{"time": %d, "node": "n%d", "event": "tick", "term": %d, "commit": %d, "role": "follower"}`
	return fmt.Sprintf(format, i, i%200, i/200, i/400)
}

// lostMessage sends a message, which is received only if i is odd.
func lostMessage(i, _ int) string {
	const format = `{"node": "n%d", "event": %q, "msg": {"type": "Ping", "src": "n%d", "dest": "n%d", "id": %d}}`
	from, to := i%3, (i+1)%3
	lines := fmt.Sprintf(format, from, "send", from, to, i)
	if i%2 == 1 {
		lines += "\n" + fmt.Sprintf(format, to, "recv", from, to, i)
	}
	return lines
}

func smallState(i int) string { return fmt.Sprintf("/\\ x = %d\n/\\ y = %d", i, i%3) }

func fanGraph(successors int) input {
	return input{file: graph(successors+1, func(i int) string {
		if i == 0 {
			return graphNode(0, smallState(0), true)
		}
		return graphEdge(0, i, fmt.Sprintf("Pick(%d)", i)) + graphNode(i, smallState(i), false)
	})}
}

func initialStatesGraph(states int) input {
	return input{file: graph(states, func(i int) string { return graphNode(i, smallState(i), true) + graphEdge(i, (i+1)%states, "Go") })}
}

// loopQuery pauses and resumes a flush again and again.
func loopQuery(events int) string {
	return "v=pause.on&e=" + join(events, ".", func(i int) string { return []string{"p1", "u1"}[i%2] })
}

// notedLink has each note on a run of its own.
func notedLink(count int) input {
	var draft notes.Draft
	for i := range count {
		draft.Notes = append(draft.Notes, notes.Note{Title: fmt.Sprint("Note ", i), Text: "Some `code` here.", At: loopQuery(10 - i%10)})
	}
	return input{query: loopQuery(10), notes: &draft}
}
