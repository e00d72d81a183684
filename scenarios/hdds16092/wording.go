package hdds16092

import (
	"fmt"

	"interleave/engine"
	"interleave/engine/ozone/om"
)

// withWording adds to each action its label, its command and its sentence.
func (m *model) withWording(actions []action) []action {
	wording := map[string]action{
		"apply":    {Label: "{0} applies the next entry", Says: m.describeApply},
		"commit":   {Label: "{0} flushes its double buffer", Says: m.describeCommit},
		"advance":  {Label: "{0} advances its applied index", Says: m.describeAdvance},
		"snapshot": {Label: "{0} begins a Ratis snapshot", Says: m.describeSnapshot},
		"write":    {Label: "{0} finishes its Ratis snapshot", Says: m.describeWrite},
		"stop":     {Label: "{0} begins to shut down", Says: m.describeStop},
		"end":      {Label: "{0} finishes shutting down", Brief: "finish shutdown"},
		"crash":    {Label: "{0} crashes"},
		"restart":  {Label: "{0} restarts", Says: m.describeRestart},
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
	{Actions: []string{"apply"}, Idle: "apply", Widest: "apply 2 again"},
	{Actions: []string{"commit", "advance"}, Idle: "flush", Widest: "advance to 4", OneAtATime: true},
	{Actions: []string{"snapshot", "write"}, Idle: "snapshot", Widest: "finish snapshot", OneAtATime: true},
	{Actions: []string{"stop", "end", "restart"}, Idle: "shut down", Widest: "finish shutdown", OneAtATime: true},
	{Actions: []string{"crash"}, Idle: "crash"},
}

var keyNames = [...]string{"tmp", "data"}

var blockNames = [...]string{"absent", "old", "new"}

var opNames = [...]string{"CONF", "CreateKey", "CommitKey", "DeleteKey", "RenameKey", "SetTimes"}

func (r request) String() string {
	switch r.op {
	case conf:
		return opNames[conf]
	case renameKey:
		return opNames[renameKey] + " tmp data"
	}
	return opNames[r.op] + " " + keyNames[r.key]
}

// eventText returns the request as an event names it: "CreateKey data".
func (r request) eventText() string {
	switch r.op {
	case conf:
		return "the leader's CONF entry"
	case renameKey:
		return opNames[renameKey] + " tmp to data"
	}
	return r.String()
}

// describe returns the request in plain words, such as "create key data".
func (r request) describe() string {
	switch r.op {
	case conf:
		return "a new leader's first entry"
	case renameKey:
		return "rename tmp to data"
	}
	verbs := [...]string{createKey: "create key ", commitKey: "commit key ", deleteKey: "delete key ", setTimes: "set the times of key "}
	return verbs[r.op] + keyNames[r.key]
}

// blockTexts has the words for each of blockNames.
var blockTexts = map[string]string{"absent": "no key", "old": "old blocks", "new": "new blocks"}

var answerNames = [...]string{"-", "OK", "KEY_NOT_FOUND", "KEY_ALREADY_EXISTS", "-"}

// answerTexts has the words for each answer.
var answerTexts = [...]string{"none yet", "OK", "KEY_NOT_FOUND", "KEY_ALREADY_EXISTS", "none yet"}

var phaseNames = [...]string{"UP", "STOPPING", "DOWN", "TERMINATED"}

// omWords returns the texts of an event of OM at[0]. Its sentence begins with that OM's name.
func omWords(at engine.At, brief, sentence string, values ...any) engine.Words {
	return engine.Words{Sentence: omArgs[at[0]].Name + " " + fmt.Sprintf(sentence, values...), Brief: brief}
}

func (m *model) describeApply(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	i := o.Handed + 1
	again := ""
	if !m.raftLog.At(i).Conf() && i <= o.Rows {
		again = " again"
	}
	return omWords(at, fmt.Sprintf("apply %d%s", i, again), "applies entry %d%s: %s", i, again, m.requests[i-1].eventText())
}

func (m *model) describeCommit(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	from := o.Flushed + 1
	for m.raftLog.At(from).Conf() {
		from++
	}
	if from == o.Executed {
		return omWords(at, fmt.Sprintf("flush %d", from), "flushes entry %d", from)
	}
	return omWords(at, fmt.Sprintf("flush %d–%d", from, o.Executed), "flushes entries %d to %d in one batch", from, o.Executed)
}

func (m *model) describeAdvance(s *state, at engine.At) engine.Words {
	o := s.oms[at[0]]
	o.Advance(&m.flows[at[0]])
	return omWords(at, fmt.Sprintf("advance to %d", o.Applied), "advances its applied index to %d", o.Applied)
}

func (m *model) describeSnapshot(s *state, at engine.At) engine.Words {
	return omWords(at, "snapshot", "begins a Ratis snapshot at index %d", s.oms[at[0]].SnapshotIndex())
}

func (m *model) describeWrite(s *state, at engine.At) engine.Words {
	o := s.oms[at[0]]
	o.Write(m.snapshotRule(&o, at[0]))
	if before := s.oms[at[0]].Index; o.Index != before {
		return omWords(at, fmt.Sprintf("write index %d", o.Index), "overwrites transaction index %d with the snapshot's %d", before, o.Index)
	}
	return omWords(at, "finish snapshot", "finishes the snapshot and keeps transaction index %d", o.Index)
}

func (m *model) describeStop(s *state, at engine.At) engine.Words {
	o := &s.oms[at[0]]
	if !o.takesLastSnapshot() {
		return omWords(at, "shut down", "begins to shut down, without a Ratis snapshot")
	}
	return omWords(at, "shut down", "begins to shut down, with a Ratis snapshot at index %d", o.SnapshotIndex())
}

func (m *model) describeRestart(s *state, at engine.At) engine.Words {
	return omWords(at, "restart", "restarts from transaction index %d", s.oms[at[0]].Index)
}

// The log lines of the modelled classes, in the words of Ozone's source. Where they
// print an id or a time that the model does not have, … stands.

// logApplied records what Ozone logs when OM x applies entry i with the answer a.
func (m *model) logApplied(x, i int8, a answer, r *engine.Recorder) {
	if r == nil {
		return
	}
	name := omArgs[x].Name
	req := m.requests[i-1]
	switch key := keyNames[req.key]; {
	case a == illegalArgument:
		r.Note(name, "IllegalArgumentException: Trying to set updateID to %d which is not greater than the current value", i)
		r.Log(name, engine.Error, "OzoneManagerStateMachine", "Terminating with exit status 1: Request … failed with exception")
	case req.op == setTimes:
		r.Log(name, engine.Debug, "OMKeySetTimesRequest", "Set mtime: … to path: %s success!", key)
	case req.op == createKey:
		r.Log(name, engine.Debug, "OMKeyCreateRequest", "Key created. Volume:v, Bucket:b, Key:%s", key)
	case req.op == deleteKey && a == ok:
		r.Log(name, engine.Debug, "OMKeyDeleteRequest", "Key deleted. Volume:v, Bucket:b, Key:%s", key)
	case req.op == deleteKey:
		r.Log(name, engine.Error, "OMKeyDeleteRequest", "Key delete failed. Volume:v, Bucket:b, Key:%s.", key)
	case req.op == renameKey && a != ok:
		r.Log(name, engine.Error, "OMKeyRenameRequest", "Rename key failed for volume:v bucket:b fromKey:tmp toKey:data. Exception: %s.",
			map[answer]string{keyNotFound: "Key not found /v/b/tmp", keyAlreadyExists: "Key already exists data"}[a])
	}
}

// termIndexText returns entry i with its term, as Ozone prints it.
func (m *model) termIndexText(i int8) string {
	if i == 0 {
		return "<INITIAL_VALUE>"
	}
	return fmt.Sprintf("(t:%d, i:%d)", m.raftLog.At(i).Term, i)
}

// logSnapshot records the line of o, which is OM x, after a snapshot that had read the given index.
func (m *model) logSnapshot(o *replica, x, read int8, r *engine.Recorder) {
	if r == nil {
		return
	}
	if read == om.Kept || m.snapshotRule(o, x) == om.SnapshotOrdered {
		read = o.Index
	}
	r.Log(omArgs[x].Name, engine.Info, "OzoneManagerStateMachine", "%s: taking snapshot. applied = %s, skipped = %d, notified = %s, current snapshot index = %s, took … ms",
		omArgs[x].Name, m.termIndexText(o.Applied), o.Skipped, m.termIndexText(o.Notified), m.termIndexText(read))
}

func (m *model) logRestart(x, at int8, r *engine.Recorder) {
	if r == nil {
		return
	}
	if at == 0 {
		r.Log(omArgs[x].Name, engine.Info, "OzoneManagerStateMachine", "TransactionInfo not found in OM DB.")
		return
	}
	const format = "LastAppliedIndex is set from TransactionInfo from OM DB as %s"
	r.Log(omArgs[x].Name, engine.Info, "OzoneManagerStateMachine", format, m.termIndexText(at))
}

// noteRefusedSnapshot records that OM x shuts down without a snapshot, because that would have to wait.
func noteRefusedSnapshot(x int8, r *engine.Recorder) {
	r.Note(omArgs[x].Name, "the last Ratis snapshot would have to wait, and fails: OzoneManager is already stopped")
}
