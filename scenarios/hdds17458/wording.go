package hdds17458

import (
	"fmt"
	"slices"

	"interleave/engine"
	"interleave/engine/ozone/om"
	"interleave/engine/scene"
)

// withWording adds to each action its label, its command and its sentence.
func (m *model) withWording(actions []action) []action {
	wording := map[string]action{
		"apply":        {Label: "{0} applies the next entry", Says: m.describeApply},
		"resume":       {Label: "{0} stops waiting", Says: m.describeResume},
		"swap":         {Label: "{0} starts to flush", Says: describeSwap},
		"flush":        {Label: "{0} flushes its next batch", Says: m.describeFlush},
		"evict":        {Label: "{0} evicts a flushed batch from its cache", Says: describeEvict},
		"idle":         {Label: "{0} finds nothing more to flush", Brief: "end flush"},
		"pause":        {Label: "{0} pauses its flush thread", Brief: "pause flush"},
		"unpause":      {Label: "{0} resumes its flush thread", Brief: "resume flush"},
		"open-reader":  {Label: "{0} opens snapshot s1 for a reader", Brief: "open reader"},
		"close-reader": {Label: "{0} closes snapshot s1 for its reader", Brief: "close reader"},
		"crash":        {Label: "{0} crashes"},
		"restart":      {Label: "{0} restarts"},
		"elect":        {Label: "{0} becomes the leader"},
		"read":         {Label: "{0} answers a client that asks for bucket b", Brief: "read bucket"},
		"install":      {Label: "{1} installs a checkpoint from {0}", Brief: "copy to {1}"},
	}
	for i := range actions {
		a := &actions[i]
		w := wording[actions[i].Name]
		a.Label = w.Label
		a.Brief = w.Brief
		a.Says = w.Says
	}
	return actions
}

// eventKinds groups the actions into the buttons that the diagram shows on a node.
var eventKinds = []engine.EventKind{
	{Actions: []string{"apply", "resume", "restart"}, Idle: "apply", Widest: "finish 4", OneAtATime: true},
	{
		Actions:       []string{"swap", "flush", "idle", "unpause"},
		Idle:          "flush",
		Widest:        "start flush",
		IdleAction:    dueFlushAction,
		IdleByAction:  map[string]string{"swap": "flush", "flush": "flush"},
		ShortByAction: map[string]string{"swap": "flush", "flush": "finish", "idle": "end", "unpause": "resume"},
	},
	{Actions: []string{"evict"}, Idle: "evict", Widest: "evict 1–3", ShortByAction: map[string]string{"evict": "evict"}},
	{
		Actions:       []string{"open-reader", "close-reader"},
		Idle:          "reader",
		Widest:        "close reader",
		OneAtATime:    true,
		ShortByAction: map[string]string{"open-reader": "open", "close-reader": "close"},
	},
	{Actions: []string{"elect"}, Idle: "elect"},
	{Actions: []string{"install"}, Idle: "install", Widest: "copy to om2", ShortByAction: map[string]string{"install": "copy"}},
	{Actions: []string{"read"}, Idle: "read", Widest: "read bucket", ShortByAction: map[string]string{"read": "read"}},
	{Actions: []string{"pause"}, Idle: "pause", Widest: "pause flush", ShortByAction: map[string]string{"pause": "pause"}},
	{Actions: []string{"crash"}, Idle: "crash"},
}

// dueFlushAction returns the stage of a flush that an OM must take next. A disabled Flush says what blocks that stage.
func dueFlushAction(node scene.Node) string {
	hasBatch := func(p scene.Place) bool { return p.Title == om.PlaceFlushing && len(p.Items) > 0 }
	if slices.ContainsFunc(node.Places, hasBatch) {
		return "flush"
	}
	return "swap"
}

func (m *model) describeApply(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	i := o.Applied + 1
	if o.Waits(&m.rules[at[0]]) {
		return entryWords("begin", "om%d starts %s and waits for a flush", i, i, at)
	}
	return m.entryWordsWithRequest("apply", "om%d applies %s", i, i, at)
}

func (m *model) describeResume(s *state, at engine.At) engine.Words {
	i := s.oms[at[0]].Applied + 1
	return m.entryWordsWithRequest("finish", "om%d stops waiting and finishes %s", i, i, at)
}

func describeSwap(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	words := entryWords("", "om%d starts to flush %s", o.Swapped+1, o.Applied, at)
	words.Brief = "start flush"
	return words
}

