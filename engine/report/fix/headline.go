package fix

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine"
	"interleave/engine/explore/rollout"
	"interleave/engine/internal/answertext"
	"interleave/engine/report/compared"
	"interleave/engine/sentences"
)

// stated holds what the files of a report say about its patch. The verdict needs it because answer.txt can state a
// limitation without a preset, and the verdict must not sound better than the points listed below it.
type stated struct {
	wasRun          bool   // the patch was run on the real system
	fixes           string // the author's name for what is fixed
	hasKinds        bool
	newGaps, gaps   []string // the headline's words for each gap that the ticket lacks, and for each other gap
	hasGap          bool
	hasOtherBug     bool // to a reader, a failure that remains is a gap, whichever bug causes it
	limits, costs   int  // how many of each the ticket states
	leaves, worsens bool // a statement with that topic has no kind
}

func readStated(s *engine.Scenario) stated {
	st := stated{wasRun: slices.ContainsFunc(compared.Parse(s.Compared).Runs, func(r compared.Run) bool { return r.Patched })}
	for _, statement := range ParseAnswer(s.Answer) {
		if _, isOtherFix := rollout.CandidateOf(s, answertext.Statement(statement)); isOtherFix {
			continue
		}
		if statement.Topic == "fixes" {
			st.fixes = cmp.Or(st.fixes, statement.value("headline"))
		} else if statement.isAboutFailure() {
			st.add(statement)
		}
	}
	return st
}

func (st *stated) add(s Statement) {
	kind := s.Kind()
	st.hasKinds = st.hasKinds || kind != ""
	words := cmp.Or(s.value("headline"), s.value("short"), s.Says)
	st.hasGap = st.hasGap || kind == Gap
	st.hasOtherBug = st.hasOtherBug || kind == OtherBug
	if kind == "" {
		st.leaves = st.leaves || s.Topic == "leaves"
		st.worsens = st.worsens || s.Topic == "worsens"
		return
	}
	if words == "-" {
		return // a further case of another statement
	}
	switch {
	case kind == Gap && s.IsNew():
		st.newGaps = append(st.newGaps, words)
	case kind == Gap:
		st.gaps = append(st.gaps, words)
	case kind == StatedLimit:
		st.limits++
	case kind == StatedCost:
		st.costs++
	}
}

// fixedSign returns the verdict on a patch that fixes the reported case, without the last full stop.
// The verdict is a warning if there is a gap, or a remaining failure to which the author has given no [Kind].
func (j Judgement) fixedSign() Sign {
	st := j.stated
	says := "our model of the patch fixes "
	if st.wasRun {
		says = "our implementation of the patch fixes "
	}
	unsorted := j.describeUnsortedFailures()
	says += cmp.Or(st.fixes, "the reported case") + unsorted
	tone := Good
	switch {
	case unsorted != "" || st.hasGap:
		tone = Warning
	case j.Unsure > 0:
		tone = Neutral
		says += "; other cases are not checked yet"
	}
	parts := []string{says}
	if st.newGaps != nil {
		parts = append(parts, "New: "+strings.Join(st.newGaps, "; "))
	}
	if st.gaps != nil {
		parts = append(parts, "Not fixed: "+strings.Join(st.gaps, "; "))
	}
	if tone == Good && st.hasKinds && !st.hasOtherBug {
		parts = append(parts, "No new gap found") // Check calls a stated limit a known gap
	}
	if counts := st.countLimitsAndCosts(); counts != "" {
		parts = append(parts, "The ticket states "+counts)
	}
	return Sign{tone.Mark(), tone, strings.Join(parts, ". ")}
}

// describeUnsortedFailures returns a clause on the failures and costs that have no kind, or "".
func (j Judgement) describeUnsortedFailures() string {
	leaves := j.stated.leaves
	worsens := j.stated.worsens
	for _, o := range j.Open {
		if o.Kind == "" {
			leaves = leaves || !o.Origin.IsAdded()
			worsens = worsens || o.Origin.IsAdded()
		}
	}
	switch {
	case leaves && worsens:
		return ", but failures remain and some cases get worse"
	case leaves:
		return ", but failures remain"
	case worsens:
		return ", but some cases get worse"
	}
	return ""
}

func (st stated) countLimitsAndCosts() string {
	var all []string
	if st.limits > 0 {
		all = append(all, sentences.Count(st.limits, "limit", "limits"))
	}
	if st.costs > 0 {
		all = append(all, sentences.Count(st.costs, "cost", "costs"))
	}
	return strings.Join(all, " and ")
}
