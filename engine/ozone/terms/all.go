package terms

import "slices"

// All lists the terms by their names.
func All() []Term {
	return slices.Concat(replicationTerms(), ozoneManagerTerms(), datanodeAndSCMTerms())
}

// replicationTerms returns the terms of replication, which any reader of a
// report needs.
func replicationTerms() []Term {
	return []Term{
		{"Apply", "To execute a committed log entry on one replica, in log order; an OM writes the result to RocksDB later.", "OzoneManagerStateMachine"},
		{"Checkpoint", "A copy of a whole RocksDB at one moment, which a replica that is far behind installs in place of the log entries it has missed.", "OmRatisSnapshotProvider"},
		{"Commit", "To make a log entry final; a leader commits an entry of its own term once a majority has it, and with it all earlier entries.", "RaftServerImpl"},
		{"Configuration entry", "A log entry that lists the members of the Raft group; it is written at each membership change, and by each new leader as its startup entry.", ""},
		{"Follower", "A replica that receives its log entries from the leader, and applies them as the leader does.", "RaftServerImpl"},
		{"Invariant", "A condition that must hold at every step of every run.", ""},
		{"Leader", "The one replica that, for a term, takes the clients' writes and decides their order in the log.", "LeaderStateImpl"},
		{"Log", "The numbered list of requests that each replica applies in order; the newest may not be committed yet.", "RaftLog"},
		{"Log purge", "The removal of the log's beginning after a Ratis snapshot; a follower that needs what its leader has purged installs a checkpoint.", ""},
		{"Majority", "More than half of the replicas of a ring; any two majorities have a replica in common.", "LeaderStateImpl"},
		{"Ratis", "The Raft library that Ozone uses: it replicates the log of a ring and elects its leader.", "RaftServerImpl"},
		{"Ratis snapshot", "A record of the log index up to which a replica's state is on disk, so that Ratis may purge the log before it.", "OzoneManagerStateMachine"},
		{"ReadIndex", "Usually the leader's commit index when a linearizable read arrives; to see all earlier writes, the read waits until that index counts as applied.", ""},
		{"Ring", "The replicas of one service that share a Raft log.", "RaftConfiguration"},
		{"RocksDB", "The database on local disk in which a replica keeps its tables; it survives a restart.", "RDBStore"},
		{"Term", "The number of a leader's period in office: it rises with each election, and a higher term makes older leaders stale.", "RaftServerImpl"},
	}
}

// ozoneManagerTerms returns the terms of the Ozone Manager.
func ozoneManagerTerms() []Term {
	return []Term{
		{"Applied index", "The last entry that an OM reports to Ratis as applied; it is kept in memory and, despite its name, passes a write only once that is flushed.", ""},
		{"Apply queue", "Where committed writes wait for the one thread of an OM that applies them; Ratis counts a write as applied once it is queued.", ""},
		{"Bootstrap", "To add an Ozone Manager to a ring that is running.", "OzoneManager"},
		{"Bucket", "A named collection of keys, as in Amazon S3; a key is what Ozone calls a stored file or object.", ""},
		{"Delete marker", "A cache entry without a value, also called a tombstone: the key is deleted, though RocksDB may still have its row.", "CacheValue"},
		{"DeleteBucket", "The request that deletes a bucket; an empty bucket with a snapshot that is not purged gives CONTAINS_SNAPSHOT.", "OMBucketDeleteRequest"},
		{"Double buffer", "Where applied entries wait to be flushed: one of its two lists collects them while the other is written to RocksDB.", "OzoneManagerDoubleBuffer"},
		{"Eviction", "The removal of cache entries some time after their log entries are flushed; a full cache evicts only delete markers.", "PartialTableCache"},
		{"Flush", "To write applied entries from the double buffer to RocksDB, batch by batch; each OM does this at its own pace.", "OzoneManagerDoubleBuffer"},
		{"Full cache", "A table cache that holds every key of its table, so that a lookup needs no disk read.", "FullTableCache"},
		{"Leader status", "What an OM says of itself: whether it leads, and whether it is ready to serve clients.", ""},
		{"Ozone Manager", "OM for short: the server of Apache Ozone that keeps track of volumes, buckets, keys and snapshots, usually as three replicas.", "OzoneManager"},
		{"Partial cache", "A table cache that holds only recently written keys, so that a lookup of any other key reads RocksDB.", "PartialTableCache"},
		{"Peer list", "The other OMs that an Ozone Manager knows of; its snapshot provider keeps a separate copy.", "OMNodeDetails"},
		{"Purge", "The request with which a background service removes the row of a deleted snapshot.", ""},
		{"Snapshot", "A read-only image of a bucket at one moment; the bucket cannot be deleted until its snapshots are deleted and purged.", "SnapshotInfo"},
		{"Snapshot provider", "The part of an OM that downloads a checkpoint from the leader; it has its own copy of the peer list.", ""},
		{"Table cache", "The memory in front of a RocksDB table, where an OM keeps applied changes before it flushes them.", ""},
		{"Transaction index", "The log index that an OM stores in RocksDB with each flush; after a restart it applies the log from the next entry on.", ""},
		{"UpdateID", "The log index that an update stores in a volume, a bucket or a key; an attempt to lower it can terminate the OM.", "WithObjectID"},
	}
}

