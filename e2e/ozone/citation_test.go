package main

import "testing"

func TestCitationNeedsTheRunAndItsValues(t *testing.T) {
	const steps = "w1.c1\tx=1\n!a1\na1\tx=2\ty=pending\nf1\n"
	rec, err := parseRecording("run\tr\t\n" + steps + "run\tr-timed\t\n" + steps + "run\tdiffers\t\n" + steps)
	if err != nil {
		t.Fatal(err)
	}
	runs := citableRuns{}
	runs.add(&suite{}, rec, comparison{diverged: map[string]bool{"differs": true}})
	for citation, step := range map[string]int{
		"r x=1": 2, "r x=2": 3, "r-timed x=2 y=pending": 3,
		"r": 0, "r x=3": 0, "r z=": 0, "r y=pending": 0, "r-timed x=1 y=pending": 0, "patched/r x=1": 0, "differs x=1": 0,
	} {
		if got, err := runs.resolve(citation); got.Step != step || (err == nil) != (step > 0) {
			t.Errorf("%q is found at step %d with the error %v, want step %d", citation, got.Step, err, step)
		}
	}
}
