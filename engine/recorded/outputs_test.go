package recorded_test

import (
	"encoding/json"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/explore/ask"
	"interleave/engine/export/runjson"
	"interleave/engine/recorded"
	"interleave/engine/scene"
	"interleave/engine/scene/nested"
)

// TestOutputsHaveTheProcessesOfThePage compares the drawing of each sample file with its cells, which
// the terminal prints, and with questions, JSON and Mermaid.
func TestOutputsHaveTheProcessesOfThePage(t *testing.T) {
	compared := 0
	err := fs.WalkDir(os.DirFS("testdata"), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if s, refusal := recorded.Open([]recorded.File{file(t, name)}); refusal == nil {
			compared++
			t.Run(name, func(t *testing.T) { compareOutputs(t, s) })
		}
		return nil
	})
	if err != nil || compared < 80 {
		t.Errorf("%d files were compared: %v, want at least 80 and no error", compared, err)
	}
}

var participantLine = regexp.MustCompile(`(?m)^  participant \S+ as (.+)$`)

func compareOutputs(t *testing.T, s *engine.Scenario) {
	run := replayed(s)
	view := run.View(run.Len())
	drawn := sceneAt(t, run, run.Len())
	var onPage, withValues, inCells []string
	for _, node := range drawn.Nodes {
		if node.Size != scene.Wide {
			onPage = append(onPage, node.Title)
		}
		for _, place := range node.Places {
			if place.Tree.Layout == nested.Mail { // it waits at its receiver, whoever has the variable
				continue
			}
			if node.Size != scene.Wide && !slices.Contains(withValues, node.Title) {
				withValues = append(withValues, node.Title)
			}
			key := node.Key + "/" + strings.NewReplacer(" ", "-", "/", "-").Replace(place.Title)
			if _, err := ask.Bind(ask.Question{{Key: key, Is: ask.Is, Value: "0"}}, view); err != nil || !slices.Equal(place.Cells, []string{key}) {
				t.Errorf("%s has the cells %q, and a question gets the error %v, want only that key and no error", key, place.Cells, err)
			}
		}
	}
	for _, p := range view.Panels {
		if p.Kind != "shared" {
			inCells = append(inCells, p.Title)
		}
	}
	inMermaid := []string{"shared"}
	for _, m := range participantLine.FindAllStringSubmatch(exported(t, "mermaid", s), -1) {
		inMermaid = append(inMermaid, strings.NewReplacer(`\u001b`, "\x1b", "#62;", ">", "#58;", ":").Replace(m[1]))
	}
	for output, names := range map[string][]string{"the cells": inCells, "Mermaid": inMermaid} {
		isMissing := func(name string) bool { return !slices.Contains(names, name) }
		isInvented := func(name string) bool { return name != "shared" && !slices.Contains(onPage, name) }
		if slices.ContainsFunc(withValues, isMissing) || slices.ContainsFunc(names, isInvented) {
			t.Errorf("%s has the processes %q, want all of %q, and otherwise only shared or one of %q", output, names, withValues, onPage)
		}
	}
	var document struct{ View runjson.View }
	if err := json.Unmarshal([]byte(exported(t, "json", s)), &document); err != nil {
		t.Fatalf("decoding the exported JSON failed: %v", err)
	}
	if want := view.WithAliases().Values(); !slices.Equal(document.View.Cells, want) {
		t.Errorf("JSON has the cells %v, want %v", document.View.Cells, want)
	}
}

func TestQuestionsTakeNewAndOldKeys(t *testing.T) {
	for _, c := range []struct {
		file, question string
		step           int
	}{
		{"misread/nested.itf.json", "world.nodes differs", 1},
		{"misread/nested.itf.json", "world.tick=2", 2},
		{"drawn/shop.out", "pc differs", 1},
		{"misread/at-start.out", `shared/phase='(a :> "up" @@ b :> "up")'`, 1},
		{"misread/at-start.out", `phase='(a :> "up" @@ b :> "up")' b/phase=up`, 1},
	} {
		run := replayed(opened(t, c.file))
		q, err := ask.Parse(c.question)
		if err != nil {
			t.Fatal(err)
		}
		view := run.View(0)
		if bound, err := ask.Bind(q, view); err != nil || bound.Step(run, 0) != c.step || bound.Words(view) == "" {
			t.Errorf("%s is not true from step %d on: %v", c.question, c.step, err)
		}
	}
}

func TestExportsOfNestedProcesses(t *testing.T) {
	s := opened(t, "misread/nested.itf.json")
	for format, want := range map[string]string{"markdown": "step: n2/world.nodes.role → boss", "json": `{"key":"shared/world","before":`} {
		if got := exported(t, format, s); !strings.Contains(strings.ReplaceAll(got, `": `, `":`), want) {
			t.Errorf("%s lacks %s:\n%s", format, want, got)
		}
	}
}

func TestFragmentOfAPicture(t *testing.T) {
	run := replayed(opened(t, "misread/fragment.out"))
	const frame = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-18 -8 116 56" width="116" height="56"><g><circle cx='`
	for step, x := range []string{"10", "40", "70"} {
		if got := run.View(step).Picture; !strings.HasPrefix(got, frame+x) {
			t.Errorf("step %d has the picture %s, want the prefix %s", step, got, frame+x)
		}
	}
	got := outline(sceneAt(t, run, 0))
	if want := "shared(x)"; got != want {
		t.Errorf("the diagram has %q, want %q", got, want)
	}
}

func TestTraceSpecification(t *testing.T) {
	text := string(file(t, "misread/Kettle_TTrace_1770000000.tla").Content)
	s := openText(t, text)
	if len(s.Run) != 2 {
		t.Errorf("the run has %d steps, want 2", len(s.Run))
	}
	got := valuesAt(t, s, len(s.Run))
	if want := "water = 0; heating = TRUE"; got != want {
		t.Errorf("the run ends with %q, want %q", got, want)
	}
	if s.Issue != "Kettle" {
		t.Errorf("the model is called %q, want Kettle", s.Issue)
	}
	const lasso = "CONSTANTS\n_TTraceLassoStart = 2\n_TTraceLassoEnd = 3\nPROPERTY"
	for want, changed := range map[string]string{
		"Steps 2 to 3 repeat forever.":       strings.Replace(text, "INVARIANT", lasso, 1),
		"After step 2 nothing has to happen": strings.ReplaceAll(text, "_inv", "_prop"),
		"The file is cut after step 1.":      text[:strings.Index(text, "|-> 0,heating")],
	} {
		if got := openText(t, changed).Title; !strings.HasPrefix(got, want) {
			t.Errorf("it says %q, want %q", got, want)
		}
	}
}
