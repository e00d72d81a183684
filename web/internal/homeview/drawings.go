package homeview

import (
	"cmp"
	"fmt"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/engine/stage"
	"interleave/engine/timeline"
	"interleave/web/internal/page"
	"interleave/web/internal/places"
)

// maxDemoSteps is the number of steps that the start page plays.
const maxDemoSteps = 20

// drawings are the parts of the start page that never change.
type drawings struct {
	demo  demo
	cards map[string]cardPicture // by scenario ID
}

// cardPicture is the picture of a report's failure on its card. Both fields are empty if there is nothing to draw.
type cardPicture struct {
	drawing templ.Component
	failed  string // why the model cannot show it
}

// demo is the run that plays on the start page. It has no frames if there is none.
type demo struct {
	*engine.Scenario
	frames []frame
}

// frame is one step of the demo.
type frame struct {
	drawing           templ.Component
	position, caption string
	isBroken          bool
}

func (h *Handler) drawStartPage() drawings {
	d := drawings{cards: map[string]cardPicture{}}
	for _, sc := range h.Catalog.Reports {
		var c cardPicture
		c.failed = h.Failures.Contain(sc, func() { c.drawing = h.drawCard(sc) })
		d.cards[sc.ID] = c
	}
	if len(h.Catalog.Reports) > 0 {
		first, _ := h.firstLesson(false)
		sc := cmp.Or(first.First.Scenario, h.Catalog.Reports[0])
		h.Failures.Contain(sc, func() { d.demo = demo{sc, h.drawDemoFrames(sc)} })
	}
	return d
}

// drawCard draws an excerpt of the stage. A model without a scene may declare boxes of words instead.
func (h *Handler) drawCard(sc *engine.Scenario) templ.Component {
	if sc.Mistakes != nil {
		panic(new(*sc.Mistakes)) // the card shows it like any failure of a model
	}
	at, hasRun := places.PictureRun(h.Places, sc)
	var trace engine.Trace
	if hasRun {
		trace = analysis.Replay(at).Trace
	}
	_, hasScene := trace.Scene(at.Step)
	switch {
	case !hasScene && hasRun && len(sc.Picture) > 0:
		return wordBoxes(sc.Pictured(trace, at.Step))
	case !hasScene && sc.Essence.Run != "":
		return wordBoxes(declaredPictureBoxes(sc))
	case !hasRun:
		return nil
	}
	st := stage.New(sc, trace, at.Step, at.Step).Cut(failureExcerpt(sc, trace, at.Step, maxCardPlaces).cut).Cut(shortenLogs)
	options := stage.Options{ID: sc.ID, Label: "the system when it fails", Compact: true, Room: cardRoom, OnlyPreset: at.Preset}
	return page.Prerender(st.Render(options))
}

// failureExcerpt chooses the part of the stage that explains the failure at a step.
func failureExcerpt(sc *engine.Scenario, trace engine.Trace, step, maxPlaces int) excerpt {
	actor := ""
	if step > 0 {
		actor = trace.Event(step).Component
	}
	return chooseExcerpt(stage.New(sc, trace, step, step).Scene, actor, maxPlaces)
}

// demoSteps returns the key events of a run up to a step, or all its steps if the model names none.
func demoSteps(trace engine.Trace, last int) []int {
	var all, key []int
	for n := min(1, last); n <= last; n++ {
		all = append(all, n)
		if n == last || trace.KeyEvent(n).Name != "" {
			key = append(key, n)
		}
	}
	if len(key) > 1 {
		all = key
	}
	return all[max(0, len(all)-maxDemoSteps):]
}

// drawDemoFrames draws the story of the report's run up to its failure.
func (h *Handler) drawDemoFrames(sc *engine.Scenario) []frame {
	at, ok := places.PictureRun(h.Places, sc)
	if !ok {
		return nil
	}
	run := analysis.Replay(at)
	sections := failureExcerpt(sc, run.Trace, at.Step, maxDemoPlaces).sections()
	var all []frame
	told := export.Narrative{Account: analysis.NewPageAccount(analysis.Replaying(), at)}
	told.Timeline = timeline.OfForecast(told.Account.Forecast)
	for _, n := range demoSteps(run.Trace, at.Step) {
		st := stage.New(sc, run.Trace, n, max(0, n-1))
		var drawn []templ.Component
		for i, section := range sections {
			options := stage.Options{ID: fmt.Sprint("demo", i), Compact: true, Room: demoRoom, OnlyPreset: at.Preset}
			drawn = append(drawn, st.Cut(section.cut).Render(options))
		}
		f := frame{
			drawing:  page.Prerender(templ.Join(drawn...)),
			position: fmt.Sprintf("Step %d of %d", n, at.Step),
		}
		told.Step = n
		f.caption = told.Caption()
		if v, isBroken := run.ViolationAt(n); isBroken {
			f.caption = sentences.Headline(v.Reason, v.Title)
			f.isBroken = true
		}
		all = append(all, f)
	}
	return all
}
