package export_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/engine/render/diagram"
)

// A happening is what a step of a generated run does with a message. start is the step that sent it.
type happening struct {
	step, start    int
	phase          string
	from, to, name string
}

// A netRun is a random run of three nodes on a network that loses, duplicates and reorders.
type netRun struct {
	steps []happening // one for each step
	left  []happening // the copies that are in flight at the end
}

var netNodes = []string{"a", "b", "c"}

func newNetRun(seed uint64) netRun {
	var r netRun
	random := rand.New(rand.NewPCG(seed, 0))
	for n := 1; n <= 25; n++ {
		roll := random.IntN(10)
		from := random.IntN(3)
		h := happening{n, n, "sent", netNodes[from], netNodes[(from+1+random.IntN(2))%3], fmt.Sprint("m", n)}
		i := random.IntN(max(1, len(r.left)))
		switch {
		case len(r.left) == 0 || roll < 4:
			r.left = append(r.left, h)
		case roll == 4:
			h = r.left[i]
			r.left = append(r.left, r.left[i])
			h.phase = "duplicated"
		default:
			h = r.left[i]
			h.phase = "received"
			r.left = slices.Delete(r.left, i, i+1)
			if roll < 7 {
				h.phase = "lost"
			}
		}
		h.step = n
		r.steps = append(r.steps, h)
	}
	return r
}

func (h happening) actor() string {
	if h.phase == "received" {
		return h.to
	}
	return h.from
}

// asModel returns the run as a model, whose receivers also answer a client at once.
func (r netRun) asModel(t *testing.T) *engine.Scenario {
	phases := map[string]engine.Phase{"sent": engine.Sent, "received": engine.Received, "lost": engine.Lost, "duplicated": engine.Duplicated}
	type state struct{ N int8 }
	model := engine.Model[state]{
		Actions: []engine.Action[state]{{
			Name: "next", Key: "n", Label: "next", Component: "a", Group: engine.GroupLog, Each: [][]engine.Arg{{{Name: "step", Short: "1"}}},
			Unless: func(*state, engine.At) engine.Reason { return engine.Reason{} },
			Do: func(s *state, _ engine.At, record *engine.Recorder) {
				h := r.steps[s.N]
				s.N++
				record.Actor(h.actor())
				record.Transit(engine.Transit{Message: engine.Message{From: h.from, To: h.to, Text: h.name}, Phase: phases[h.phase]})
				if h.phase == "received" {
					record.Message(h.to, "client", "ack")
				}
			},
		}},
		View: func(*state, engine.Tallies) (v engine.View) {
			for _, name := range append([]string{"client"}, netNodes...) {
				v.Panels = append(v.Panels, engine.Panel{Key: name, Kind: name, Title: name})
			}
			return v
		},
	}
	draft := engine.Scenario{ID: "net", Issue: "net", Title: "net", Area: "net", Impact: "None.", Revision: 1}
	draft.Build = func(engine.Setup) engine.Machine { return engine.Compile(model) }
	for _, name := range append([]string{"client"}, netNodes...) {
		draft.Components = append(draft.Components, engine.Component{Key: name, Title: name})
	}
	s, err := draft.Ready()
	if err != nil {
		t.Fatal(err)
	}
	s.Run = slices.Repeat(engine.Schedule{s.Events()[0].Event}, len(r.steps))
	return s
}

