package reportview

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/report/assess"
	"interleave/engine/verdict/patch"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/skeleton"
	"interleave/web/internal/urls"
)

var impactLinks = regexp.MustCompile(`<a href="([^"]*)"[^>]*>([^<]*)</a>`)

// severityOf returns the HTML of "How bad is it?" on the Report.
func severityOf(t *testing.T, s *engine.Scenario) string {
	t.Helper()
	p := urls.New("", []*engine.Scenario{s}, func(f *engine.Panic) { t.Error(f) })
	var page strings.Builder
	if err := (aboutView{URLs: p, Scenario: s, severity: newSeverity(s)}).affectedSection().Render(t.Context(), &page); err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(page.String(), `id="severity">`)
	section, _, _ = strings.Cut(section, "</section>")
	return html.UnescapeString(section)
}

// drawnAt returns a line for each item of the diagram at a step, as "client Read: KEY_NOT_FOUND", and one for each
// violated property.
func drawnAt(at address.Address, step int) string {
	run := engine.Replay(at.Setup.Machine(), at.Schedule).Finalized()
	drawing, _ := run.Scene(step)
	var lines []string
	for _, node := range drawing.Nodes {
		lines = append(lines, node.Key+" is "+node.Role)
		for _, place := range node.Places {
			for _, item := range place.Items {
				lines = append(lines, strings.TrimSuffix(node.Key+" "+place.Title+": "+item.Text+", "+item.Sub, ", "))
			}
		}
	}
	for _, v := range run.Violations(step) {
		lines = append(lines, "violates "+v.Property)
	}
	if step > 0 {
		lines = append(lines, run.Words(step).Sentence, run.KeyEvent(step).Caption)
	}
	return strings.Join(lines, "\n")
}

// impacts has, for some words of each link under "How bad is it?", what a reader sees at its step and not before.
var impacts = map[string]map[string]string{
	"hdds-17458": {
		"databases diverge":         "violates state-agreement",
		"told is deleted":           "client Reply from om2: b exists",
		"creating the bucket again": "it still has the bucket",
		"deleting its volume":       "the volume still has a bucket",
		"checkpoint install":        "om2 installs a checkpoint",
		"agree again":               "om2 flushes entries 4 to 5",
	},
	"hdds-17579": {
		"KEY_NOT_FOUND":       "client Read: KEY_NOT_FOUND",
		"leader-only":         "violates fresh-leader-only",
		"allow-follower":      "violates fresh-allow-follower",
		"it appears":          "client Read: found",
		"BUCKET_NOT_FOUND":    "client Writes: w2 BUCKET_NOT_FOUND",
		"wrong bucket layout": "client Writes: old bucket layout",
		"Background services": "om2 Background service: running, sees no write",
	},
	"hdds-16832": {
		"cannot catch up": "violates no-unhandled-error",
		"writes hang":     "violates one-failure-tolerated",
		"a restart":       "om1 completes the checkpoint install",
	},
	"hdds-16804": {
		"left undone": "d1 Containers: c11, not done",
		"repeats it":  "d1 Containers: c11, reconciled",
		"again":       "SCM tells d1 to replicate c1 to d2 (term 2)",
	},
	"hdds-16810": {
		"same BCSID":          "violates bcsid-held",
		"close the container": "d3 handles the force close",
		"copy from it":        "SCM copies the replica of d3 to d4",
		"no longer keeps":     "scm Would close: d3",
		"repairs the hole":    "d3 pulls chunk 2 of block 0 from d1",
	},
	"hdds-16092": {
		"terminates at every start": "om1 applies entry 2 again",
		"database differs":          "violates state-agreement",
	},
	"hdds-13086":    {"at the same time": "violates one-at-a-time"},
	"etcd-13766":    {"lacks a committed write": "m2 skips entry 2"},
	"kafka-kip-101": {"is lost": "b2 becomes the leader", "take its offset": "b2 appends m3"},
}

