package explore

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/sentences"
)

// NoProof is the caveat to print with the result of random runs.
const NoProof = "Random runs prove nothing, and a share of them is no probability in production."

// RandomRuns returns a count such as "1,000 random runs".
func RandomRuns(n int) string { return sentences.Count(n, "random run", "random runs") }

// Share formats runs as a share of s.Runs. The first case that applies counts: "none" for 0; "all"
// for all of at least two runs; the plain number, such as "3", if s.Runs is below 100 or the share
// is below 1% or above 99%; otherwise a percentage, such as "7%".
func (s Simulation) Share(runs int) string {
	percent := 100 * float64(runs) / float64(s.Runs)
	switch {
	case runs == 0:
		return "none"
	case runs == s.Runs && runs > 1:
		return "all"
	case percent < 1 || percent > 99 || s.Runs < 100:
		return FormatNumber(runs)
	}
	return fmt.Sprintf("%.0f%%", percent)
}

func (r Result) simulationSummary() string {
	s := r.Simulation
	text := fmt.Sprintf("%s with seed %d, %s in all", RandomRuns(s.Runs), s.Seed, Steps(s.Steps))
	switch {
	case r.Ended == Cancelled:
		text += "; cancelled"
	case r.Limit == TimeLimit:
		text += "; stopped by the limit on time"
	}
	return text
}

// simulationSentence is [Result.Sentence] for a simulation. It says in how many runs the property
// was violated or met, and describes one of them.
func (r Result) simulationSentence(a PropertyResult) string {
	s := r.Simulation
	share := "in " + s.Share(a.Runs) + " of the runs"
	switch {
	case a.Verdict == engine.Reached:
		return share + ", for example " + describeStepCount(len(a.Schedule))
	case a.Verdict == engine.Violated && a.Finish != engine.NoFinish:
		return share + "; for example, " + a.describeViolationPoint(r.Step) + ": " + a.Reason
	case a.Verdict == engine.Violated:
		return share + ", for example " + a.describeViolationPoint(r.Step) + ": " + a.Reason
	case r.Panic != nil:
		return "not decided before the model failed"
	case a.Inapplicable != "":
		return "does not apply: " + a.Inapplicable
	case a.Kind == engine.KindReachable:
		return "not reached in " + RandomRuns(s.Runs)
	case a.Kind != engine.KindEventually:
		return "not violated in " + RandomRuns(s.Runs)
	}
	sentence := "not violated in " + RandomRuns(s.Runs-s.Unsettled-s.AtBound)
	if s.Unsettled > 0 {
		sentence += fmt.Sprintf("; %s more did not come to an end", FormatNumber(s.Unsettled))
	}
	if s.AtBound > 0 {
		sentence += fmt.Sprintf("; %s more reached a bound of the model", FormatNumber(s.AtBound))
	}
	return sentence
}
