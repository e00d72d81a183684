package hdds17458

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"interleave/engine/symptom"
)

// A history is what the logs of one OM say about one bucket.
type history struct {
	om       string
	evidence symptom.Evidence

	answers       []*answer
	refusals      int                       // the number of answers that may blame a snapshot
	byTransaction map[string]*answer        // the last answer to each request whose index is known
	created       map[string][]symptom.Seen // by the name of the snapshot
	removals      map[string][]*removal     // by the name of the snapshot
	emptied       *removal                  // the last one that left no snapshot in use
	latest        *removal                  // the last one, unless a snapshot was created since

	// inUse has the creation of each snapshot that is certainly in use. newest lists their names, and some stale ones.
	inUse  map[string]symptom.Seen
	newest []string
}

// A removal is the line in which a snapshot is deleted, or purged.
type removal struct {
	symptom.Seen
	id          string // of the snapshot; "" if no line has it
	isUnknown   bool   // no line shows that the snapshot was created, under this name
	isFirstLine bool   // no earlier line is about the snapshot

	first    *answer // the first answer after it
	refusals int     // how often a snapshot was the reason for a refusal, up to the next removal or creation
}

func (r *removal) isPurge() bool { return r != nil && r.Name == snapshotPurged }

// An outcome is how a request to delete the bucket has ended.
type outcome int

const (
	granted           outcome = iota
	refusedBySnapshot         // the bucket has a snapshot
	refusedOtherwise
	refusedSomehow // the line lacks its stack trace
)

// An answer is what an OM did with one request to delete the bucket. It may have up to three lines: one at DEBUG, one at
// ERROR, and one in the audit log.
type answer struct {
	symptom.Seen // the first of its lines
	lines        []symptom.Seen
	outcome      outcome
	transaction  string   // "" without the audit log
	inUse        string   // a snapshot that the bucket certainly had, by its first name
	after        *removal // the last removal before it, unless a snapshot was created since
}

func (a *answer) mayBlameSnapshot() bool {
	return a.outcome == refusedBySnapshot || a.outcome == refusedSomehow
}

// followsWithoutGap reports whether the file with the removal before an answer goes on until that answer. Only then can
// no line between them be missing.
func (a *answer) followsWithoutGap() bool {
	if a.after == nil {
		return false
	}
	if a.Audit != a.after.Audit { // the file may end in that very moment, before another answer
		return a.At < a.after.Span.Last
	}
	return a.At <= a.after.Span.Last
}

// readHistories returns the history of each OM.
func readHistories(e symptom.Evidence) (all []*history) {
	for _, om := range e.Logs {
		all = append(all, readHistory(om, e.Of(om)))
	}
	return all
}

func readHistory(om string, own symptom.Evidence) *history {
	h := &history{
		om:            om,
		evidence:      own,
		byTransaction: map[string]*answer{},
		created:       map[string][]symptom.Seen{},
		removals:      map[string][]*removal{},
		inUse:         map[string]symptom.Seen{},
	}
	// Both logs show what happens to snapshots, but only the OM's own log shows a purge.
	usesAuditLog := !slices.ContainsFunc(own.Find(snapshotCreated, snapshotDeleted, snapshotPurged), func(s symptom.Seen) bool { return !s.Audit })
	for _, s := range own.InOrder(snapshotCreated, snapshotDeleted, snapshotPurged, bucketDeleted, bucketRefused, bucketFailed) {
		isAnswer := s.Values["snapshot"] == ""
		if isAnswer {
			h.addAnswer(s)
		} else if s.Audit == usesAuditLog {
			h.addSnapshotLine(s)
		}
	}
	for _, a := range h.answers {
		if a.mayBlameSnapshot() {
			h.refusals++
		}
		if a.outcome == refusedBySnapshot && a.followsWithoutGap() {
			a.after.refusals++
		}
	}
	return h
}

func (h *history) addSnapshotLine(s symptom.Seen) {
	name := s.Values["snapshot"]
	if s.Name == snapshotCreated {
		h.created[name] = append(h.created[name], s)
		h.inUse[name] = s
		h.newest = append(h.newest, name)
		h.latest = nil
		return
	}
	r := &removal{Seen: s, id: s.Values["id"]}
	creation, wasInUse := h.inUse[name]
	earlier := h.lastRemoval(name)
	switch {
	case wasInUse:
		r.id = cmp.Or(r.id, creation.Values["id"])
	case r.isPurge() && earlier.isPurge():
		return // the deleting service can ask twice, and releases up to 2.2 then log the purge twice
	case r.isPurge() && earlier != nil:
		r.id = cmp.Or(r.id, earlier.id)
		r.isUnknown = earlier.isUnknown
	default:
		// It may be any of the others, under a new name. OMSnapshotRenameRequest writes no line to the OM's log, and its
		// line in the audit log has only the new name.
		r.isUnknown = true
		r.isFirstLine = true
		clear(h.inUse)
	}
	delete(h.inUse, name)
	h.removals[name] = append(h.removals[name], r)
	h.latest = r
	if len(h.inUse) == 0 {
		h.emptied = r
	}
}

