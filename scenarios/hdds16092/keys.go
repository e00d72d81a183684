package hdds16092

// maxLog is the most entries that a log has.
const maxLog = 5

// The keys of the bucket, as positions in names.keys.
const (
	tmp = iota
	final
)

var keyNames = [...]string{"tmp", "data"}

// blocks are what a key's row points to.
type blocks int8

const (
	none blocks = iota
	old
	fresh
)

var blockNames = [...]string{"absent", "old", "new"}

// row is a key in keyTable.
type row struct {
	blocks blocks
	update int8 // its updateID: the entry that has written it last
}

// names is what an OM knows of the bucket.
type names struct {
	keys   [2]row  // keyTable
	open   [2]bool // openKeyTable: a client writes the key
	doomed uint8   // deletedTable: bit b is set for blocks that are to be deleted
}

// request is what a log entry asks for.
type request struct {
	op  op
	key int8
}

type op int8

const (
	conf op = iota // of Ratis alone: a new leader's first entry
	createKey
	commitKey
	deleteKey
	renameKey // tmp gets the name data
	touchKey
)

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

// headline returns the request as an event names it: "CreateKey data".
func (r request) headline() string {
	switch r.op {
	case conf:
		return "the leader's CONF entry"
	case renameKey:
		return opNames[renameKey] + " tmp to data"
	}
	return r.String()
}

// says is the request in words: "create key data".
func (r request) says() string {
	switch r.op {
	case conf:
		return "a new leader's first entry"
	case renameKey:
		return "rename tmp to data"
	}
	return [...]string{createKey: "create key ", commitKey: "commit key ", deleteKey: "delete key ", touchKey: "set the times of key "}[r.op] + keyNames[r.key]
}

// blocksSays are the blocks of a key in words.
var blocksSays = map[string]string{"absent": "no key", "old": "old blocks", "new": "new blocks"}

// answer is the status of the response to a request.
type answer int8

const (
	noAnswer answer = iota
	ok
	notFound
	exists
	failed // no answer: the OM has terminated
)

var answerNames = [...]string{"-", "OK", "KEY_NOT_FOUND", "KEY_ALREADY_EXISTS", "-"}

// answerSays are the answers in words.
var answerSays = [...]string{"none yet", "OK", "KEY_NOT_FOUND", "KEY_ALREADY_EXISTS", "none yet"}

// run is a request as the apply thread runs it, entry i. None asks whether it has run
// before: it finds what it, and those after it, have left.
func (n *names) run(i int8, r request) answer {
	switch r.op {
	case createKey:
		return n.create(i, r.key)
	case commitKey:
		return n.commit(i, r.key)
	case deleteKey:
		return n.remove(i, r.key)
	case renameKey:
		return n.rename(i)
	case touchKey:
		return n.touch(i, r.key)
	}
	return noAnswer
}

// create lets a client write a key. Of one that exists the new row is a copy with
// another updateID (OMKeyRequest.prepareFileInfo).
func (n *names) create(i, key int8) answer {
	if n.keys[key].newer(i) {
		return failed
	}
	n.open[key] = true
	return ok
}

// newer reports whether a row cannot get the updateID of an entry: the new one must not
// be lower than the old one (WithObjectID.Builder.validate). Nothing catches that
// exception, so the OM ends (OzoneManagerStateMachine.runCommand).
func (r row) newer(i int8) bool { return r.blocks != none && r.update > i }

// commit makes a key of what a client has written (OMKeyCommitRequest.validateAndUpdateCache).
func (n *names) commit(i, key int8) answer {
	if !n.open[key] {
		return notFound
	}
	n.open[key], n.keys[key] = false, row{fresh, i}
	return ok
}

// remove deletes a key, and has the blocks deleted that its row points to
// (OMKeyDeleteRequest.validateAndUpdateCache).
func (n *names) remove(i, key int8) answer {
	k := &n.keys[key]
	switch {
	case k.blocks == none:
		return notFound
	case k.newer(i):
		return failed
	}
	n.doomed |= 1 << k.blocks
	*k = row{}
	return ok
}

// rename gives tmp the name data. It looks at the new name first
// (OMKeyRenameRequest.validateAndUpdateCache).
func (n *names) rename(i int8) answer {
	from, to := &n.keys[tmp], &n.keys[final]
	switch {
	case to.blocks != none:
		return exists
	case from.blocks == none:
		return notFound
	case from.newer(i):
		return failed
	}
	*to, *from = row{from.blocks, i}, row{}
	return ok
}

// touch sets the time of a key, and changes nothing else of its row
// (OMKeySetTimesRequest.validateAndUpdateCache).
func (n *names) touch(i, key int8) answer {
	k := &n.keys[key]
	switch {
	case k.blocks == none:
		return notFound
	case k.newer(i):
		return failed
	}
	k.update = i
	return ok
}