func TestImpactsLinkToRunsThatShowThem(t *testing.T) {
	for id, sights := range impacts {
		s := engine.Find(reports(), id)
		section := severityOf(t, s)
		if words := tags.ReplaceAllString(section, ""); !strings.Contains(words, s.Severity) {
			t.Errorf("%s does not keep its text: %s", id, words)
		}
		links := impactLinks.FindAllStringSubmatch(section, -1)
		if len(links) != len(sights) || strings.Contains(section, "Not confirmed") {
			t.Errorf("%s has %d links, want %d: %s", id, len(links), len(sights), section)
			continue
		}
		for words, sight := range sights {
			i := slices.IndexFunc(links, func(link []string) bool { return strings.Contains(link[2], words) })
			if i < 0 {
				t.Errorf("%s has no link on %q", id, words)
				continue
			}
			path, query, _ := strings.Cut(links[i][1], "?")
			at, err := address.Parse(reports(), path, query)
			if err != nil {
				t.Fatal(err)
			}
			if now := drawnAt(at, at.Step); !strings.Contains(now, sight) || strings.Contains(drawnAt(at, at.Step-1), sight) {
				t.Errorf("%q leads to %s, where %q is absent or not new:\n%s", words, at, sight, now)
			}
		}
	}
}

func TestUnsupportedImpactHasNoLink(t *testing.T) {
	s := hdds17458.Scenario()
	for statement, mistake := range map[string]string{
		"impact: diverge; preset report":                                "",
		"impact: diverge; preset report; shows om2/bucket/b=present":    "from its start",
		"impact: diverge; preset control":                               "does not violate",
		"impact: diverge; preset report; shows om2/answer/4=OK":         "no step",
		"impact: diverge; preset report; shows om2/colour=red":          "om2/colour",
		"impact: diverge; preset nothing":                               "no preset",
		"impact: diverge; preset report; step 3":                        "step 3",
		"impact: diverge; preset report; insert i2 after 99":            "a step of the preset",
		"impact: diverge; preset report; set colour=red":                "colour",
		"impact: melts; preset report":                                  "lacks these words",
		"impact: diverge; preset report\nimpact: verge; preset reverse": "overlap",
	} {
		s.Severity = "The OMs diverge."
		s.AnswerText = strings.ReplaceAll(statement, "; ", "\n  ")
		section := severityOf(t, s)
		wantsLink := mistake == "" || mistake == "overlap"
		if got := impactLinks.MatchString(section); got != wantsLink {
			t.Errorf("%q gives a link: %v, want %v, in %s", statement, got, wantsLink, section)
		}
		if !strings.Contains(section, mistake) {
			t.Errorf("%q gives %s, want the mistake %q", statement, section, mistake)
		}
		got := strings.Contains(section, "Not confirmed")
		if want := mistake != ""; got != want {
			t.Errorf("%q is marked as not confirmed: %v, want %v, in %s", statement, got, want, section)
		}
	}
}

func TestSeverityWithoutImpactsIsPlain(t *testing.T) {
	s := skeleton.Scenario()
	s.Severity = "A write is lost."
	got := severityOf(t, s)
	if want := "<h3>How bad is it?</h3><p>A write is lost.</p>"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestFollowUpOf17579HasARun(t *testing.T) {
	points := answerOf(t, engine.Find(reports(), "hdds-17579")).Points
	i := slices.IndexFunc(points, func(p patch.Point) bool { return p.Group.Effect == patch.OtherFix })
	if i < 0 {
		t.Fatal("no point is about the follow-up")
	}
	at := points[i].Run
	if !at.Setup.Is("om2", "term-check-laf-reject") || !strings.Contains(drawnAt(at, at.Step), "client Read: found") {
		t.Errorf("%s shows:\n%s\nwant om2=term-check-laf-reject and \"client Read: found\"", at, drawnAt(at, at.Step))
	}
	patched := engine.Replay(patch.With(at.Setup).Machine(), at.Schedule)
	if assess.Violates(patched, "fresh-allow-follower") != assess.Yes || points[i].IsReal() {
		t.Errorf("the patch alone passes %s, or the evidence is %q, want a violation of fresh-allow-follower and no real run",
			at, evidenceOf(points[i]))
	}
}
