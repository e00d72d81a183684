// Package sliptest has a small model with the mistakes that authors make, for the tests of what the
// search, the commands and the lint say about them.
package sliptest

import (
	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/kit"
)

// state has two replicas, which acknowledge a write and lose it if they crash before the flush.
type state struct {
	acked, buffered, flushed [2]bool
	crashes                  int8
	hasClient                bool

	// Only a model with a mistake changes the following fields.
	requests int
	sequence int8
	last     *int8
	order    int8
}

// model is the model of one setup. Its field slip names the mistake that it has.
type model struct {
	slip         string
	flushesFirst [2]bool
	maxCrashes   int8
	crashes      int8  // a mistake: this count belongs in the state
	global       *int8 // the same mistake, but shared by all setups like a package variable
}

var replicas = kit.Replicas("n", 2)

// Scenario returns the draft "slip" with the named mistake, or with none for "". The result has not yet passed
// [engine.Scenario.Ready].
func Scenario(slip string) engine.Scenario {
	or := (&model{slip: slip}).textForSlip
	global := new(int8)
	return engine.Scenario{
		ID: "slip", Issue: "slip", Title: "A replica loses a write", Area: "Replication", Draft: true,
		Components: append(kit.ComponentsOf(replicas), engine.Component{Key: or("client", "component", "producer")}),
		Switches: kit.Versions(replicas,
			engine.Option{Key: "shipped", Title: "shipped"},
			engine.Option{Key: "flush-first", Title: "flush first"}),
		Settings: []engine.Switch{kit.Number("crashes", "crashes", 1, 0, 2)},
		Setups:   []engine.NamedSetup{{Name: "shipped"}, {Name: "patched", Set: "n*=flush-first"}},
		Presets:  []engine.Preset{{Name: "report", Headline: or("durable", "headline", "durabel"), Events: or("w1.x1", "preset", "x1.w1")}},
		Build: func(u engine.Setup) engine.Machine {
			m := &model{slip: slip, global: global, maxCrashes: int8(kit.NumberOf(u, or("crashes", "setting", "crash")))}
			for i, r := range replicas {
				m.flushesFirst[i] = u.Is(r.Name, or("flush-first", "version", "flush"))
			}
			return engine.Compile(m.engineModel())
		},
	}
}

// textForSlip returns the right text, or the wrong one if the model has that slip.
func (m *model) textForSlip(right, slip, wrong string) string {
	if m.slip == slip {
		return wrong
	}
	return right
}

func (m *model) engineModel() engine.Model[state] {
	each := engine.Each(replicas)
	crashKey := m.textForSlip(m.textForSlip("x", "key", "c"), "dupkey", "f")
	model := engine.Model[state]{
		Init: state{hasClient: true},
		Actions: []engine.Action[state]{
			{Name: "write", Key: "w", Label: "{0} acknowledges a write", Each: each, Unless: m.cannotWrite, Do: m.write},
			{Name: "flush", Key: "f", Label: "{0} flushes", Each: each, Unless: m.cannotFlush, Do: m.flush},
			{Name: "crash", Key: crashKey, Label: "{0} crashes", Each: each, Unless: m.cannotCrash, Do: m.crash},
		},
		Properties: []engine.Property[state]{engine.Always("durable", "No write is lost", m.noWriteIsLost)},
		View:       buildView, Scene: m.draw,
	}
	switch crash := &model.Actions[2]; m.slip {
	case "noeach":
		crash.Each = nil
	case "nodo":
		crash.Do = nil
	case "nounless":
		crash.Unless = nil
	case "noinit":
		model.Init = state{}
	case "noview":
		model.View = nil
	case "noscene":
		model.Scene = nil
	}
	if m.maxCrashes == 2 { // no declared setup has this rule
		model.Properties = append(model.Properties, engine.Always("twice", "No write is lost in two crashes", m.noWriteIsLost))
	}
	return model
}

func (m *model) cannotWrite(s *state, at engine.At) engine.Reason {
	return kit.Require(s.hasClient && !s.acked[at[0]], "no client waits for it")
}

func (m *model) write(s *state, at engine.At, r *engine.Recorder) {
	if m.slip == "copydo" {
		s = new(*s)
	}
	s.acked[at[0]] = true
	s.buffered[at[0]] = true
	s.flushed[at[0]] = m.flushesFirst[at[0]]
	r.Message(replicas[at[0]].Name, m.textForSlip("client", "msgto", "user"), "OK")
	switch m.slip {
	case "ptr":
		s.last = new(at[0])
	case "maporder":
		for s.order = range map[int8]bool{0: true, 1: true, 2: true, 3: true, 4: true, 5: true, 6: true, 7: true} {
		}
	}
}

func (m *model) cannotFlush(s *state, at engine.At) engine.Reason {
	if m.slip == "guardwrites" && s.crashes > 0 && s.flushed[1] {
		s.buffered[0] = false
	}
	if m.slip == "late" && m.crashes > 0 {
		return engine.Reason{}
	}
	return kit.Require(s.buffered[at[0]], "its buffer is empty")
}

func (m *model) flush(s *state, at engine.At, _ *engine.Recorder) {
	s.flushed[at[0]] = true
	switch m.slip {
	case "counter":
		s.requests++
	case "wrap":
		s.sequence++
	case "index":
		s.flushed[at[0]+1] = true
	}
}

func (m *model) cannotCrash(s *state, _ engine.At) engine.Reason {
	if m.slip == "global" {
		return kit.Require(*m.global < m.maxCrashes, "this setup has no more crashes")
	}
	if m.slip == "outside" {
		return kit.Require(m.crashes < m.maxCrashes, "this setup has no more crashes")
	}
	return kit.Require(s.crashes < m.maxCrashes, "this setup has no more crashes")
}

func (m *model) crash(s *state, at engine.At, _ *engine.Recorder) {
	s.buffered[at[0]] = false
	s.crashes++
	if m.slip == "outside" || m.slip == "late" || m.slip == "outsiderule" {
		m.crashes = 1
	}
	if m.slip == "global" {
		*m.global++
	}
}

func (m *model) noWriteIsLost(s *state) engine.Reason {
	if m.slip == "rulewrites" {
		s.order = s.crashes
	}
	for i := range replicas {
		isLost := s.acked[i] && !s.buffered[i] && !s.flushed[i]
		if isLost || (m.slip == "outsiderule" && m.crashes > 0) {
			return engine.Because(m.textForSlip("n{0} has lost the write @ n{0}/disk", "reason", "n{0} has lost write {1}"), i+1)
		}
	}
	return engine.Reason{}
}

func buildView(s *state, _ engine.Tallies) (v engine.View) {
	for i, r := range replicas {
		v.Panels = append(v.Panels, kit.Panel(r.Name, "replica", kit.Cell("disk", "on disk", s.flushed[i])))
	}
	return v
}

func (m *model) draw(s *state, c scene.Context) (drawing scene.Scene) {
	for i, r := range replicas {
		item := scene.Item{ID: m.textForSlip(r.Name, "dupid", "disk"), Text: kit.YesNo(s.flushed[i]), Cells: []string{r.Name + "/disk"}}
		item.Flag = scene.Harm.If(c.IsBroken(m.textForSlip("durable", "rule", "lost"), "twice") && !s.flushed[i])
		drawing.Nodes = append(drawing.Nodes, scene.Node{Key: r.Name, Places: []scene.Place{scene.ValuePlace("Disk", item)}})
	}
	return drawing
}
