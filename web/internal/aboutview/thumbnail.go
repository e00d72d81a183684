package aboutview

import (
	"interleave/engine"
	"interleave/web/internal/failures"
	"interleave/web/internal/places"
)

// Thumbnail returns the small picture of a report: who has what when it fails. failed says why the
// model cannot show it.
func Thumbnail(p *places.Places, log *failures.Log, sc *engine.Scenario) (all []engine.Held, failed string) {
	failed = log.Contain(sc, func() {
		switch report, ok := p.Preset(sc, "report"); {
		case ok && len(sc.Picture) > 0:
			all = sc.Pictured(engine.Replay(report.Setup.Machine(), report.Schedule[:report.Step]), report.Step)
		case sc.Essence.Run != "":
			all = essenceBoxes(sc)
		case ok:
			all = differenceBoxes(engine.Replay(report.Setup.Machine(), report.Schedule))
		}
	})
	return all, failed
}

// essenceBoxes returns the cells that older models name for their picture.
func essenceBoxes(sc *engine.Scenario) (all []engine.Held) {
	at, err := sc.Look(sc.Essence.Run)
	if err != nil {
		panic(err) // the start page shows the failure
	}
	view := engine.Replay(at.Setup.Machine(), at.Schedule[:at.Step]).View(at.Step)
	for _, line := range sc.Essence.Lines {
		for _, key := range line.Cells {
			c, _ := view.Cell(key)
			isWrong := c.Slot == engine.SlotHole || c.Slot == engine.SlotCorrupt || line.Against != ""
			all = append(all, engine.Held{Who: line.Title + ", " + c.Label, What: c.Said(), Wrong: isWrong})
		}
	}
	return all
}

// differenceBoxes returns the first values in which two replicas differ at the end of a run.
func differenceBoxes(t engine.Trace) (all []engine.Held) {
	const most = 4 // boxes
	view := t.View(t.Len())
	for _, kind := range view.Kinds() {
		panels, rows := view.Aligned(kind)
		for _, r := range rows {
			for i, p := range panels[:min(2, len(panels))] {
				if c := r.Cells[i]; r.Differs && c.Pinned && len(all) < most {
					all = append(all, engine.Held{Who: p.Title + ", " + c.Label, What: c.Said()})
				}
			}
		}
	}
	return all
}
