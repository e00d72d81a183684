// Package read turns the files of TLC, Apalache, Quint and programs into runs and state graphs. A reader enters the
// lines that it uses into a [ledger], which names all others in warnings.
//
// [Files] is the entry point. It recognizes each file by its content, works out the ID, and hands over an [Input]: each
// [ParsedTrace] with its verdict, the state graphs, and the [Specs] beside them. [FirstRun] reads a single file. [Known],
// [Hash] and [EstimateMemory] look at files without parsing them, and [LargeFile] reads a graph that is too large to
// be kept.
//
// The package does not guess which keys of a trace are processes. It does find the processes and the messages of a log,
// because they decide the order of its lines.
//
// format.go lists the formats. edition.go says how earlier releases read a file, which their links rely on.
package read
