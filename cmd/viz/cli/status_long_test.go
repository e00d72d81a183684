//go:build long

package cli

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/recorded"
	"interleave/web"
)

// statusCase is a run at its last step, with a status that was not taken from package analysis.
type statusCase struct {
	name string
	at   address.Address
	want analysis.Status
}

// presetCases returns every preset, judged by the machine of its model.
func presetCases(t *testing.T) (cases []statusCase) {
	for _, s := range testScenarios() {
		for _, p := range s.Presets {
			setup, events, err := s.Preset(p.Name)
			if err != nil {
				t.Fatal(err)
			}
			c := statusCase{s.ID + "/" + p.Name, address.Of(s, setup, events), analysis.Clean}
			c.at.Preset = p.Name
			for _, step := range engine.Replay(setup.Machine(), events).Finalized().Steps {
				if slices.ContainsFunc(step.Properties, engine.PropertyStatus.IsRequiredViolation) {
					c.want = analysis.Violated
				}
			}
			cases = append(cases, c)
		}
	}
	return cases
}

// sampleCases returns every sample file, and each counterexample again with its graph.
func sampleCases(t *testing.T) (cases []statusCase) {
	add := func(want analysis.Status, paths ...string) {
		files, err := runarg.ReadFilesAsScenario(t.Context(), paths, recorded.Fields{})
		if err != nil {
			t.Fatalf("reading %v as a scenario: %v", paths, err)
		}
		s := files.Scenario
		name := filepath.Base(paths[0])
		if len(paths) > 1 {
			name += " with its graph"
		}
		cases = append(cases, statusCase{name, address.Of(s, s.Default(), s.Run), want})
	}
	add(analysis.Unchecked, sampleLog)
	entries, err := os.ReadDir(sampleDir)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		path := filepath.Join(sampleDir, entry.Name())
		model, ext, _ := strings.Cut(entry.Name(), ".")
		if entry.IsDir() || ext == "tla" || model == "counter-fine" {
			continue // these contain no run
		}
		if ext == "dot" {
			add(analysis.Unchecked, path)
			continue
		}
		add(analysis.Violated, path)
		graph := filepath.Join(sampleDir, model+".dot")
		if _, err := os.Stat(graph); err == nil {
			add(analysis.Violated, path, graph)
		}
	}
	return cases
}

var (
	statedStatus = regexp.MustCompile(`status\W+(violated|clean|unchecked)`)

	// contradictions are the marks and words that an output with each status must not contain.
	contradictions = map[analysis.Status][]string{
		analysis.Violated:  {"no property is violated after", "finding reached", "This run violates no property"},
		analysis.Clean:     {`"verdict bad"`, "A property was violated at step", "This run violates a property at step", "\n  fails: "},
		analysis.Unchecked: {`"verdict ok"`, `"verdict bad"`, "assert: no property is violated", "No property is violated"},
	}
)

// TestLargeOutputsAgreeOnStatus checks the page, its JSON, the terminal and every export.
func TestLargeOutputsAgreeOnStatus(t *testing.T) {
	for i, c := range append(presetCases(t), sampleCases(t)...) {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			for name, output := range c.outputs(t, i) {
				if m := statedStatus.FindStringSubmatch(output); m == nil || m[1] != string(c.want) {
					t.Errorf("%s states %q, want %s", name, m, c.want)
				}
				for _, text := range contradictions[c.want] {
					if strings.Contains(output, text) {
						t.Errorf("%s contains %q, but the run is %s", name, text, c.want)
					}
				}
			}
		})
	}
}

// outputs returns the run in every form. It checks the exit codes and the page's headline.
// The terminal exports only the nth format, and the server all of them.
func (c statusCase) outputs(t *testing.T, nth int) map[string]string {
	load := func() []*engine.Scenario { return []*engine.Scenario{c.at.Scenario} }
	link := c.at.String()
	searches := newSharedSearches(t)
	viz := func(wantCode int, args ...string) string {
		r := searches.runViz(t, load, args...)
		if r.code != wantCode {
			t.Errorf("viz %v exits with %d, want %d: %s", args, r.code, wantCode, r.stderr)
		}
		return r.stdout
	}
	site := web.New(web.Config{Scenarios: load(), Log: slog.New(slog.DiscardHandler)})
	defer site.Shutdown(context.Background())
	get := func(link, accept string) string {
		w := httptest.NewRecorder()
		r := httptest.NewRequest(http.MethodGet, link, nil)
		r.Header.Set("Accept", accept)
		site.ServeHTTP(w, r)
		return w.Body.String()
	}
	all := map[string]string{"page as JSON": get(link, "application/json"), "page": get(link, "text/html")}
	stepCode := exitOK
	if strings.Contains(all["page as JSON"], `"now":"decided"`) {
		stepCode = exitViolated // an inevitable failure, even if no property is violated yet
	}
	if c.want == analysis.Violated {
		stepCode = exitViolated
		shows := func(sign string) bool { return strings.Contains(all["page"], sign) }
		// A defect or failure that has passed is only on the timeline.
		signs := []string{`"verdict bad`, `"verdict warn`, `<path class="broken"`, "key-event is-cause"}
		if !slices.ContainsFunc(signs, shows) {
			t.Errorf("the page shows neither a failure nor a warning, want one of %q", signs)
		}
	}
	all["step"] = viz(stepCode, "step", link)
	all["step --json"] = viz(stepCode, "step", link, "--json")
	path, query, _ := strings.Cut(link, "?")
	formats := export.Formats()
	for _, f := range formats {
		all["download as "+f.Name] = get(path+"/export?format="+f.Name+"&"+query, "*/*")
	}
	format := formats[nth%len(formats)].Name
	all["export as "+format] = viz(exitOK, "export", link, "--format", format)
	return all
}
