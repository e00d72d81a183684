package stepview

import (
	"interleave/engine"
	"interleave/engine/export"
	"interleave/engine/fix"
	"interleave/web/internal/setupwords"
)

// A Telling holds the texts of a step page that its shared picture shows.
type Telling struct {
	Banner   export.NarrativeBanner
	Step     int
	Story    *export.Narrative // nil for an opened file
	Actor    string            // the key of the node that takes the step, or ""
	Credit   string            // what the run is: a model or a recording, of what, and with whose patch
	Settings string            // the settings that differ from the default; "" if they are the ticket's

	MayExplain bool // the reader has not come from a chapter, which might ask them for the cause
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
