package match

import (
	"cmp"
	"math"
	"slices"

	"interleave/engine/match/logs"
	"interleave/engine/symptom"
)

// The costs of an alignment.
const (
	missingCost = 1       // of a line that a run writes and the log lacks
	asideCost   = 2       // of a log line that the run leaves unexplained
	quotedCost  = 20      // of an unexplained line that the diagnosis quotes
	failureCost = 100_000 // of an unexplained line of the failure: more than all other costs together
)

const (
	maxAlignedLines  = 60 // lines that a search aligns; a run of a model writes fewer
	minRepeatsToFold = 9  // a line that one log has this many times is aligned only keptRepeats times
	keptRepeats      = 2
)

// track is a log as a search reads it. The audit log of a component is a track of its own.
type track struct {
	component     string
	plays         string // the component of the model
	lines         []observedLine
	audit         bool
	showsForm     []bool  // by form: whether this log would contain such a line, given its level and release
	first, last   int64   // times of all entries
	apart         uint8   // a bit for each track whose times cannot be compared with this one's; see areApartInTime
	earliestTime  []int64 // by position: the earliest time of the lines from there on
	remainingCost []int32 // by position: the cost of setting aside all lines from there on
}

// observedLine is a line of a track.
type observedLine struct {
	parsedLine
	id          int32 // the same for equal lines
	entry       logs.Entry
	first, last int64 // when it can have been written
	times       int   // how many equal lines it stands for
	cost        int32 // of setting it aside
}

// buildTracks prepares the lines for a search.
func (l *Lines) buildTracks(words *vocabulary) {
	costs := l.unexplainedLineCosts()
	for _, w := range l.written {
		own := track{component: w.Component, plays: l.plays[w.Component], first: w.Log.First, last: w.Log.Last}
		audit := own
		audit.audit = true
		for i, r := range l.records {
			if r.component != w.Component || r.form == noForm {
				continue
			}
			o := observedLine{
				parsedLine: r.parsedLine,
				id:         l.lineID(r.parsedLine),
				entry:      r.entry,
				first:      r.entry.At,
				last:       r.entry.At,
				times:      1,
				cost:       costs[i],
			}
			if w.Log.Whole {
				o.last += 999
			}
			if r.entry.IsAudit() {
				audit.lines = append(audit.lines, o)
			} else {
				own.lines = append(own.lines, o)
			}
		}
		if own.plays == "" {
			for _, o := range append(own.withoutRepeats().lines, audit.withoutRepeats().lines...) {
				l.beyond = append(l.beyond, l.lineWithoutStep(own, o))
			}
			continue
		}
		in := releasesMatchingWording(own.lines)
		for i, f := range l.forms {
			own.showsForm = append(own.showsForm, logs.Rank(f.level) >= w.Log.Least && f.written&in == in)
			audit.showsForm = append(audit.showsForm, slices.Contains(words.audited, i))
		}
		if !w.Log.AuditOnly() {
			l.tracks = append(l.tracks, own.withoutRepeats())
		}
		if w.Log.Audit > 0 && words.audited != nil {
			l.tracks = append(l.tracks, audit.withoutRepeats())
		}
	}
	l.trimDistantLines()
	l.precomputeTracks()
}

// unexplainedLineCosts returns for each record the cost of leaving it unexplained. The lines of the failure cost
// most. If the diagnosis is "bug", these are the lines that the diagnosis quotes. Otherwise there is at most one:
// the first line whose symptom is marked as part of the failure.
func (l *Lines) unexplainedLineCosts() []int32 {
	bug := l.diagnosis.Answer == symptom.Bug
	costs := make([]int32, len(l.records))
	found := bug
	for i, r := range l.records {
		switch {
		case bug && l.isQuotedByDiagnosis(r):
			costs[i] = failureCost
		case !found && r.symptom != nil && r.symptom.Failure && r.form != noForm:
			costs[i] = failureCost
			found = true
		case l.isQuotedByDiagnosis(r):
			costs[i] = quotedCost
		default:
			costs[i] = asideCost
		}
	}
	return costs
}

