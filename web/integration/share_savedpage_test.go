//go:build long

package integration

import (
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/compare"
	"interleave/engine/enginetest"
)

// A savedStep has the HTML that the script of a saved page shows at a step.
type savedStep struct{ headline, story string }

// savedSteps returns the steps of a version of a saved page.
func savedSteps(t *testing.T, file, version string) (all []savedStep) {
	t.Helper()
	var data struct {
		Texts []string
		Runs  []struct{ Steps []struct{ H, N [][]int } }
	}
	script := find(file, `script[type="application/json"]`).exactText()
	run, err := strconv.Atoi(find(file, "[data-version="+version+"] [data-run]").attr("data-run"))
	if err = errors.Join(err, json.NewDecoder(strings.NewReader(script)).Decode(&data)); err != nil {
		t.Fatalf("reading the saved version %q: %v", version, err)
	}
	splice := func(pieces *[]int, edits [][]int) string {
		for _, e := range edits {
			*pieces = slices.Replace(*pieces, e[0], e[0]+e[1], e[2:]...)
		}
		var b strings.Builder
		for _, piece := range *pieces {
			b.WriteString(data.Texts[piece])
		}
		return b.String()
	}
	var headline, story []int
	for _, step := range data.Runs[run].Steps {
		all = append(all, savedStep{splice(&headline, step.H), splice(&story, step.N)})
	}
	return all
}

// toldParts select what a saved page and the step page must have in common.
var toldParts = map[string]string{
	"headline": "section.verdict h1",
	"line":     "strong#verdict",
	"patch":    "p[data-topic=patch]",
	"outcome":  ".ending.selected b, .ending.selected small",
}

// compareSavedPage checks each step of each version of a link's embed against the server.
func compareSavedPage(t *testing.T, path, query string, versions ...string) {
	t.Helper()
	file := read(t, path+"/embed?"+query)
	shown := parseLink(t, path+formQuery(read(t, path+"?"+query)))
	if got := find(file, "[data-version]").attrs("data-version"); !slices.Equal(got, versions) || len(file) >= 1_000_000 {
		t.Fatalf("%s?%s has %d bytes and the versions %v, want %v", path, query, len(file), got, versions)
	}
	base := analysis.Analyze(analysis.ReplayOnly(), shown).WithoutTail()
	patched, _ := compare.WithRole(base.Setup, engine.SetupPatched)
	for _, version := range versions {
		at := base
		if role, ok := map[string]engine.SetupRole{"unpatched": engine.SetupUnpatched, "patched": engine.SetupPatched}[version]; ok {
			setup, _ := compare.WithRole(at.Setup, role)
			at = analysis.Analyze(analysis.ReplayOnly(), at.AtStep(0)).SwitchedWithoutRetry(at.WithSetup(setup))
		}
		f := analysis.Analyze(analysis.ReplayOnly(), at).Extended
		steps := savedSteps(t, file, version)
		if len(steps) != len(f.Trace.Steps) {
			t.Fatalf("%s: the file has %d states, want %d", at, len(steps), len(f.Trace.Steps))
		}
		box := `<div class="ending selected">` + find(file, ".ending [value="+version+"]").markup() + "</div>"
		for n, step := range steps {
			link := f.AddressAt(at, n).String()
			page := read(t, link)
			saved := readable(step.headline+step.story) + box
			gotTone, _ := bannerOf(saved)
			if wantTone, _ := bannerOf(page); gotTone != wantTone {
				t.Errorf("%s, %s, step %d: the tone is %q, on the server %q", path, version, n, gotTone, wantTone)
			}
			for name, part := range toldParts {
				got := find(saved, part).markup()
				want := find(page, part).markup()
				isMissing := want == "" && name != "patch"
				if isMissing || got != want {
					t.Errorf("%s, %s, step %d: the %s is %q, on the server %q", path, version, n, name, got, want)
				}
			}
			for _, end := range []string{"data-plays-from", "data-plays-to"} {
				got := attributeOf(saved, "with-patch", end)
				want := attributeOf(page, "with-patch", end)
				if end == "data-plays-to" && want != "" && base.Setup == patched {
					want = strconv.Itoa(len(savedSteps(t, file, "patched")) - 1) // the saved run itself gets no further events
				}
				if got != want {
					t.Errorf("%s: %s is %q, want %q as on the server", link, end, got, want)
				}
			}
		}
	}
}

func TestSavedPageTellsWhatTheServerDoes(t *testing.T) {
	compareSavedPage(t, "/s/hdds-17458", "k=15&p=report", "unpatched", "patched")
}

func TestSavedPageOpensWhereItWasSaved(t *testing.T) {
	for _, c := range []struct {
		query, step, version string
		runs                 int
	}{
		{"k=15&p=report", "15", "unpatched", 2},
		{"k=15&w=patched&p=report&x=b", "15", "patched", 2},
		{"v=om1.wait&k=15&p=report", "15", "other", 3},
		{"w=patched&e=a1.a1.a1&a=2", "5", "other", 2},
		{"", "0", "unpatched", 2},
	} {
		for _, route := range []string{"/embed?", "/export?format=html&"} {
			file := read(t, "/s/hdds-17458"+route+c.query)
			step := find(file, "[data-at]:not(template *)").attr("data-at")
			version := find(file, "[data-version]:not(template *)").attr("data-version")
			runs := len(find(file, "[data-run]"))
			if step != c.step || version != c.version || runs != c.runs {
				t.Errorf("%s opens %s at step %s and has %d runs, want %+v", route, version, step, runs, c)
			}
			if found := firstCapture(file, `(Your goal|Choose what happens|Click the|looking ahead|The replicas agree:)`); found != "" {
				t.Errorf("%s%s says %q, want no such text in a saved page", route, c.query, found)
			}
		}
	}
}

// TestSavedPageOfADraft saves a model without a patch, which may panic just after the saved step.
func TestSavedPageOfADraft(t *testing.T) {
	faults := []enginetest.Fault{
		enginetest.NoFault,
		enginetest.GuardFails,
		enginetest.EffectFails,
		enginetest.PropertyFails,
		enginetest.ViewFails,
		enginetest.WordsFail,
	}
	for _, fault := range faults {
		h, _ := failing(t, fault)
		r := get(h, "/s/hdds-1/export?format=html&e=a1")
		file := body(t, r)
		what := "the HTML export with the fault “" + string(fault) + "”"
		wantStatus(t, what, r.StatusCode, http.StatusOK)
		wantText(t, what, file, "om1 applies entry 1")
		wantNoText(t, what, file, `class="endings"`)
	}
}
