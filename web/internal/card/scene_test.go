package card

import (
	"bytes"
	"fmt"
	"image"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
)

// drawFile returns the pixels of the only state of a trace, in which the variable x has a value.
func drawFile(t *testing.T, value string) []byte {
	t.Helper()
	s, err := recorded.Open([]recorded.File{{Content: fmt.Appendf(nil, `{"vars": ["x"], "states": [{"x": %s}]}`, value)}})
	if err != nil {
		t.Fatal(err)
	}
	drawing, _ := engine.Replay(s.Default().Machine(), nil).Scene(0)
	p := newPen()
	p.img = image.NewRGBA(box{0, 0, width, leastHeight}.pixels())
	p.drawVariableCards(0, s, drawing.Nodes)
	return p.img.Pix
}

func TestPictureOfFileShowsValues(t *testing.T) {
	for _, form := range []string{`%d`, `[0, %d]`, `{"#set": [0, %d]}`, `{"term": %d, "role": "leader"}`} {
		if bytes.Equal(drawFile(t, fmt.Sprintf(form, 1)), drawFile(t, fmt.Sprintf(form, 2))) {
			t.Errorf("two values of the form %s have the same picture", form)
		}
	}
}
