package homeview

import "interleave/engine"

// pictureBoxes returns the labelled values that a model without a scene declares as the picture of its card, if any.
// run is nil if the report has no run to show.
func pictureBoxes(sc *engine.Scenario, run *shownRun) []engine.Held {
	if run == nil {
		return essenceBoxes(sc)
	}
	trace := run.own().trace()
	if _, hasScene := trace.Scene(run.at.Step); hasScene {
		return nil
	}
	if len(sc.Picture) > 0 {
		return sc.Pictured(trace, run.at.Step)
	}
	return essenceBoxes(sc)
}

func essenceBoxes(sc *engine.Scenario) (all []engine.Held) {
	if sc.Essence.Run == "" {
		return nil
	}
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