// datanodeAndSCMTerms returns the terms of datanodes and of the Storage
// Container Manager.
func datanodeAndSCMTerms() []Term {
	return []Term{
		{"BCSID", "Block commit sequence ID: the log index of the newest commit in a block or a container replica; a container's BCSID claims the earlier commits of all its blocks.", "BlockData"},
		{"Block", "A part of a key's data, stored in one container as a list of chunks.", "BlockData"},
		{"Chunk", "A range of bytes of a block, with its checksums; reconciliation pulls data chunk by chunk.", "ChunkInfo"},
		{"Command", "A task for a datanode, such as to reconcile or replicate a container, which SCM sends in the response to a heartbeat.", "SCMCommand"},
		{"Container", "The unit in which Ozone replicates blocks; usually several datanodes each hold a replica.", "KeyValueContainer"},
		{"Container replica", "One datanode's instance of a container, with its own state and BCSID.", "ContainerReplica"},
		{"Datanode", "A server that stores containers and reports them to SCM.", "HddsDatanodeService"},
		{"Duplicate", "A command that equals a task which is still queued or running on the datanode.", ""},
		{"Force close", "A command of SCM that closes a QUASI_CLOSED container replica without the agreement of the other replicas.", "CloseContainerCommandHandler"},
		{"Heartbeat", "The message that a datanode sends to SCM at regular intervals; the response carries SCM's commands.", "HeartbeatEndpointTask"},
		{"Merkle tree", "A tree of checksums of blocks and chunks, by which replicas find out where they differ.", "ContainerMerkleTreeWriter"},
		{"Peer", "Another server that has a replica of the same data.", ""},
		{"QUASI_CLOSED", "The state of a container replica that takes no more client writes, but may lack commits that other replicas have.", "KeyValueContainer"},
		{"Reconciliation", "The repair in which a datanode compares its container replica with those of its peers, and pulls the chunks that it lacks.", "KeyValueHandler"},
		{"Replication manager", "The part of SCM that sends commands for containers with too few or too many replicas.", "ReplicationManager"},
		{"Replication supervisor", "The part of a datanode that queues tasks to reconcile, replicate or reconstruct a container, and runs them on its threads.", ""},
		{"Scanner", "The part of a datanode that checks a replica's chunks against its metadata.", ""},
		{"SCM", "Storage Container Manager: the server that tracks the replicas of all containers and sends commands to datanodes.", "StorageContainerManager"},
		{"UNHEALTHY", "The state that a datanode gives a container replica, for example after finding a corrupt chunk or failing a write.", "KeyValueContainer"},
	}
}
