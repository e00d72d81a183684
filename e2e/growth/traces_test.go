//go:build long

package growth

import (
	"fmt"
	"strconv"
	"strings"
)

// dimensions say how large a generated run is. Its processes pass messages round a ring.
type dimensions struct {
	steps     int
	variables int
	processes int
	values    int // in the sequence of each process
	messages  int // in flight
}

// join returns the texts of the numbers below n, with a separator between them.
func join(n int, separator string, text func(i int) string) string {
	all := make([]string, n)
	for i := range all {
		all[i] = text(i)
	}
	return strings.Join(all, separator)
}

// turns returns how many of the steps before step were those of the i-th of n who take turns.
func turns(step, i, n int) int { return (step + n - 1 - i) / n }

func (d dimensions) sequence(first int) string {
	return join(d.values, ", ", func(i int) string { return strconv.Itoa(first + i) })
}

// message fills a format with the sender, the receiver and the number of message i.
func (d dimensions) message(format string, i int) string {
	return fmt.Sprintf(format, (i+d.processes-1)%d.processes, i%d.processes, i)
}

const jsonMessage = `{"type": "Append", "src": "n%d", "dest": "n%d", "id": %d}`

func (d dimensions) tlaState(step int) string {
	const message = `[type |-> "Append", src |-> n%d, dest |-> n%d, id |-> %d]`
	term := func(p int) int { return turns(step, p, d.processes) }
	terms := join(d.processes, " @@ ", func(p int) string { return fmt.Sprintf("n%d :> %d", p, term(p)) })
	logs := join(d.processes, " @@ ", func(p int) string { return fmt.Sprintf("n%d :> <<%s>>", p, d.sequence(term(p))) })
	messages := join(d.messages, ", ", func(i int) string { return d.message(message, step+i) })
	others := join(d.variables, "\n", func(i int) string { return fmt.Sprintf(`/\ x%d = %d`, i, turns(step, i, d.variables)) })
	return fmt.Sprintf("/\\ term = (%s)\n/\\ log = (%s)\n/\\ msgs = {%s}\n%s", terms, logs, messages, others)
}

func (d dimensions) action(step int) string { return fmt.Sprintf("Recv(n%d)", (step-1)%d.processes) }

func (d dimensions) tlc() string {
	const head = "TLC2 Version 2.19\nError: Invariant Inv is violated.\nError: The behavior up to this point is:\n"
	const end = "\n99 states generated, 50 distinct states found, 0 states left on queue.\nFinished in 01s at (2026-12-21 04:41:37)\n"
	return head + join(d.steps+1, "\n", func(step int) string {
		action := "Initial predicate"
		if step > 0 {
			action = d.action(step) + " line 3, col 1 to line 9, col 5 of module M"
		}
		return fmt.Sprintf("State %d: <%s>\n%s\n", step+1, action, d.tlaState(step))
	}) + end
}

func (d dimensions) itf() string {
	states := join(d.steps+1, ",\n", func(step int) string {
		term := func(p int) int { return turns(step, p, d.processes) }
		terms := join(d.processes, ", ", func(p int) string { return fmt.Sprintf(`["n%d", %d]`, p, term(p)) })
		logs := join(d.processes, ", ", func(p int) string { return fmt.Sprintf(`["n%d", [%s]]`, p, d.sequence(term(p))) })
		messages := join(d.messages, ", ", func(i int) string { return d.message(jsonMessage, step+i) })
		others := join(d.variables, ", ", func(i int) string { return fmt.Sprintf(`"x%d": %d`, i, turns(step, i, d.variables)) })
		return fmt.Sprintf(`{"term": {"#map": [%s]}, "log": {"#map": [%s]}, "msgs": {"#set": [%s]}, %s}`, terms, logs, messages, others)
	})
	return `{"#meta": {"format": "ITF", "status": "violation"}, "states": [` + states + "]}"
}

func (d dimensions) dot() string {
	return graph(d.steps+1, func(step int) string {
		node := graphNode(step, d.tlaState(step), step == 0)
		if step > 0 {
			node += graphEdge(step-1, step, d.action(step))
		}
		if step > 3 {
			node += graphEdge(step, step/2, "Undo")
		}
		return node
	})
}

func (d dimensions) log() string {
	line := func(event string, process, i int) string {
		fields := join(d.variables, ", ", func(v int) string { return fmt.Sprintf(`"x%d": %d`, v, (i+v)/d.variables) })
		const format = `{"node": "n%d", "event": %q, "msg": %s, "log": [%s], %s}` + "\n"
		return fmt.Sprintf(format, process%d.processes, event, d.message(jsonMessage, i), d.sequence(i), fields)
	}
	sent := max(d.steps/2, d.processes, d.messages)
	return join(sent+d.messages, "", func(i int) (lines string) {
		if i < sent {
			lines = line("send", i+d.processes-1, i)
		}
		if received := i - d.messages; received >= 0 {
			lines += line("recv", received, received)
		}
		return lines
	})
}

// graph returns a state graph as TLC writes it, with a part for each number below n.
func graph(n int, part func(i int) string) string {
	return "strict digraph DiskGraph {\nsubgraph cluster_graph {\n" + join(n, "", part) + "}\n}\n"
}

func graphNode(i int, state string, isInitial bool) string {
	if isInitial {
		return fmt.Sprintf("%d [label=%q,style = filled];\n", i+1, state)
	}
	return fmt.Sprintf("%d [label=%q];\n", i+1, state)
}

func graphEdge(from, to int, label string) string {
	return fmt.Sprintf("%d -> %d [label=%q];\n", from+1, to+1, label)
}