func (m *model) describeFlush(s *state, at engine.At) engine.Words {
	from, to := s.oms[at[0]].Head(&m.rules[at[0]])
	return m.entryWordsWithRequest("flush", "om%d flushes %s", from, to, at)
}

func describeEvict(s *state, at engine.At) engine.Words {
	from, to := s.oms[at[0]].Oldest()
	return entryWords("evict", "om%d evicts %s from its cache", from, to, at)
}

// entryWordsWithRequest is like entryWords, but adds the request to the sentence if there is only
// one entry: "om1 flushes entry 3: SnapshotPurge s1", but "om1 flushes entries 4 to 5".
func (m *model) entryWordsWithRequest(brief, sentence string, from, to int8, at engine.At) engine.Words {
	w := entryWords(brief, sentence, from, to, at)
	if from == to {
		w.Sentence += ": " + m.log.At(from).String()
	}
	return w
}

// entryWords returns the texts for an event of OM at[0] on the log entries in the range [from, to].
// The format sentence, "om%d flushes %s", becomes "om1 flushes entries 4 to 5", and brief, "flush",
// becomes "flush 4–5".
func entryWords(brief, sentence string, from, to int8, at engine.At) engine.Words {
	numbers := fmt.Sprint(from)
	if from != to {
		numbers = fmt.Sprintf("%d–%d", from, to)
	}
	return engine.Words{
		Sentence: fmt.Sprintf(sentence, at[0]+1, engine.Entries(int(from), int(to))),
		Brief:    brief + " " + numbers,
	}
}

// recordRead records the answer of OM k to a client's read, as a message.
func recordRead(r *engine.Recorder, k int8, result readResult) {
	r.Message(omArgs[k].Name, "client", [...]string{bucketFound: "bucket b exists", bucketNotFound: "BUCKET_NOT_FOUND"}[result])
}

// recordCheckpoint records the transfer of a checkpoint between two OMs, as a message.
func recordCheckpoint(r *engine.Recorder, from, to int8) {
	r.Message(omArgs[from].Name, omArgs[to].Name, "checkpoint")
}

// disagreementReason returns the reason for OM x having answered log entry i with the first answer,
// and OM y with the second. x and y count from 0.
func (m *model) disagreementReason(i, x, y int, first, second om.Answer) engine.Reason {
	wrong := m.omToHighlight(i, x, y, first)
	if m.log.At(int8(i)).Op == om.DeleteBucket {
		switch {
		case first == om.OK && second == om.ContainsSnapshot:
			return engine.Because("The replicas have diverged: om{1} deleted the bucket, om{2} refused"+highlightAnswerOf3, i, x+1, y+1, wrong+1)
		case first == om.ContainsSnapshot && second == om.OK:
			return engine.Because("The replicas have diverged: om{1} deleted the bucket, om{2} refused"+highlightAnswerOf3, i, y+1, x+1, wrong+1)
		}
	}
	return engine.Because("The replicas have diverged: entry {0} returned {2:answer} on om{1}, {4:answer} on om{3}"+highlightAnswerOf5,
		i, x+1, int(first), y+1, int(second), wrong+1)
}

// wrongAnswerReason returns the reason for OM k, counted from 0, having answered the DeleteBucket
// at log entry i with the answer a instead of the expected one.
func wrongAnswerReason(i, k int, expected, a om.Answer) engine.Reason {
	switch {
	case expected == om.OK && a == om.ContainsSnapshot:
		return engine.Because("om{1} returned CONTAINS_SNAPSHOT, although the last snapshot is purged"+highlightAnswer, i, k+1)
	case expected == om.ContainsSnapshot && a == om.OK:
		return engine.Because("om{1} deleted a bucket that has a snapshot"+highlightAnswer, i, k+1)
	}
	const text = "om{1} returned {2:answer} for entry {0}, where the log implies {3:answer}" + highlightAnswer
	return engine.Because(text, i, k+1, int(a), int(expected))
}

// missingBucketReason returns the reason for the OMs a and b, counted from 0, having different
// buckets in RocksDB. It names first the one that has more.
func missingBucketReason(s *state, a, b int) engine.Reason {
	x, y := s.oms[a].Bucket.DB, s.oms[b].Bucket.DB
	if y[om.BucketB]+y[om.BucketC] > x[om.BucketB]+x[om.BucketC] {
		a, b = b, a
	}
	return engine.Because("After flushing the same entries, om{0} has the bucket in RocksDB and om{1} does not"+highlightBuckets, a+1, b+1)
}
