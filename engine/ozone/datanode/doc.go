// Package datanode has rules of Ozone datanodes. It has two parts, and a report uses one of them.
//
// The first part follows an SCM command until its work is done. The state context has the term of the leader
// and the command queue. The replication supervisor has its own queue, threads and tasks in flight.
// The work itself is one event.
//
// The second part is reconciliation. It has the replicas of a container with their blocks, chunks,
// BCSIDs and trees, and the task that repairs a replica from its peers. A report adds an SCM and an
// environment.
//
// Replicas, tasks and datanodes are comparable values. A method BlocksX returns why the event X cannot happen
// now, or the zero Reason if it can. The rules follow Ozone's master of 2026-08-23. Comments name the class if
// a rule is not obvious.
package datanode
