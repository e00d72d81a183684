package stepview

import (
	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/fix"
	"interleave/web/internal/setupwords"
)

// A Telling has the words of a page, for its picture.
type Telling struct {
	Banner   export.NarrativeBanner
	Step     int
	Story    *export.Narrative // nil for an opened file
	Actor    string            // the key of the node that takes the step, or ""
	Credit   string            // what the run is: a model or a recording, of what, and with whose patch
	Settings string            // those that differ from the model's default, unless they are the ticket's

	MayExplain bool // no chapter asks the reader for the cause
}

// Telling returns the words of the page's first run.
func (p *Page) Telling() Telling {
	r := p.Run
	t := Telling{Banner: p.Headline.banner(), Step: r.addr.Step, MayExplain: !r.addr.Left.Is()}
	t.Credit = export.RunCredit(r.addr.Alone(r.isSecond))
	if r.addr.Step > 0 {
		t.Actor = r.trace.Event(r.addr.Step).Component
	}
	if r.forecast != nil {
		story := r.narrative()
		t.Story = &story
		t.Settings = setupwords.Line(setupwords.Settings(r.setup, r.addr.Scenario.Default()))
	}
	if ticket, _, err := r.addr.Scenario.Preset(engine.ReportPresetName); err == nil && fix.Settings(r.setup, ticket) == "" {
		t.Settings = ""
	}
	return t
}
