package read

import "interleave/engine/recorded/stategraph"

// Options holds what [Files] needs beside the files. The zero value opens them as new ones.
type Options struct {
	// Large are state graphs that were read from files too large to be kept.
	Large []GraphFile
	// StoredAs is the hash in the ID under which a store has the files. They keep that ID, and
	// open even if they would be refused as new ones. A trace in ITF also keeps its verdict.
	StoredAs string
	// CheckMemory is called before the reader takes more memory than the file's size suggests. For example, a state
	// that names only one variable is filled up with all the others. If it returns an error, reading ends with that
	// error. It may be nil.
	CheckMemory func(more Memory) error
	// NoteEarlierHash is called with each other hash under which an earlier release may have stored
	// the files. Each is valid as StoredAs. It may be nil.
	NoteEarlierHash func(hash string)
}

// GraphFile is a state graph with the name of its file.
type GraphFile struct {
	Name  string
	Graph *stategraph.Graph
}

// readOptions holds the options of one attempt to read files.
type readOptions struct {
	edition     edition
	isLenient   bool // the files are stored, so the limits and checks of new files do not apply
	fields      Fields
	checkMemory func(more Memory) error
}

// source is the input of a reader: a cleaned file, and the options for reading it.
type source struct {
	document
	readOptions
	name   string  // for notices; empty if no other file is opened with it
	isSpec bool    // its modules are used as the specification
	lines  *ledger // is new for each reading
}
