package kafkakip101

import "interleave/engine"

// The folders of Kafka's broker at the tags 0.10.2.1 and 0.11.0.0.
const (
	source010 = "https://github.com/apache/kafka/blob/e89bffd6b2eff799713f560074c657f3f522cd85/core/src/main/scala/kafka/"
	source011 = "https://github.com/apache/kafka/blob/e18335dd953107a61d89451932de33d33c0fd207/core/src/main/scala/kafka/"
)

var functions = map[string]string{
	"produce": "Partition.appendRecordsToLeader → Partition.maybeIncrementLeaderHW",
	"request": "AbstractFetcherThread.doWork",
	"receive": "ReplicaManager.fetchMessages → ReplicaFetcherThread.processPartitionData",
	"shrink":  "Partition.maybeShrinkIsr",
	"elect":   "OfflinePartitionLeaderSelector.selectLeader → Partition.makeLeader",
	"restart": "ReplicaManager.makeFollowers",
}

var kafka = engine.System{
	Name:    "Kafka",
	Title:   "Apache Kafka",
	About:   "a distributed log of records, which producers write and consumers read",
	TestBed: "a Kafka cluster",
	Sources: map[string]string{
		"Partition.appendRecordsToLeader":             source010 + "cluster/Partition.scala#L437",
		"Partition.maybeIncrementLeaderHW":            source010 + "cluster/Partition.scala#L361",
		"Partition.maybeShrinkIsr":                    source010 + "cluster/Partition.scala#L387",
		"Partition.makeLeader":                        source010 + "cluster/Partition.scala#L159",
		"ReplicaManager.fetchMessages":                source010 + "server/ReplicaManager.scala#L461",
		"ReplicaManager.makeFollowers":                source010 + "server/ReplicaManager.scala#L854",
		"ReplicaFetcherThread.processPartitionData":   source010 + "server/ReplicaFetcherThread.scala#L116",
		"OfflinePartitionLeaderSelector.selectLeader": source010 + "controller/PartitionLeaderSelector.scala#L53",
		"AbstractFetcherThread.doWork":                source011 + "server/AbstractFetcherThread.scala#L101",
	},
	Glossary: []engine.Term{
		{Name: "Broker", Means: "One server of a Kafka cluster; here each has a replica of the same partition.", Class: "KafkaServer"},
		{Name: "Epoch request", Means: "A request in which a follower asks the leader where the follower's latest epoch ends.", Class: "OffsetsForLeaderEpochRequest"},
		{Name: "Fetch", Means: "A follower's request for the records from an offset on; it also tells the leader that the follower has all earlier records.", Class: "FetchRequest"},
		{Name: "High watermark", Means: "The offset below which a broker knows that all brokers of the ISR have the records.", Class: "Replica.highWatermark"},
		{Name: "Invariant", Means: "A condition that must hold at every step of every run."},
		{Name: "ISR", Means: "The in-sync replicas: the brokers that must have a record before it is acknowledged with acks=all; a clean election chooses one of them.", Class: "Partition.inSyncReplicas"},
		{Name: "Leader epoch", Means: "A number that rises with each election; since KIP-101 each record has the epoch in which it was written.", Class: "LeaderEpochFileCache"},
		{Name: "Offset", Means: "The position of a record in the log, from 0.", Class: "Log"},
		{Name: "Truncate", Means: "To delete the end of a log, from an offset on.", Class: "Log.truncateTo"},
	},
}
