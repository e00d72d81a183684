package stepview_test

import (
	"errors"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/web/internal/stepview"
)

// TestChangesThatFail: where the model fails before a change was tried, the page says that, and
// nothing about changes that would help.
func TestChangesThatFail(t *testing.T) {
	u, _ := runAt(t, "/s/hdds-17458?k=15&p=report")
	w := stepview.NewWhatElse(u, "agreement")
	w.Preventions = &stepview.Preventions{Failure: engine.Contain(func() { panic(errors.New("no such entry")) })}
	var page strings.Builder
	if err := w.Details().Render(t.Context(), &page); err != nil {
		t.Fatal(err)
	}
	if text := page.String(); !strings.Contains(text, "no such entry") || strings.Contains(text, "Not on one component alone.") || strings.Contains(text, "could still end well") {
		t.Errorf("the page says %s", text)
	}
}
