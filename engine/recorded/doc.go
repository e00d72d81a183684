// Package recorded opens what other tools have written: traces of TLC, Apalache and Quint, state
// graphs of TLC, and logs of programs. Each line of a file is used, is known chatter of its tool, or is
// counted in a warning.
//
// This package makes scenarios, whose machines step through a trace or a graph. Begin with open.go. Four packages
// below internal do the rest:
//
//   - trace holds the states and steps of a run. The other three import it.
//   - read turns files into runs and graphs.
//   - infer guesses the processes and messages of a trace. It does not import read, nor does read import it.
//   - draw makes the diagram and the cells from a trace and that guess.
//
// # Names of steps
//
// A step has the name of its action, or else a name that is taken from a variable. All outputs
// show that name. Some names say nothing: "Next", "step", and the name of a group of actions. A name is a
// group's if it begins with MCNext, or if it begins with Next and TLC reports it at several places in the
// source. Such a name is replaced by a description of the change that ranks first.
// The box of the step's changes has the same order:
//
//  1. at the failure only: what the violated property reads, if its specification was opened
//  2. a message that is sent, received, lost or duplicated
//  3. a change of role
//  4. what the violated property reads
//  5. a process's own values
//  6. shared values
//
// Within each of the last three, counters come last. In a shared variable, a counter is a number that is the
// whole variable or a field of a record.
//
// In a graph without labels, pages also give an edge the name that the trace beside it has for that step.
//
// # Traces
//
// Beside a trace, a graph or a log, the commands and pages leave out the side files that [OpenWith] points
// out. These are files of no known kind, and TLC's .cfg, _TTrace_….bin and _liveness.dot. A file counts as a
// damaged trace or log instead if its compression or its JSON is broken, or if it is named like one: .ndjson,
// .jsonl or .itf.json.
//
// A trace opens without the graph beside it if they share no variable, and no path through the graph has the names
// of its actions. If they only share no variable, as with some uses of ALIAS, the graph stays and a notice says so.
//
// Two traces open together only if they are the same run, such as TLC's output and its JSON. A module with
// another run is only named.
// Apalache's loops are recognized, and its internal variables are hidden by default. A first state
// that has only its constants is no part of the run. A picture that
// the specification draws in SVG appears above the nodes.
//
// Each process is a node. So are other participants, such as clients, if a variable has one record
// for each. These cases need more evidence, and [OtherProcesses] offers the other reading:
//
//   - Keys that never act, as in Read(s1, x), belong to a store if they have names such as k1, or if their
//     records have only fields such as value and version.
//   - The fields that several records share are no processes if one has a name such as term.
//   - A sequence of fixed length holds numbered processes if its records have their own logs, and two
//     of those begin with the same entry.
//   - Keys that come or go are processes if the trace has no others, and if several of them exist from the
//     start, have several variables, and act. A node has no values while it is absent, and is not compared
//     with the others.
//
// In the keys of cells, "shared" means the global variables, so a process of that name has the key "shared-(2)".
//
// If all steps are unlabelled or called step or Next, their names come from a variable such
// as action, step_name, recorder.pc or the last entry of trace. In a state graph, that variable must
// hold the last action. Links do not depend on these names.
//
// A set, sequence, bag or per-round set is taken for messages if any of these applies:
//
//   - Its records name a receiver in a field such as to, dst or mdest.
//   - It is shared, and its name has a whole word such as msgs or network.
//   - Each process or pair has one, and somebody other than the receiver fills it, or the receiver
//     empties it. It also needs a sender field, or a word such as inbox, chan or queue in its name. What
//     a process adds to its own collection, such as a counted vote, is no message.
//   - It holds typed records for each pair of processes of one kind, and some step removes records.
//
// Beside a network that shrinks, a shared collection that only grows with it is an archive, if its
// members come from that network or have no receiver. It holds no messages.
//
// A message is:
//
//   - received if its receiver removes it or has it as an action's argument, if it enters a variable such
//     as received, or if it moves from the network into any variable of its receiver. One that stays in
//     the network is received by each process that copies some of its content, unless another message
//     fits as well. Equal numbers count only in an action such as Receive. One that leaves the network
//     is also received if its receiver answers, an action such as ReceiveJoin names its type, or a
//     step of no process copies some of its content into a shared variable.
//   - lost if an action such as Drop or Crash removes it, a counter such as drops changes with it, its
//     count in a bag is negative, or it enters a variable such as lost.
//   - discarded if it leaves the network without a sign of either.
//   - not sent yet while it is in a variable such as pendingMessages, from which its sender moves it to
//     the network.
//
// # Rows
//
// Processes stand in rows with their sequences and numbered slots, also those inside a record. One
// of a fixed length is a tuple, unless it has only records, or placeholders such as Nil. Among
// members of different types, those count only if every position has one at some time. Positions
// are no longer compared once a sequence has lost its front: its last entries have moved forward, or
// it has shrunk while a value such as snapshotIndex advanced, or it has shrunk and now begins with an
// entry that another process has further back.
//
// # Logs
//
// A log has one JSON object per line, or is an array of objects. The process of a line is in a field such as node.
// Otherwise it is tid if the lines also have start, or the name of the file. These rules keep nodes apart:
//
//   - A field with one value loses to one with several, and then to the prefix, which is the text before the object.
//     But a field such as node does not lose to peer or id, nor to any field if messages have its value as an end.
//   - A field such as pid or thread loses to a host's name or a prefix if several nodes share one of its values.
//   - If nothing else names a node, thread_id, threadId, goroutine or tid does. A tid with many values that have only
//     a few lines each is taken for a transaction.
//
// A word of the prefix names the node if its value comes back after another value. Times, levels, directions such as
// send, and all words after a level or a direction name none. If nodes follow each other in blocks, or if a second word
// splits them further, the word needs the mark of a tool: "n1 |", "[pod/n1/raft]", "n1 raft[812]:", or "n1:" at the
// start of the line. A warning names a word that remains unclear, and the process "@prefix" takes that word too.
//
// A line changes the values of its own process, or those of the whole system if the reader chooses no processes. A
// warning names that choice if a field has an entry for each process, and the lines agree on the entries of others.
// A field that a line omits keeps its previous value, except for error, result, and a message's sender and receiver.
//
// A message is an object with a sender and a receiver, or a line with fields such as from, to or
// to_node_id. Other fields, such as snd and rcv, are guessed from values that name processes, unless a
// field such as to exists. Both ends may be in the same field, such as peer. Each receive is paired with
// the oldest send whose ends and common fields match. A line with src and dest but no node is a message
// that arrives at once. The receiver may be a list, the sender itself, or one of *, all and broadcast. If the log has
// receipts of messages to all, those go only to the processes that ever send or receive one.
//
// Logs of several nodes are merged into one run. A single log whose timestamps jump backwards, as after
// cat, is sorted the same way, with a warning:
//
//   - The timestamp is a date or a number, before the object or in a field such as ts, time, timestamp,
//     or start beside tid. The fields lamport and clock work too, and so does a vector clock in vc,
//     which can even sort a shuffled log.
//   - Each process's lines stay in order, and sends precede their receives, with a warning if that
//     overrides a timestamp. Ties are broken by the name of the process.
//   - A single log is not sorted if time goes backwards within one process, or if clock skew explains
//     the jumps. A warning names the line.
//   - Files of the same process must be consecutive in time, like rotated logs.
package recorded
