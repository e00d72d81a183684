package card

import (
	"bytes"
	"image"
	"slices"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/fix"
	"interleave/engine/scene"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
	"interleave/web/internal/replays"
	"interleave/web/internal/stepview"
)

// TestOnlyAFailureIsExplained compares the failure with the step before it, and with a chapter's preview of it.
func TestOnlyAFailureIsExplained(t *testing.T) {
	all, fail := []*engine.Scenario{hdds17458.Scenario()}, func(f *engine.Failure) { t.Error(f) }
	where, cache := places.New("", all, fail), replays.New()
	for query, want := range map[string][]fix.Tone{
		"k=15&p=report":           {fix.Warning, fix.Good, fix.Good, fix.Warning},
		"k=14&p=report":           nil,
		"k=15&p=report&t=summary": nil,
	} {
		at, err := address.Parse(all, "/s/hdds-17458", query)
		if err != nil {
			t.Fatal(err)
		}
		s := newSubject(stepview.NewRun(where, cache, at, fail).Page("", page.ShortForm{}))
		var tones []fix.Tone
		for _, r := range s.remarks {
			tones = append(tones, r.Tone)
		}
		if !slices.Equal(tones, want) || s.stage.Scene.HasFlag(scene.Cause) != (want != nil) || (s.window != "") != (want != nil) {
			t.Errorf("%s has the remarks %v and the window %q, or the wrong mark of its cause", query, s.remarks, s.window)
		}
		for _, lane := range s.timeline {
			if last := lane.events[len(lane.events)-1]; last.step > at.Step {
				t.Errorf("%s foretells step %d", query, last.step)
			}
		}
		if !strings.HasPrefix(s.versions, "Unpatched") || !strings.Contains(s.credit, "model") {
			t.Errorf("%s is labelled %q and %q", query, s.versions, s.credit)
		}
	}
}

// TestFailureOutsideTheTableIsDrawn looks for the solid red of a client's read, which no other part has in that size.
func TestFailureOutsideTheTableIsDrawn(t *testing.T) {
	all, fail := []*engine.Scenario{hdds17579.Scenario()}, func(f *engine.Failure) { t.Error(f) }
	where := places.New("", all, fail)
	at, _ := places.PictureRun(where, all[0])
	s, p := newSubject(stepview.NewRun(where, replays.New(), at, fail).Page("", page.ShortForm{})), newPen()
	p.img = image.NewRGBA(box{0, 0, width, p.drawPlaces(0, s)}.pixels())
	p.drawPlaces(0, s)
	if count := bytes.Count(p.img.Pix, []byte{red.R, red.G, red.B, red.A}); count < 100*itemHeight*density*density {
		t.Errorf("the places have only %d red pixels", count)
	}
}

// subjectOf returns the subject of a step of HDDS-17458.
func subjectOf(t *testing.T, query string) subject {
	t.Helper()
	all, fail := []*engine.Scenario{hdds17458.Scenario()}, func(f *engine.Failure) { t.Error(f) }
	at, err := address.Parse(all, "/s/hdds-17458", query)
	if err != nil {
		t.Fatal(err)
	}
	return newSubject(stepview.NewRun(places.New("", all, fail), replays.New(), at, fail).Page("", page.ShortForm{}))
}

func TestPictureBeforeTheFailureHasItsOutcome(t *testing.T) {
	for query, want := range map[string]fix.Tone{"k=1&p=report": fix.Bad, "v=om1.wait.om2.wait&k=1&p=report": fix.Good} {
		if got := subjectOf(t, query).outcome; got.Tone != want {
			t.Errorf("%s has the outcome %+v", query, got)
		}
	}
}

func TestPictureSaysWhatItLeavesOut(t *testing.T) {
	_, columns := subjectOf(t, "k=4&p=report").stage.Table() // om1 starts a flush
	if got := describeUndrawnChanges(columns, slices.Concat(chooseBands(columns, bandRoom)...)); !strings.Contains(got, "om1 · Flushing: 1, 2, 3") {
		t.Errorf("the picture says %q of the folded columns", got)
	}
	lanes := subjectOf(t, "k=15&p=report").timeline
	for room, isCut := range map[int]bool{placesRoom: false, placesRoom / 3: true} {
		if got := describeOmittedEvents(lanes, newPen().placeEvents(lanes, room)); (got != "") != isCut {
			t.Errorf("a timeline of %d units says %q", room, got)
		}
	}
}
