package etcd13766

import "interleave/engine"

// source is the folder of etcd's server at v3.5.2.
const source = "https://github.com/etcd-io/etcd/blob/99018a77bea9a9d29962e5169876c64e02739c52/server/"

var etcd = engine.System{
	Name:    "etcd",
	About:   "a replicated key-value store, in which Kubernetes keeps the state of a cluster",
	Tracker: "https://github.com/etcd-io/etcd/issues/{number}",
	TestBed: "an etcd cluster",
	Sources: map[string]string{
		"EtcdServer.applyEntryNormal":    source + "etcdserver/server.go#L2156",
		"store.Write":                    source + "mvcc/kvstore_txn.go#L78",
		"storeTxnWrite.End":              source + "mvcc/kvstore_txn.go#L113",
		"backend.run":                    source + "mvcc/backend/backend.go#L400",
		"batchTxBuffered.commit":         source + "mvcc/backend/batch_tx.go#L305",
		"backendHooks.OnPreCommitUnsafe": source + "etcdserver/server.go#L310",
		"backend.defrag":                 source + "mvcc/backend/backend.go#L433",
		"NewServer":                      source + "etcdserver/server.go#L330",
		"ReadConsistentIndex":            source + "etcdserver/cindex/cindex.go#L151",
	},
	Glossary: []engine.Term{
		{Name: "Apply", Means: "To execute the next committed entry of the WAL on one member; this changes the backend in memory, not yet on disk.", Class: "EtcdServer.applyEntryNormal"},
		{Name: "Backend", Means: "The database of a member; its writes collect in memory, in one batch transaction, until a backend commit.", Class: "backend"},
		{Name: "Backend commit", Means: "The step that puts the batch and the consistent index on disk together; by default a timer does it every 100 ms if the batch has a write.", Class: "batchTxBuffered.commit"},
		{Name: "Consistent index", Means: "The number of the last WAL entry that the backend is said to contain; a member skips all entries up to it.", Class: "consistentIndex"},
		{Name: "Defragmentation", Means: "Maintenance that rewrites the backend without its unused space; it first puts the open batch on disk.", Class: "backend.defrag"},
		{Name: "Invariant", Means: "A condition that must hold at every step of every run."},
		{Name: "Member", Means: "One server of an etcd cluster, with its own WAL and backend.", Class: "EtcdServer"},
		{Name: "Revision", Means: "A counter that starts at 1 and rises with each write, so members that have applied the same entries must agree on it.", Class: "store"},
		{Name: "WAL", Means: "The write-ahead log: the Raft entries that a member keeps on disk and replays after a restart; the newest may not be committed yet.", Class: "WAL"},
	},
}
