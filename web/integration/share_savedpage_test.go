package integration

import (
	"encoding/json"
	"errors"
	"html"
	"net/http"
	"regexp"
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
	_, script, _ := strings.Cut(file, `type="application/json">`)
	run, err := strconv.Atoi(firstCapture(file, `(?s)data-version="`+version+`".*?data-run="(\d+)"`))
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

// toldParts match what a saved page and the step page must have in common.
var toldParts = map[string]*regexp.Regexp{
	"headline": regexp.MustCompile(`<section class="verdict([^"]*)"[^>]*><div>(<h1.*?</h1>)`),
	"line":     regexp.MustCompile(`<strong id="verdict">(.*?)</strong>`),
	"patch":    regexp.MustCompile(`<p data-topic="patch">(.*?)</p>`),
	"outcome":  regexp.MustCompile(`<div class="ending selected">.*?(<b .*?</small>)`),
}

// compareSavedPage checks each step of each version of a link's embed against the server.
func compareSavedPage(t *testing.T, path, query string, versions ...string) {
	t.Helper()
	file := read(t, path+"/embed?"+query)
	shown := parseLink(t, path+formQuery(read(t, path+"?"+query)))
	if got := captures(file, `data-version="(\w+)"`); !slices.Equal(got, versions) || len(file) >= 1_000_000 {
		t.Fatalf("%s?%s has %d bytes and the versions %v, want %v", path, query, len(file), got, versions)
	}
	base := analysis.Analyze(analysis.Replaying(), shown).WithoutTail()
	patched, _ := compare.WithRole(base.Setup, engine.SetupPatched)
	for _, version := range versions {
		at := base
		if role, ok := map[string]engine.SetupRole{"unpatched": engine.SetupShipped, "patched": engine.SetupPatched}[version]; ok {
			setup, _ := compare.WithRole(at.Setup, role)
			at = analysis.Analyze(analysis.Replaying(), at.At(0)).SwitchedWithoutRetry(at.Under(setup))
		}
		f := analysis.Analyze(analysis.Replaying(), at).Extended
		steps := savedSteps(t, file, version)
		if len(steps) != len(f.Trace.Steps) {
			t.Fatalf("%s: the file has %d states, want %d", at, len(steps), len(f.Trace.Steps))
		}
		_, box, _ := strings.Cut(file, `value="`+version+`"`)
		box, _, _ = strings.Cut(box, "</button>")
		for n, step := range steps {
			link := f.StepInto(at, n).String()
			page := html.UnescapeString(read(t, link))
			saved := html.UnescapeString(step.headline + step.story + `<div class="ending selected">` + box)
			for name, part := range toldParts {
				got := part.FindStringSubmatch(saved)
				want := part.FindStringSubmatch(page)
				if name == "patch" && got == nil && want == nil {
					continue
				}
				if got == nil || want == nil || !slices.Equal(got[1:], want[1:]) {
					t.Errorf("%s, %s, step %d: the %s is %q, on the server %q", path, version, n, name, got[min(1, len(got)):], want[min(1, len(want)):])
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
			shown := regexp.MustCompile(`(?s)<template>.*?</template>`).ReplaceAllString(file, "")
			step := firstCapture(shown, `data-at="(\d+)"`)
			version := firstCapture(shown, `data-version="(\w+)"`)
			runs := strings.Count(file, ` data-run="`)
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
