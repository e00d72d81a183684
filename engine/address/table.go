package address

import (
	"slices"
	"strconv"

	"interleave/engine"
)

// Key is one part of an address, for whoever documents it.
type Key struct{ Key, Says, Example string }

// part is one part of an address: how it is explained, read and written. Parse, Query, Strip
// and the help page use nothing else, so a new part is a new row of table.
type part struct {
	Key
	stamp bool // it speaks of the state that a link was made for, and is dropped with the next step
	runs  bool // it belongs to a run that nobody plays: a challenge has none

	read  func(a *Address, value string) error // nil: the address of a state has no such part
	write func(r relative) string              // empty: the part is left out

	readWalk  func(c *Chapter, value string) error // the same for a chapter of a walkthrough
	writeWalk func(c Chapter) string

	// note gives a sentence about how somebody came to the address. Such a part is no part of
	// the address itself: the page shows the sentence.
	note func(value string) string
}

// relative is an address with what its parts are relative to.
type relative struct {
	Address
	base   engine.Setup
	events engine.Schedule // those that e has
}

// table has the parts in the order in which an address has them. The preset is read first,
// because v and e are relative to it.
var table = []part{
	{Key: Key{"m", "the revision of the model, and how many characters follow d. So a cut link is noticed", "m=1.8"},
		stamp: true, read: (*Address).readRevision, write: func(r relative) string { return r.stamp() }},
	{Key: Key{"d", "a short checksum of the state that the link was made for", "d=5f0c"},
		stamp: true, read: (*Address).readDigest, write: func(r relative) string { return r.Digest }},
	{Key: Key{"v", "versions and settings that differ from the default or from p: key, choice, key, choice", "v=om1.wait.oms.3"},
		read: (*Address).readSetup, write: func(r relative) string { return assignments(r.Setup.Against(r.base)) }},
	{Key: Key{"e", "the events, by code or long name. They follow the run of p, if there is one", "e=a1.a2.f1"},
		read: (*Address).readEvents, write: func(r relative) string { return r.Scenario.Codes(r.events) }},
	{Key: Key{"k", "the step that is shown. 0 is the start. Without k it is the last one", "k=14"},
		read: (*Address).readStep, write: relative.step,
		readWalk: (*Chapter).readStep, writeWalk: func(c Chapter) string { return c.step() }},
	{Key: Key{"a", "of two runs: how many steps each has taken in its own tail, after the last event", "a=3"},
		runs: true, read: (*Address).readTail, write: relative.tail},
	{Key: Key{"w", "the version of a second run to compare: a name, or written like v", "w=patched"},
		runs: true, read: (*Address).readSecond, write: func(r relative) string { return r.second(r.base) }},
	{Key: Key{presetKey, "a run of the report, with its version and its events", "p=report"},
		runs: true, read: (*Address).readPreset, write: func(r relative) string { return r.Preset }},
	{Key: Key{"b", "kept runs: each has the step where it leaves this one, and its events", "b=14.a2.s1"},
		runs: true, read: (*Address).readBranches, write: func(r relative) string { return r.printed() }},
	{Key: Key{"t", "the chapter to come back to. short. before it means the short version", "t=is-back"},
		runs: true, read: (*Address).readChapter, write: func(r relative) string { return r.left() }},
	{Key: Key{"x", "how the state is shown: a, b or diff for two runs, diagram, or key and a name to follow", "x=diagram"},
		read: (*Address).readLook, write: func(r relative) string { return r.Look.String() }},
	{Key: Key{"n", "in an opened file: only the variables and fields with one of these words in their name", "n=log-and-term"},
		runs: true, read: (*Address).readFilter, write: func(r relative) string { return spelled(r.Look.Filter) }},
	{Key: Key{"o", "in an opened file: changed shows only what has changed, and numbers pin those variables", "o=changed.2.5"},
		runs: true, read: (*Address).readShown, write: func(r relative) string { return r.Look.shown() }},
	{Key: Key{"h", "in a challenge: the number of hints. n means the answer \"nobody can do it\"", "h=2"},
		read: (*Address).readUsed, write: func(r relative) string { return r.Play.used() }},
	{Key: Key{"q", "a question: can this happen? Dots stand for slashes, and words for signs", "q=om1.bucket.b-is-present"},
		runs: true, read: (*Address).readQuestion, write: func(r relative) string { return spelled(r.Question) }},
	{Key: Key{"f", "with q: the step from which on it is asked; without it the start", "f=5"},
		runs: true, read: (*Address).readAskFrom, write: relative.askFrom},
	{Key: Key{"answer", "in a walkthrough: the answer to the question of the chapter", "answer=shown"},
		readWalk: (*Chapter).readAnswer, writeWalk: func(c Chapter) string { return c.Answer }},
	{Key: Key{"guess", "in a walkthrough: the answer that was given before the move", "guess=4b5a"},
		readWalk: (*Chapter).readGuess, writeWalk: func(c Chapter) string { return c.Guess }},
	{Key: Key{Key: taken}, note: func(value string) string { return TakenOff(takenFrom(value)) }},
	{Key: Key{Key: drawn}, note: saysDrawn},
	{Key: Key{Key: filed}, note: func(value string) string { return otherwiseFrom(value).String() }},
}

const presetKey = "p"

// partOf finds a part by its key.
func partOf(key string) (part, bool) {
	i := slices.IndexFunc(table, func(p part) bool { return p.Key.Key == key })
	if i < 0 {
		return part{}, false
	}
	return table[i], true
}

// ofState reports whether a key is a part of the address of a state.
func ofState(key string) bool {
	p, ok := partOf(key)
	return ok && p.read != nil
}

// isStamp reports whether a key speaks of the state that a link was made for.
func isStamp(key string) bool {
	p, _ := partOf(key)
	return p.stamp
}

// noteOf gives what words the value of a note; nil: the key is none.
func noteOf(key string) func(value string) string {
	p, _ := partOf(key)
	return p.note
}

// Keys lists the parts that somebody may write, in the order in which an address has them.
func Keys() []Key {
	var all []Key
	for _, p := range table {
		if p.note == nil {
			all = append(all, p.Key)
		}
	}
	return all
}

// Moving lists the parts that stay when another step of the run is shown.
func Moving() []string {
	var all []string
	for _, p := range table {
		if p.read != nil && !p.stamp {
			all = append(all, p.Key.Key)
		}
	}
	return all
}

// join gives the parts that speak of the state that a link was made for, or the others.
func (a Address) join(stamp bool) string {
	r := relative{Address: a}
	if !stamp {
		r.base, r.events = a.base()
	}
	var q parts
	for _, p := range table {
		if p.write != nil && p.stamp == stamp {
			q.put(p.Key.Key, p.write(r))
		}
	}
	return q.String()
}

// step is k: empty for the last one.
func (r relative) step() string {
	own := r.Schedule != nil && len(r.Schedule) == 0 && len(r.Scenario.Run) > 0 // without k it would be shown
	if r.Step == len(r.Schedule) && !own {
		return ""
	}
	return strconv.Itoa(r.Step)
}
