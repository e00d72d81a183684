package stepview

import (
	"interleave/engine"
	"interleave/engine/render/commentary"
	"interleave/engine/report/assess"
	"interleave/engine/report/credit"
	"interleave/web/internal/setupwords"
)

// A Telling holds the texts of a step page that its shared picture shows.
type Telling struct {
	Banner   commentary.Banner
	Step     int
	Story    *commentary.Commentary // nil for an opened file
	Actor    string                 // the key of the node that takes the step, or ""
	Credit   string                 // what the run is: a model or a recording, of what, and with whose patch
	Settings string                 // the settings that differ from the default; "" if they are the ticket's

	MayExplain bool // the reader has not come from a chapter, which might ask them for the cause
}

// Telling returns the words of the page's first run.
func (p *Page) Telling() Telling {
	r := p.Run
	t := Telling{Banner: p.Headline.Banner(), Step: r.Addr().Step, MayExplain: !r.Addr().FromChapter.IsSet()}
	t.Credit = credit.OfRun(r.Addr().SingleRun(r.IsSecond())).String()
	if r.Addr().Step > 0 {
		t.Actor = r.Trace().Event(r.Addr().Step).Component
	}
	if r.OwnExtendedRun() != nil {
		story := r.Commentary()
		t.Story = &story
		t.Settings = setupwords.Line(setupwords.Settings(r.Setup(), r.Addr().Scenario.Default()))
	}
	if ticket, _, err := r.Addr().Scenario.Preset(engine.ReportPresetName); err == nil && assess.Settings(r.Setup(), ticket) == "" {
		t.Settings = ""
	}
	return t
}
