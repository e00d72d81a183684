package stepview

// narrator turns the accounts of a model's runs into the verdict, the endings and "Why?".
type narrator struct {
	run      *Run   // the first of runs
	runs     []*Run // one, or two side by side
	position position
}

func newNarrator(at position, runs ...*Run) *narrator {
	return &narrator{run: runs[0], runs: runs, position: at}
}