// lastRemoval returns the last removal of a snapshot with a name, or nil.
func (h *history) lastRemoval(name string) *removal {
	if all := h.removals[name]; all != nil {
		return all[len(all)-1]
	}
	return nil
}

func (h *history) addAnswer(s symptom.Seen) {
	var a *answer
	if n := len(h.answers); n > 0 && h.answers[n-1].after == h.latest && h.answers[n-1].mayInclude(s) {
		a = h.answers[n-1]
	} else {
		a = &answer{Seen: s, outcome: refusedSomehow, inUse: h.snapshotInUse(s.At), after: h.latest}
		h.answers = append(h.answers, a)
	}
	a.lines = append(a.lines, s)
	if a.outcome == refusedSomehow {
		a.outcome = outcomeOf(s)
	}
	if s.Audit {
		a.transaction = s.Values["transaction"]
		h.byTransaction[a.transaction] = a
	}
	if h.latest != nil && h.latest.first == nil {
		h.latest.first = a
	}
}

// mayInclude reports whether a line can be a further one of an answer. One thread writes them all, one after the other.
func (a *answer) mayInclude(s symptom.Seen) bool {
	const longestDelay = 1000 // milliseconds
	isSameKind := func(other symptom.Seen) bool { return other.Name == s.Name && other.Audit == s.Audit }
	if s.At-a.At > longestDelay || slices.ContainsFunc(a.lines, isSameKind) {
		return false
	}
	if o := outcomeOf(s); o == refusedSomehow || a.outcome == refusedSomehow {
		return o != granted && a.outcome != granted
	}
	return outcomeOf(s) == a.outcome
}

// snapshotInUse returns the name of a snapshot that is in use after the lines so far, or "". The file with its creation
// must go on until the time at, or its deletion may be missing.
func (h *history) snapshotInUse(at int64) string {
	for len(h.newest) > 0 {
		name := h.newest[len(h.newest)-1]
		if creation, ok := h.inUse[name]; ok && creation.Span.Contains(at) {
			return name
		}
		h.newest = h.newest[:len(h.newest)-1]
	}
	return ""
}

// resultCode matches the code in front of an OMException. Some layouts of JSON have only its message.
var resultCode = regexp.MustCompile(`[A-Z]_[A-Z]+ \S*OMException`)

// outcomeOf returns what one line says about the end of a request. The class of an exception alone gives no reason.
func outcomeOf(s symptom.Seen) outcome {
	switch {
	case s.Name == bucketDeleted:
		return granted
	case s.Name == bucketRefused, strings.Contains(s.Cause, "CONTAINS_SNAPSHOT"):
		return refusedBySnapshot
	case resultCode.MatchString(s.Cause):
		return refusedOtherwise
	case strings.Contains(s.Cause, "when it has snapshots"):
		return refusedBySnapshot
	case strings.Contains(s.Cause, "OMException: "):
		return refusedOtherwise
	}
	return refusedSomehow
}

// findRemoval returns the removal in h that is the same entry of the Raft log as r, a removal in other. It returns nil if
// there is none, or if the lines do not tell.
func (h *history) findRemoval(r *removal, other *history) *removal {
	if r == nil {
		return nil
	}
	name := r.Values["snapshot"]
	for _, own := range h.removals[name] {
		if own.Name != r.Name {
			continue
		}
		if own.id != "" && r.id != "" {
			if own.id == r.id {
				return own
			}
			continue
		}
		// A name such as "daily" is used again. Between two such snapshots, a file that covers both has a creation.
		between := symptom.Span{First: min(own.At, r.At) + 1, Last: max(own.At, r.At)}
		isBetween := func(s symptom.Seen) bool { return between.Contains(s.At) }
		isReused := slices.ContainsFunc(h.created[name], isBetween) || slices.ContainsFunc(other.created[name], isBetween)
		if !isReused && reaches(own.Span, r.At) && reaches(r.Span, own.At) {
			return own
		}
	}
	return nil
}

// clockMargin is how many milliseconds apart two OMs may log one entry, if neither lags.
const clockMargin = 1000

// reaches reports whether a file covers a time on another OM's clock, or nearly so.
func reaches(file symptom.Span, at int64) bool {
	return file.First-clockMargin <= at && at <= file.Last+clockMargin
}