// asFile returns the run as TLC prints it, with a bag of messages.
func (r netRun) asFile(t *testing.T) *engine.Scenario {
	text := "State 1: <Initial predicate>\n/\\ up = (a :> 1 @@ b :> 1 @@ c :> 1)\n/\\ msgs = <<>>\n"
	bag := []string{}
	counts := map[string]int{}
	for _, h := range r.steps {
		m := fmt.Sprintf(`[type |-> "%s", from |-> %s, to |-> %s]`, h.name, h.from, h.to)
		action := map[string]string{
			"sent":       "Send(" + h.from + ")",
			"received":   "Receive(" + h.to + ")",
			"lost":       "Drop",
			"duplicated": "Duplicate",
		}[h.phase]
		counts[m] += map[string]int{"sent": 1, "duplicated": 1, "received": -1, "lost": -1}[h.phase]
		if h.phase == "sent" {
			bag = append(bag, m)
		}
		var entries []string
		for _, m := range bag {
			entries = append(entries, fmt.Sprint(m, " :> ", counts[m]))
		}
		text += fmt.Sprintf("\nState %d: <%s line 1, col 1 to line 2, col 1 of module Net>\n/\\ up = (a :> 1 @@ b :> 1 @@ c :> 1)\n/\\ msgs = (%s)\n", h.step+1, action, strings.Join(entries, " @@ "))
	}
	s, err := recorded.Open([]recorded.File{{Content: []byte(text)}})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestOutputsAgreeOnMessages reads each output back, and compares it with the generated run.
func TestOutputsAgreeOnMessages(t *testing.T) {
	for seed := range uint64(12) {
		r := newNetRun(seed)
		for kind, s := range map[string]*engine.Scenario{"model": r.asModel(t), "file": r.asFile(t)} {
			t.Run(fmt.Sprint(kind, seed), func(t *testing.T) {
				a := address.Of(s, s.Default(), s.Run)
				trace := engine.Replay(s.Default().Machine(), s.Run)
				r.checkPages(t, s, trace)
				r.checkJSON(t, file(t, "json", a).Content)
				r.checkSVG(t, file(t, "svg", a).Content)
				r.checkMermaid(t, file(t, "mermaid", a).Content)
				r.checkShiViz(t, file(t, "shiviz", a).Content)
			})
		}
	}
}

func (r netRun) checkPages(t *testing.T, s *engine.Scenario, trace engine.Trace) {
	for _, h := range r.steps {
		var html bytes.Buffer
		if err := diagram.New(s, trace, h.step, h.step-1).Render(diagram.Options{}).Render(t.Context(), &html); err != nil {
			t.Fatal(err)
		}
		want := fmt.Sprintf("%s → %s: %s %s", h.from, h.to, h.name, h.phase)
		fate := h.phase
		if h.phase != "sent" {
			fate += fmt.Sprint(", sent in step ", h.start)
		}
		if h.phase == "received" && !s.FromFile() {
			want += "; " + h.to + " → client: ack"
		}
		if !strings.Contains(html.String(), ">"+want+"</p>") {
			t.Errorf("the diagram of step %d lacks %q", h.step, want)
		}
		line := regexp.MustCompile(fmt.Sprintf(`^%s to %s: .*\b%s\b.* ?\(%s\)$`, h.from, h.to, h.name, fate))
		if lines := s.Details(trace, h.step); !slices.ContainsFunc(lines, line.MatchString) {
			t.Errorf("the terminal has %q for %+v, want a line that matches %s", lines, h, line)
		}
	}
}

func (r netRun) checkJSON(t *testing.T, text string) {
	var d export.Document
	var steps []map[string]json.RawMessage
	if err := json.Unmarshal([]byte(text), &struct {
		Steps    *[]map[string]json.RawMessage
		InFlight any
	}{&steps, &d.InFlight}); err != nil {
		t.Fatal(err)
	}
	for i, h := range r.steps {
		var traffic []struct {
			From, To, Label, Phase string
			Sent                   int
		}
		if err := json.Unmarshal(steps[i]["traffic"], &traffic); err != nil {
			t.Fatal(err)
		}
		if p := traffic[0]; (happening{i + 1, p.Sent, p.Phase, p.From, p.To, p.Label}) != h {
			t.Errorf("JSON has the traffic %+v, want it to begin with %+v", traffic, h)
		}
	}
	if len(d.InFlight) != len(r.left) {
		t.Errorf("JSON has %v in flight, want %v", d.InFlight, r.left)
	}
}

// expect compares the matches of a pattern with a line for each copy of a message, in any order.
func (r netRun) expect(t *testing.T, text, pattern string, line func(happening) string) {
	t.Helper()
	var want []string
	for _, h := range r.steps {
		if h.phase == "received" || h.phase == "lost" {
			want = append(want, line(h))
		}
	}
	for _, h := range r.left {
		want = append(want, line(h))
	}
	got := regexp.MustCompile(pattern).FindAllString(text, -1)
	slices.Sort(want)
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func (r netRun) checkSVG(t *testing.T, text string) {
	r.expect(t, text, `<g><title>[^<]*</title><path class="[^"]*"`, func(h happening) string {
		end := fmt.Sprint(h.phase, " in step ", h.step)
		class := "arrow pending"
		switch h.phase {
		case "sent":
			end = "still in flight"
		case "received":
			class = "arrow"
		}
		return fmt.Sprintf(`<g><title>%s to %s: %s, sent in step %d, %s</title><path class="%s"`, h.from, h.to, h.name, h.start, end, class)
	})
}

func (r netRun) checkMermaid(t *testing.T, text string) {
	var arrows []string // each behind the number of its step
	step := ""
	note := regexp.MustCompile(`^Note over \w+: (\d+) `)
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if note.MatchString(line) {
			step = note.FindStringSubmatch(line)[1]
		} else if strings.Contains(line, "--)") {
			step = "end"
		}
		arrows = append(arrows, step+" "+line)
	}
	r.expect(t, strings.Join(arrows, "\n"), `\w+ p_\w-\S+p_\w: .*`, func(h happening) string {
		if h.phase == "sent" {
			return fmt.Sprintf("end p_%s--)p_%s: %s (still in flight, sent in step %d)", h.from, h.to, h.name, h.start)
		}
		arrow := cmp.Or(map[string]string{"lost": "--x"}[h.phase], "->>")
		return fmt.Sprintf("%d p_%s%sp_%s: %s (%s, sent in step %d)", h.step, h.from, arrow, h.to, h.name, h.phase, h.start)
	})
}

// checkShiViz compares the clocks with what each node can know from the messages that it has got:
// the last step of each other node that has led to them.
func (r netRun) checkShiViz(t *testing.T, text string) {
	runs, err := parseShiViz(text)
	if err != nil {
		t.Fatal(err)
	}
	type knowledge [3]int
	var now [3]knowledge
	after := map[int]knowledge{}
	events := runs[0].events
	for _, h := range r.steps {
		if h.phase != "sent" && h.phase != "received" {
			continue
		}
		at := slices.Index(netNodes, h.actor())
		for i := range netNodes {
			now[at][i] = max(now[at][i], after[h.start][i])
		}
		now[at][at] = h.step
		after[h.step] = now[at]
		e := events[h.actor()][slices.IndexFunc(events[h.actor()], func(e logEvent) bool { return e.step == h.step })]
		var got knowledge
		for i, node := range netNodes {
			if time := e.clock[node]; time > 0 {
				got[i] = events[node][time-1].step
			}
		}
		if got != now[at] {
			t.Errorf("after %+v, ShiViz has it know the steps %v, want %v", h, got, now[at])
		}
	}
}
