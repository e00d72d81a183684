//go:build long

package author

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/kit"
	"interleave/web"
)

// pageOf returns the HTML of a page about a model.
func pageOf(t *testing.T, model engine.Scenario, path string) string {
	t.Helper()
	site := web.New(web.Config{Scenarios: []*engine.Scenario{kit.Ready(model)}, Log: slog.New(slog.DiscardHandler), Patience: 20})
	t.Cleanup(func() { _ = site.Shutdown(t.Context()) })
	w := httptest.NewRecorder()
	site.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/s/"+model.ID+path, nil))
	if w.Code != http.StatusOK {
		t.Fatalf("%s has the status %d, want 200", path, w.Code)
	}
	return w.Body.String()
}

func TestPatchInAGuardNamesItsEvent(t *testing.T) {
	model := firstModel()
	model.Build = func(setup engine.Setup) engine.Machine {
		s := newSpec(setup)
		mayApply := s.Steps[1].Unless
		s.Steps[1].Unless = func(t turn) string {
			if setup.Is(t.Name(), "fixed") && t.Me.flushed < t.Me.applied {
				return "it waits for its flush"
			}
			return mayApply(t)
		}
		// Only the guard differs, so the response is the same in both versions.
		s.Steps[1].Do = newSpec(setup.Scenario().Default()).Steps[1].Do
		return s.Compile(setup)
	}
	const want = "“om1 applies the next entry” cannot happen"
	if got := replay(t, model, "patched", wrongFlush).Extended.ActsLine(); got != want {
		t.Errorf("the patch takes effect with %q, want %q", got, want)
	}
}

func TestPagesOfferOnlyWhatAModelHas(t *testing.T) {
	logging := firstModel(func(s *spec) {
		swap := s.Steps[2].Do
		s.Steps[2].Do = func(t turn) {
			swap(t)
			t.Log(t.Name(), engine.Note, "", "swapped")
		}
	})
	modest := firstModel()
	modest.LeavesOut = []string{"Elections."}
	searched := firstModel()
	searched.Presets[0].Events = ""
	for _, c := range []struct {
		path, words   string
		with, without engine.Scenario
	}{
		{path: "?p=report", words: "Server log", with: logging, without: firstModel()},
		{path: "/about", words: "What the model leaves out", with: modest, without: firstModel()},
		{path: "?p=report", words: "ticket’s run", with: firstModel(), without: searched},
	} {
		if !strings.Contains(pageOf(t, c.with, c.path), c.words) || strings.Contains(pageOf(t, c.without, c.path), c.words) {
			t.Errorf("only the first of two models must have %q at %s", c.words, c.path)
		}
	}
}

func TestEventsWithoutLabelsHaveWords(t *testing.T) {
	model := firstModel(func(s *spec) { s.Steps[0].Label = "" })
	wantOutput(t, model, "check", 1, "om1: append")
}

// The run ends with two applies of om2, of which the second fails.
func TestFailingStepIsNoRepetition(t *testing.T) {
	model := firstModel(func(s *spec) {
		s.Rules[0] = engine.Always("agreement", "om2 applies one entry", func(s *state) engine.Reason {
			if s.Node(1).applied == 2 {
				return engine.Because("om2 has applied both")
			}
			return engine.Reason{}
		})
	})
	model.Presets[0].Events = "c1.c1.c2.c2.a2.a2"
	page := pageOf(t, model, "?p=report")
	if !strings.Contains(page, "om1 appends the next entry (×2)") || strings.Contains(page, "om2 applies the next entry (×2)") {
		t.Error("the story must join the two appends, but not the two applies")
	}
}
