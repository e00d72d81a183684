package homeview

import "interleave/engine"

// declaredPictureBoxes returns the labelled values that a model without a scene declares as the
// picture of its card.
func declaredPictureBoxes(sc *engine.Scenario) (all []engine.Held) {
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
