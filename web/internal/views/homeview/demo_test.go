package homeview

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/render/diagram"
	"interleave/scenarios/kit"
	"interleave/scenarios/testdata/clustertest"
	"interleave/web/internal/urls"
)

// A drawnLane is what the markup of a frame shows of one version.
type drawnLane struct {
	Tone                              string
	HasFailure, HasCure, NamesColumns bool
}

func markupOf(t *testing.T, f frame) string {
	t.Helper()
	var markup strings.Builder
	if err := f.drawing.Render(t.Context(), &markup); err != nil {
		t.Fatal(err)
	}
	return markup.String()
}

func lanesOf(t *testing.T, f frame) (all []drawnLane) {
	t.Helper()
	for _, markup := range strings.Split(markupOf(t, f), `<div class="demo-run `)[1:] {
		class, _, _ := strings.Cut(markup, `"`)
		tone, rest, _ := strings.Cut(class, " ")
		all = append(all, drawnLane{
			Tone:         tone,
			HasFailure:   regexp.MustCompile(`class="[^"]*\bharm\b`).MatchString(markup),
			HasCure:      regexp.MustCompile(`class="[^"]*\bcured\b`).MatchString(markup),
			NamesColumns: rest != "named-above",
		})
	}
	return all
}

// Any report may be the first of a module, so each one's demo must end on its failure above its cure.
func TestDemoEndsOnFailureAndCure(t *testing.T) {
	// In some frame of these, the versions have different places, or different entries in a log.
	renaming := []string{"hdds-16832", "hdds-16804", "hdds-16092"}
	for _, sc := range reports() {
		want := []drawnLane{
			{Tone: "bad", HasFailure: true, NamesColumns: true},
			{Tone: "ok", HasCure: true, NamesColumns: slices.Contains(renaming, sc.ID)},
		}
		if sc.ID == "hdds-13086" {
			want = want[:1] // its patched outcome needs a search
		}
		frames := newDemo(runOf(t, sc.ID)).frames
		if diff := cmp.Diff(want, lanesOf(t, frames[len(frames)-1])); diff != "" {
			t.Errorf("the last frame of %s (-want +got):\n%s", sc.ID, diff)
		}
	}
}

// The last frame has nodes of the cluster and the failing cell, wherever that cell is. If the cell is outside and
// has the same value in both versions, the frame also has the outside component whose value differs.
func TestDemoShowsNodesAndFailingCell(t *testing.T) {
	nodePattern := regexp.MustCompile(`data-node="([^"]*)"`)
	failurePattern := regexp.MustCompile(`class="thing [^"]*\bharm\b[^>]* data-cell="([^"]*)"`)
	for _, c := range []struct {
		name, cell string
		nodes      []string
	}{
		{name: "outside, alike in both versions", cell: "meta/log", nodes: []string{"app", "meta", "r1", "r2"}},
		{name: "outside", cell: "app/acked", nodes: []string{"app", "r1", "r2"}},
		{name: "a replica's slot", cell: "r1/entries/0", nodes: []string{"r1", "r2"}},
		{name: "the last replica's value", cell: "r3/fenced", nodes: []string{"r1", "r3"}},
		{name: "a client's minor value", cell: "c2/sent", nodes: []string{"c1", "c2"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc := clustertest.Scenario(clustertest.Options{FailureCell: c.cell})
			at, _ := urls.PictureRun(placesOf(t, sc), sc)
			frames := newDemo(newShownRun(at)).frames
			markup := markupOf(t, frames[len(frames)-1])
			if diff := cmp.Diff(c.nodes, distinctCaptures(nodePattern, markup)); diff != "" {
				t.Errorf("the nodes (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff([]string{c.cell}, distinctCaptures(failurePattern, markup)); diff != "" {
				t.Errorf("the failing cells (-want +got):\n%s", diff)
			}
		})
	}
}

// distinctCaptures returns what the first group of a pattern matches in a text, sorted and without repeats.
func distinctCaptures(pattern *regexp.Regexp, text string) (captures []string) {
	for _, match := range pattern.FindAllStringSubmatch(text, -1) {
		captures = append(captures, match[1])
	}
	slices.Sort(captures)
	return slices.Compact(captures)
}

// A caption names its version exactly where the versions do different things.
func TestDemoCaptionsNameTheirVersion(t *testing.T) {
	var got []string
	for _, f := range newDemo(runOf(t, "hdds-17458")).frames {
		got = append(got, f.speaksOf)
	}
	want := []string{"", "", "", "", "", "Unpatched", ""}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the versions that the captions name (-want +got):\n%s", diff)
	}
}

// A band says that its outcome comes later until its picture shows that outcome. It has its colour throughout.
func TestDemoAnnouncesOutcomes(t *testing.T) {
	tombstone := kit.Ready(clustertest.Tombstone())
	earlyCause, _ := urls.PictureRun(placesOf(t, tombstone), tombstone)
	for _, c := range []struct {
		name string
		run  *shownRun
		want []string // for each frame, the tones of the bands that say "later:"
	}{
		{
			name: "the cure comes after the failure",
			run:  runOf(t, "hdds-17458"),
			want: []string{"bad ok", "bad ok", "bad ok", "bad ok", "bad ok", "ok", ""},
		},
		{
			name: "the versions differ before the failure",
			run:  newShownRun(earlyCause),
			want: []string{"bad ok", "bad ok", "bad ok", "bad ok", "", ""},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			var got []string
			for i, f := range newDemo(c.run).frames {
				lanes := lanesOf(t, f)
				if diff := cmp.Diff([]string{"bad", "ok"}, []string{lanes[0].Tone, lanes[1].Tone}); diff != "" {
					t.Errorf("the tones of frame %d (-want +got):\n%s", i, diff)
				}
				got = append(got, strings.Join(distinctCaptures(laterPattern, markupOf(t, f)), " "))
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("the bands that say later, in each frame (-want +got):\n%s", diff)
			}
		})
	}
}

var laterPattern = regexp.MustCompile(`later:</span> *<span class="mark (\w+)"`)

// The demo names the entries of a log and keeps the notes of results. It has no signs, since one line of heads serves
// both versions, and its cure does not quote the failure that stands above it.
func TestDemoDrawsOnlyWhatItNeeds(t *testing.T) {
	run := runOf(t, "hdds-17458")
	frames := newDemo(run).frames
	drawn := markupOf(t, frames[len(frames)-1])
	for _, part := range []string{"Purge", "keeps the bucket", "deletes the bucket</small>"} {
		if !strings.Contains(drawn, part) {
			t.Errorf("the last frame lacks %q", part)
		}
	}

	lanes, _ := newLanes(run)
	patched := lanes[1].stillDiagram(lanes[1].end)
	usual := markupOf(t, frame{drawing: patched.Render(diagram.Options{Compact: true, Width: demoWidth, OnlyPreset: run.at.Preset})})
	for _, part := range []string{`class="sign`, `class="quote`} {
		if !strings.Contains(usual, part) {
			t.Errorf("a usual compact diagram lacks %s, so this test checks nothing", part)
		}
		if strings.Contains(drawn, part) {
			t.Errorf("the last frame has %s", part)
		}
	}
}
