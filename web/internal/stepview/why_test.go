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
	render := func(p *stepview.Preventions) string {
		w := stepview.NewWhatElse(u, "agreement")
		w.Preventions = p
		var page strings.Builder
		if err := w.Details().Render(t.Context(), &page); err != nil {
			t.Fatal(err)
		}
		return page.String()
	}
	failed := render(&stepview.Preventions{Failure: engine.Contain(func() { panic(errors.New("no such entry")) })})
	if !strings.Contains(failed, "no such entry") {
		t.Errorf("the page lacks the error: %s", failed)
	}
	for _, section := range []string{`id="versions"`, `id="moves"`} {
		if control := render(&stepview.Preventions{}); !strings.Contains(control, section) || strings.Contains(failed, section) {
			t.Errorf("only the first page must have %s:\n%s\n%s", section, control, failed)
		}
	}
}
