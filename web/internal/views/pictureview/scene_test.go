package pictureview

import (
	"bytes"
	"fmt"
	"image"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/render/diagram"
	"interleave/engine/scene"
)

// lastStepOf returns the subject of the last step of a trace.
func lastStepOf(t *testing.T, trace []byte) subject {
	t.Helper()
	s, err := recorded.Open([]recorded.File{{Content: trace}})
	if err != nil {
		t.Fatal(err)
	}
	run := engine.Replay(s.Default().Machine(), s.Run)
	drawn := subject{scenario: s, diagram: diagram.New(s, run, run.Len(), max(0, run.Len()-1))}
	if run.Len() > 0 {
		drawn.actor = recorded.Actor(run, run.Len())
	}
	return drawn
}

// drawValue returns the pixels of the only state of a trace, in which the variable x has a value.
func drawValue(t *testing.T, p *pen, value string) []byte {
	t.Helper()
	p.img = image.NewRGBA(box{0, 0, cardWidth, leastHeight}.pixels())
	p.drawFile(0, lastStepOf(t, fmt.Appendf(nil, `{"vars": ["x"], "states": [{"x": %s}]}`, value)))
	return p.img.Pix
}

func TestDifferentValuesLookDifferent(t *testing.T) {
	long := strings.Repeat("x", 300)
	for _, pair := range [][2]string{
		{`1`, `2`},
		{`[0, 1]`, `[0, 2]`},
		{`{"#set": [0, 1]}`, `{"#set": [0, 2]}`},
		{`{"term": 1, "role": "leader"}`, `{"term": 2, "role": "leader"}`},
		{`"节点一"`, `"节点二"`},
		{`"` + long + `a"`, `"` + long + `b"`},
	} {
		p := newPen()
		first := drawValue(t, p, pair[0])
		second := drawValue(t, p, pair[1])
		again := drawValue(t, p, pair[0])
		if bytes.Equal(first, second) || !bytes.Equal(first, again) {
			t.Errorf("%.40s looks like %.40s, or not like itself", pair[0], pair[1])
		}
	}
}

func TestOurOwnSignsNeedNoStandIn(t *testing.T) {
	p := newPen()
	if got := p.drawable("⟨1, 1⟩ ≠ ✓ ✕ ▲ → – · … “”’ ×" + standInNote); len(p.standIns) > 0 {
		t.Errorf("our own signs are drawn as %q, want no stand-in", got)
	}
}

func nodeKeys(nodes []scene.Node) string {
	var keys []string
	for _, n := range nodes {
		keys = append(keys, n.Key)
	}
	return strings.Join(keys, " ")
}

func TestReplicaThatDivergesIsDrawn(t *testing.T) {
	s := lastStepOf(t, readTrace(t, "fifth-replica.out"))
	s.actor = ""
	shown, omitted := s.chooseNodes(processesOf(s))
	if nodeKeys(shown) != "r1 r2 r3 r5" || !strings.Contains(s.describeOmitted(omitted), "r4") {
		t.Errorf("the picture has %s, and says %q; want r1 r2 r3 r5, and r4 named as omitted", nodeKeys(shown), s.describeOmitted(omitted))
	}
	if _, aligned := newPen().drawAligned(0, s, shown); len(aligned) != 1 || aligned[0].Path != "log" {
		t.Errorf("its rows are %+v, want only the log", aligned)
	}
}

func TestActingNodeIsDrawn(t *testing.T) {
	var nodes []scene.Node
	for i := range 9 {
		nodes = append(nodes, scene.Node{Key: fmt.Sprint("n", i+1)})
	}
	s := subject{scenario: &engine.Scenario{}, actor: "n8"}
	if shown, omitted := s.chooseNodes(nodes); nodeKeys(shown) != "n1 n2 n3 n8" || len(omitted) != 5 {
		t.Errorf("the picture has %s, and counts %d others; want n1 n2 n3 n8, and 5", nodeKeys(shown), len(omitted))
	}
}
