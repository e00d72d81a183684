// Package cluster models nodes that exchange messages and crash. The author writes what a node does
// and shows. The package adds the network, the faults with their bounds, the cells and the diagram.
//
// A model has three types. N is the state of one node, and M is a message. G is the state outside the nodes, such as
// what a client knows. They consist of integers, booleans, arrays, [List] and [Set]. A [Spec] has the
// rules, and its functions get a [Turn]: the state as one node sees it.
//
// # Generated events
//
// Messages wait on links, one in each direction between two nodes, and can be delayed for any time.
// A fault has events only if the scenario has its setting, which is its bound for one run.
//
//	code     event                                          setting
//	d2-1     node 2 receives the oldest message of node 1
//	l2-1     that message is lost                           Losses
//	u2-1     that message is duplicated                     Duplicates
//	o2-1-3   the third message overtakes the older ones     Reorders
//	x2, r2   node 2 crashes, and restarts                   Crashes
//
// Receiving and restarting are fair, and no fault is. A message to a node that is down waits for
// the restart, or is lost without counting towards the bound. [Spec.Connections] changes that.
//
// # Bounds
//
// Nothing is dropped silently. If a list, a set or a link is too small, the model fails with its
// name and the events that lead there.
package cluster
