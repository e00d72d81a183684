package diagram_test

import (
	"context"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/render/band"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// relay is a leader that sends one entry to a follower, which then writes it or loses it.
type relay struct{ sent, written, lost bool }

func relayModel() engine.Model[relay] {
	action := func(name, key, node string, unless func(*relay) bool, do func(*relay, *engine.Recorder)) engine.Action[relay] {
		return engine.Action[relay]{
			Name: name, Key: key, Fair: name != "lose", Label: "{0} does " + name, Each: engine.Each([]engine.Arg{{Name: node, Short: "1"}}),
			Unless: func(s *relay, _ engine.At) engine.Reason {
				if unless(s) {
					return engine.Because("not now")
				}
				return engine.Reason{}
			},
			Do: func(s *relay, _ engine.At, r *engine.Recorder) { do(s, r) },
		}
	}
	idle := func(s *relay) bool { return !s.sent || s.written || s.lost }
	return engine.Model[relay]{
		Actions: []engine.Action[relay]{
			action("send", "s", "a", func(s *relay) bool { return s.sent }, func(s *relay, r *engine.Recorder) {
				s.sent = true
				r.Message("a", "b", "append <1>")
			}),
			action("write", "w", "b", idle, func(s *relay, _ *engine.Recorder) { s.written = true }),
			action("lose", "l", "b", idle, func(s *relay, _ *engine.Recorder) { s.lost = true }),
		},
		Properties: []engine.Property[relay]{engine.Always("kept", "No entry is lost", func(s *relay) engine.Reason {
			if s.lost {
				return engine.Because("b lost the entry @ b/log/1")
			}
			return engine.Reason{}
		})},
		View: relayView,
		Differs: func(s *relay) engine.Reason {
			if s.sent && !s.written {
				return engine.Because("b lacks the entry")
			}
			return engine.Reason{}
		},
	}
}

func relayView(s *relay, _ engine.Tallies) engine.View {
	panel := func(key string, has bool, inbox string) engine.Panel {
		entry := engine.Cell{Key: "1", Label: "entry 1", Value: engine.Absent}
		if has {
			entry.Value = "written"
			entry.Slot = engine.SlotDone
		}
		return engine.Panel{Key: key, Kind: "replica", Title: key, Tables: []engine.Table{
			{Key: "log", Title: "log", Shape: engine.Strip, Cells: []engine.Cell{entry}},
			{Cells: []engine.Cell{{Key: "inbox", Label: "inbox", Value: inbox, List: true}}},
		}}
	}
	inbox := engine.Empty
	if s.sent && !s.written && !s.lost {
		inbox = "e1"
	}
	return engine.View{Panels: []engine.Panel{panel("a", s.sent, engine.Empty), panel("b", s.written, inbox)}}
}

func replay(m engine.Model[relay], events ...engine.Event) engine.Trace {
	return engine.Replay(engine.Compile(m), events)
}

func render(t *testing.T, c templ.Component) string {
	t.Helper()
	var b strings.Builder
	if err := c.Render(context.Background(), &b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

var thing = regexp.MustCompile(`<li class="thing ?([^"]*)"[^>]*><b>([^<]*)</b>`)

// things lists the text and the classes of each item.
func things(markup string) string {
	var all []string
	for _, match := range thing.FindAllStringSubmatch(markup, -1) {
		all = append(all, strings.TrimSpace(match[2]+" "+match[1]))
	}
	return strings.Join(all, "; ")
}

func TestDefaultScene(t *testing.T) {
	isB := func(key string) bool { return strings.HasPrefix(key, "b/") }
	for _, c := range []struct {
		name    string
		events  []engine.Event
		options diagram.Options
		want    string
	}{
		{"start", nil, diagram.Options{}, "1 absent; 1 absent"},
		{"a change", []engine.Event{"send:a"}, diagram.Options{}, "1 on-disk changed; 1 absent; e1 changed"},
		{"an event that cannot happen", []engine.Event{"send:a", "send:a"}, diagram.Options{}, "1 on-disk; 1 absent; e1"},
		{"the cell of a broken rule", []engine.Event{"send:a", "lose:b"}, diagram.Options{}, "1 on-disk; 1 absent harm badged"},
		{"hidden cells", []engine.Event{"send:a", "lose:b"}, diagram.Options{Hide: isB}, "1 on-disk; ? unknown; ? unknown"},
		{"another run", nil, diagram.Options{Apart: isB}, "1 absent; 1 absent apart"},
	} {
		n := len(c.events)
		cards := relayModel()
		cards.Differs = nil
		markup := render(t, diagram.New(&engine.Scenario{}, replay(cards, c.events...), n, max(0, n-1)).Render(c.options))
		if got := things(markup); got != c.want {
			t.Errorf("%s: the items are %q, want %q", c.name, got, c.want)
		}
		if strings.Contains(markup, "style=") {
			t.Errorf("%s: pages allow no inline style, but there is one in %s", c.name, markup)
		}
	}
}

func TestArrows(t *testing.T) {
	nodes := func(sizes map[string]scene.Size, keys ...string) (all []scene.Node) {
		for _, key := range keys {
			all = append(all, scene.Node{Key: key, Size: sizes[key]})
		}
		return all
	}
	arrow := regexp.MustCompile(`<line x1="([\d.]+)%" y1="([\d.]+)%".*?<svg x="([\d.]+)%" y="([\d.]+)%">.*?>([^<]*)</text>`)
	for _, c := range []struct {
		name  string
		nodes []scene.Node
		want  string
	}{
		{"neighbours", nodes(nil, "a", "b"), "26.5,100.0 to 73.5,100.0: append &lt;1&gt;"},
		{"from outside", nodes(map[string]scene.Size{"a": scene.Outside}, "a", "b"), "48.5,0.0 to 48.5,100.0: append &lt;1&gt;"},
		{"to another tier", nodes(nil, "a", "c", "d", "e", "b"), "18.2,100.0 to 18.2,0.0: to b: append &lt;1&gt;; 48.5,0.0 to 48.5,100.0: from a: append &lt;1&gt;"},
	} {
		m := relayModel()
		m.Scene = func(*relay, scene.Context) scene.Scene { return scene.Scene{Nodes: c.nodes} }
		var got []string
		markup := render(t, diagram.New(&engine.Scenario{}, replay(m, "send:a"), 1, 0).Render(diagram.Options{}))
		for _, w := range arrow.FindAllStringSubmatch(markup, -1) {
			got = append(got, w[1]+","+w[2]+" to "+w[3]+","+w[4]+": "+w[5])
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s: the arrows are %q, want %q", c.name, got, c.want)
		}
	}
}

func TestOnlyTheStepsOwnMessageHasAnArrow(t *testing.T) {
	cards := relayModel()
	cards.Differs = nil
	arrow := regexp.MustCompile(`(class="message[^>]*|<title)>[^<]*append`)
	for layout, m := range map[string]engine.Model[relay]{"rows": relayModel(), "cards": cards} {
		for step, want := range []bool{false, true, false} {
			drawn := diagram.New(&engine.Scenario{}, replay(m, "send:a", "write:b"), step, max(0, step-1))
			if got := arrow.MatchString(render(t, drawn.Render(diagram.Options{}))); got != want {
				t.Errorf("%s, step %d: the message has an arrow: %v, want %v", layout, step, got, want)
			}
		}
	}
}

func TestAgreement(t *testing.T) {
	b := band.OfTrace(&engine.Scenario{}, replay(relayModel(), "send:a", "write:b"))
	for step, want := range []string{"The replicas agree.", "The replicas differ: b lacks the entry.", "The replicas agree."} {
		if got, differ := b.Agreement(step, ""); got != want || differ != (step == 1) {
			t.Errorf("step %d: %q, %v; want %q", step, got, differ, want)
		}
	}
	atRest := relayModel()
	atRest.Properties = nil
	b = band.OfTrace(&engine.Scenario{}, replay(atRest, "send:a", "lose:b"))
	const want = "The replicas differ. Nobody resends it."
	if got, _ := b.Agreement(2, "Nobody resends it."); got != want {
		t.Errorf("with the model's own sentence, Agreement = %q, want %q", got, want)
	}
}

func TestBand(t *testing.T) {
	unchecked := relayModel()
	unchecked.Properties = nil
	unchecked.Differs = nil
	path := regexp.MustCompile(`class="(\w+)" d="([^"]*)"`)
	for want, m := range map[string]engine.Model[relay]{
		"replicas: agree M0 5H250, differ M250 5H750, broken M750 5H1000": relayModel(),
		": ": unchecked,
	} {
		b := band.OfTrace(&engine.Scenario{}, replay(m, "send:a", "lose:b"))
		var paths []string
		for _, match := range path.FindAllStringSubmatch(render(t, b.Render()), -1) {
			paths = append(paths, match[1]+" "+match[2])
		}
		if got := b.Label() + ": " + strings.Join(paths, ", "); got != want {
			t.Errorf("the band is %q, want %q", got, want)
		}
	}
}