// releasesMatchingWording returns the releases that have the wording of the lines.
func releasesMatchingWording(lines []observedLine) releases {
	in := allReleases
	for _, o := range lines {
		if both := in & o.releases; both != 0 { // otherwise the node has changed its release within the log
			in = both
		}
	}
	return in
}

// withoutRepeats returns the track with only the first few of many equal lines. A cluster retries
// for hours, and what it does so often changes nothing in a small model.
func (t track) withoutRepeats() track {
	total := map[int32]int{}
	copies := map[int32][]int{}
	for _, o := range t.lines {
		total[o.id]++
	}
	var kept []observedLine
	for _, o := range t.lines {
		if at := copies[o.id]; total[o.id] >= minRepeatsToFold && len(at) >= keptRepeats && o.cost == asideCost {
			kept[at[len(at)-1]].times++
			continue
		}
		copies[o.id] = append(copies[o.id], len(kept))
		kept = append(kept, o)
	}
	t.lines = kept
	return t
}

// trimDistantLines sets aside the lines of a long log that are furthest in time from those that
// matter most.
func (l *Lines) trimDistantLines() {
	type position struct{ track, line int }
	var all []position
	var center observedLine
	for i, t := range l.tracks {
		for j, o := range t.lines {
			all = append(all, position{i, j})
			if o.cost > center.cost || o.cost == center.cost && o.first > center.first {
				center = o
			}
		}
	}
	if len(all) <= maxAlignedLines {
		return
	}
	distance := func(o observedLine) int64 { return max(o.first-center.first, center.first-o.first) }
	slices.SortStableFunc(all, func(p, q position) int {
		a := l.tracks[p.track].lines[p.line]
		b := l.tracks[q.track].lines[q.line]
		return cmp.Or(cmp.Compare(b.cost, a.cost), cmp.Compare(distance(a), distance(b)))
	})
	for i, t := range l.tracks {
		var kept []observedLine
		for j, o := range t.lines {
			if slices.Contains(all[:maxAlignedLines], position{i, j}) {
				kept = append(kept, o)
			} else {
				l.beyond = append(l.beyond, l.lineWithoutStep(t, o))
			}
		}
		l.tracks[i].lines = kept
	}
}

// precomputeTracks computes the remaining cost and the earliest time at each position of each
// track, and which tracks are apart in time.
func (l *Lines) precomputeTracks() {
	for i := range l.tracks {
		t := &l.tracks[i]
		n := len(t.lines)
		t.earliestTime = make([]int64, n+1)
		t.remainingCost = make([]int32, n+1)
		t.apart = 0
		t.earliestTime[n] = math.MaxInt64 / 2 // leaves room to add the skew
		for j, o := range slices.Backward(t.lines) {
			t.earliestTime[j] = min(o.last, t.earliestTime[j+1])
			t.remainingCost[j] = o.cost + t.remainingCost[j+1]
		}
		for j, other := range l.tracks {
			if l.areApartInTime(*t, other) {
				t.apart |= 1 << j
			}
		}
	}
}

// areApartInTime reports whether two tracks have no minute in common. Their clocks are perhaps in
// other time zones, so nothing follows from their order.
func (l *Lines) areApartInTime(a, b track) bool {
	const minute = 60_000
	return a.first > b.last+l.skew+minute || b.first > a.last+l.skew+minute
}

// onlyFailureLines returns the lines of the failure alone, in any order between the logs.
func (l *Lines) onlyFailureLines() *Lines {
	only := *l
	only.tracks = slices.Clone(l.tracks)
	only.skew = math.MaxInt64 / 4
	for i, t := range only.tracks {
		only.tracks[i].lines = slices.DeleteFunc(slices.Clone(t.lines), func(o observedLine) bool { return o.cost < failureCost })
	}
	only.precomputeTracks()
	return &only
}
