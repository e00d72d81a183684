package diagram

import (
	"cmp"
	"slices"
	"strings"

	"interleave/engine/internal/replicas"
	"interleave/engine/render/textwidth"
	"interleave/engine/scene"
)

// entryWords has the word on a stretch of a log's bar, by the look of its entries.
var entryWords = [len(looks)]string{
	scene.Plain: "stored", scene.Memory: "in memory", scene.Disk: "on disk", scene.Absent: "missing", scene.Deleted: "purged",
	scene.Blocked: "waits", scene.Corrupt: "damaged", scene.Applied: "applied", scene.Flushed: "flushed",
}

// namesBarEdge reports whether a mark, such as "applied 3", only repeats what the log's bar shows: where its applied
// or flushed entries end.
func namesBarEdge(m scene.Mark) bool {
	name, _ := cutNumber(m.Label)
	return name == entryWords[scene.Applied] || name == entryWords[scene.Flushed]
}

// repeatsAppliedEdge reports whether a mark, such as "OM applied 3", stands where the applied entries
// of a log end.
func repeatsAppliedEdge(m scene.Mark, entries []scene.Item) bool {
	name, _ := cutNumber(m.Label)
	applied := slices.IndexFunc(entries, func(e scene.Item) bool { return !isApplied(e) })
	isAtEdge := m.Through == applied || applied < 0 && m.Through == len(entries)
	return strings.HasSuffix(name, " "+entryWords[scene.Applied]) && isAtEdge
}

// cutNumber divides a label such as "applied 3" before its number. The number is "" if it has none.
func cutNumber(label string) (name, number string) {
	name = strings.TrimRight(label, " 0123456789")
	return name, strings.TrimSpace(label[len(name):])
}

// entryWord returns the word that the bar shows for entry i. That is usually its state, such as "applied". If the
// entry's text differs from its head, the word is that text. An absent entry is "missing" if it is flagged, or if
// another replica has it. The latter does not count after a conflict, because the log that has the entry may be the
// stale log.
func (c *column) entryWord(i int, entry scene.Item, h head) string {
	isHeld := func(p *scene.Place) bool { return p != nil && i < len(p.Items) && !isAbsent(p.Items[i]) }
	if isAbsent(entry) {
		isMissing := entry.Flag != scene.NoFlag || slices.ContainsFunc(c.places, isHeld) && !c.conflictsBefore(i)
		return textIf(isMissing, entryWords[scene.Absent])
	}
	if entry.State != "" {
		return entry.State
	}
	unlikeHead := head{number: textIf(entry.Text != h.number, entry.Text), name: textIf(entry.Sub != h.name, entry.Sub)}
	if own := unlikeHead.String(); own != "" {
		return own
	}
	return entryWords[entry.Look]
}

// withCommitted returns "committed" in place of the word "stored", for an entry that is known to be committed.
func withCommitted(word string, isCommitted bool) string {
	if isCommitted && word == entryWords[scene.Plain] {
		return replicas.CommittedWord
	}
	return word
}

// conflictsBefore reports whether two logs hold different entries in a slot before end.
func (c *column) conflictsBefore(end int) bool {
	for slot := range end {
		seen := ""
		for _, p := range c.places {
			if p == nil || p.Data == nil || slot >= len(p.Data.Content) || p.Data.Content[slot] == "" {
				continue
			}
			seen = cmp.Or(seen, p.Data.Content[slot])
			if seen != p.Data.Content[slot] {
				return true
			}
		}
	}
	return false
}

// joinEntries turns the entries of a log into a bar, in place. Neighbours in the same state form one stretch, with a
// word in its middle. The first committed entries read "committed" in place of "stored".
func (c *column) joinEntries(entries []shownItem, heads []head, covered, committed int) {
	type state struct {
		word          string
		look          scene.Look
		flag          scene.Flag
		isOutstanding bool
	}
	spreadBadge(entries)
	states := make([]state, len(entries))
	for i, e := range entries {
		states[i] = state{word: e.Text, isOutstanding: true}
		if !e.isHidden && i < len(heads) {
			states[i] = state{
				word:          c.entryWord(i, e.Item, heads[i]),
				look:          e.Look,
				flag:          e.Flag,
				isOutstanding: e.isBadge && !isAbsent(e.Item) || e.unpatchedNote != "",
			}
			entries[i].slotName = heads[i].String()
		}
		states[i].word = withCommitted(states[i].word, i < committed)
		entries[i].Text = ""
		entries[i].Sub = ""
		entries[i].Term = ""
		entries[i].quote = "" // a bar has no room for it
		entries[i].note = joinNotes(textIf(states[i].word != looks[e.Look].words && !e.isHidden, states[i].word), e.note)
	}
	for first := 0; first < len(entries); {
		end := first + 1
		for end < len(entries) && states[end] == states[first] && !states[first].isOutstanding {
			end++
		}
		for i := first; i < end; i++ {
			isGap := states[i].look == scene.Absent && states[i].word != ""
			entries[i].class = joinClasses(
				entries[i].class,
				textIf(i > first, "joins"),
				textIf(i < end-1, "goes-on"),
				textIf(isGap, "lacking"),
				textIf(c.isSpare(i), "spare-slot"),
			)
		}
		if from := max(first, covered); from < end && states[first].word != "" {
			for _, part := range uncutParts(entries[from:end]) {
				part[len(part)/2].word = c.newBarWord(states[first].word, from, len(part))
				from += len(part)
			}
		}
		first = end
	}
}

