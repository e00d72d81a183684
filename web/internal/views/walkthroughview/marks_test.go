package walkthroughview

import (
	"fmt"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/teach/walkthrough"
)

// withOpenCells returns l with an experiment of n open cells, each a copy of its first cell. No walkthrough of ours
// has a grid too large for one vote, but another module's may.
func withOpenCells(l shownChapter, n int) shownChapter {
	experiment := *l.Experiment
	experiment.Rows = experiment.Rows[:1]
	experiment.Columns = nil
	experiment.Trials = nil
	for column := range n {
		trial := l.Experiment.Trials[0]
		trial.Key = fmt.Sprint("cell", column)
		trial.Row = 0
		trial.Column = column
		trial.IsKnown = false
		experiment.Columns = append(experiment.Columns, trial.Key)
		experiment.Trials = append(experiment.Trials, trial)
	}
	l.Experiment = &experiment
	return l
}

func TestClassVotesOnEachCellOfALargeGrid(t *testing.T) {
	eachArc(t, func(t *testing.T, s *engine.Scenario, whole *walkthrough.Walkthrough) {
		for _, l := range chaptersOf(t, s, whole) {
			if l.Experiment == nil || l.addr.Answer != "" {
				continue
			}
			for cells, wantSeparateVotes := range map[int]int{6: 0, 7: 7} {
				panel := rendered(t, withOpenCells(l, cells).experimentPanel())
				if got := strings.Count(panel, `data-vote="`); got != wantSeparateVotes {
					t.Errorf("%s with %d cells has %d separate votes, want %d", l.addr, cells, got, wantSeparateVotes)
				}
				if hasOneVote := strings.Contains(panel, "data-votes-marks"); hasOneVote != (wantSeparateVotes == 0) {
					t.Errorf("%s with %d cells has one vote for all marks: %v, want %v", l.addr, cells, hasOneVote, wantSeparateVotes == 0)
				}
			}
		}
	})
}