// spreadBadge copies the badge of a missing entry to the missing entries that follow it, so that the bar draws the
// whole gap in one piece.
func spreadBadge(entries []shownItem) {
	for i := 1; i < len(entries); i++ {
		previous := entries[i-1]
		e := &entries[i]
		continuesGap := isAbsent(previous.Item) && isAbsent(e.Item) && e.Flag == previous.Flag
		if previous.isBadge && continuesGap {
			e.isBadge = true
			e.class += " badged"
		}
	}
}

// countCommitted returns how many entries of a log the bar calls committed. It returns 0 while a walkthrough hides
// the mark that shows the commit index.
func (p shownPlace) countCommitted() int {
	for i, m := range p.marks {
		name, _ := cutNumber(p.Marks[i].Label)
		if m.Label != p.Marks[i].Label && !namesBarEdge(p.Marks[i]) && !strings.HasSuffix(name, entryWords[scene.Applied]) {
			return 0
		}
	}
	return replicas.CountCommitted(p.Place)
}

// uncutParts splits a stretch wherever an outline begins or ends, around a change or a difference from another run.
// Each part gets its own word, so that no outline crosses a word.
func uncutParts(stretch []shownItem) (parts [][]shownItem) {
	first := 0
	for i, e := range stretch {
		if e.signs&signChanged != stretch[first].signs&signChanged || e.isApart != stretch[first].isApart {
			parts = append(parts, stretch[first:i])
			first = i
		}
	}
	return append(parts, stretch[first:])
}

// A barWord is the word on a stretch of a log's bar, such as "applied". It is attached to the middle entry.
type barWord struct {
	text      string
	class     string // hides the word where it does not fit
	signClass string // shows an element only there, so that a failure keeps its ✕ and a cause its ▲
}

// newBarWord returns the word for a stretch that begins at the slot first and has the given number of entries. Its
// CSS class hides it if the bar is too narrow. The word of a single entry has smaller type.
func (c *column) newBarWord(text string, first, entries int) barWord {
	const smallType = 0.86
	need := textwidth.Of(text)
	if entries == 1 && !c.hasTiles { // below tiles, an entry has no width to spare
		need *= smallType
	}
	need *= c.spanOf(len(c.Items)) / (c.spanOf(first+entries) - c.spanOf(first))
	class := joinClasses("word", textIf(entries == 1, "alone"), textIf(entries%2 == 0, "between"))
	return barWord{
		text:      text,
		class:     joinClasses(class, need.From()),
		signClass: joinClasses(class, need.Below()),
	}
}

func isApplied(entry scene.Item) bool {
	return entry.Look == scene.Applied || entry.Look == scene.Flushed
}

// showsSharedState reports whether the column draws the state that its logs share, in place of their own entries. It
// does so when the logs have converged, but a purge or a checkpoint would make their bars look different.
func (c shownColumn) showsSharedState() bool {
	return c.isLog && c.sign.class == convergedClass && c.comparison.Relation == replicas.SameData
}

// levelLog draws the entries of a log as applied, so that converged logs look alike. A checkpoint or a purge is then
// mentioned only in the hint. An entry that differs in a compared run stays marked.
func (p *shownPlace) levelLog() {
	isPurged := slices.ContainsFunc(p.Items, func(e scene.Item) bool { return e.Look == scene.Deleted })
	p.Hint = cmp.Or(p.Cover.Label, textIf(isPurged, "log purged"), p.Hint)
	p.Cover = scene.Mark{}
	for i := range p.rows[0] {
		if e := &p.rows[0][i]; !isAbsent(e.Item) && !e.isCured {
			e.Look = scene.Applied
			e.highlight = highlight{class: "thing " + looks[scene.Applied].class, isApart: e.isApart}
		}
	}
}

// nameSharedState writes "state up to entry N" on the bar of a log that levelLog has given one look.
func (c *column) nameSharedState(entries []shownItem, heads []head) {
	held := len(slices.DeleteFunc(slices.Clone(entries), func(e shownItem) bool { return isAbsent(e.Item) }))
	if held > 0 {
		entries[held/2].word = c.newBarWord("state up to entry "+heads[held-1].number, 0, held)
	}
}
