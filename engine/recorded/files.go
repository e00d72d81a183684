package recorded

import (
	"context"
	"io"

	"interleave/engine/recorded/internal/read"
	"interleave/engine/recorded/stategraph"
)

type (
	// File is the name and the content of a file to be opened.
	File = read.File
	// GraphFile is a state graph with the name of its file.
	GraphFile = read.GraphFile
	// Options holds what [OpenWith] needs beside the files. The zero value opens them as new ones.
	Options = read.Options
	// Fields are the names of the fields of a log that say which process did what. Their method File returns them as
	// a file to be opened beside the log.
	Fields = read.Fields
	// FieldError is the error about a field that no line of a log has.
	FieldError = read.FieldError
	// Memory is the number of bytes that files take while they are read, and afterwards as a scenario.
	Memory = read.Memory
)

const (
	// MaxText is the number of bytes to which a file may unpack.
	MaxText = read.MaxText
	// MaxSpec is the number of bytes of a file in which a specification is looked for.
	MaxSpec = read.MaxSpec
	// PastedName is the name of a pasted text among other files. Alone, it has no name.
	PastedName = read.PastedName
)

// ErrOther is the error about a file of no known kind.
var ErrOther = read.ErrOther

// Known reports whether the kind of a file is recognized, even if only to explain why it cannot be opened.
// Every compressed file counts as known.
func Known(content []byte) bool { return read.Known(content) }

// IsConfigName reports whether a file is named like a configuration of TLC.
func IsConfigName(name string) bool { return read.IsConfigName(name) }

// Hash returns a hash of the files' bytes. The order of the files does not matter, except among state graphs.
// The hash is the ID of the files' scenario, unless more than their bytes decided its status or its lines.
func Hash(files []File) string { return read.Hash(files) }

// EstimateMemory returns an upper bound of what [OpenWith] takes, without parsing the files.
// It leaves out what is asked for through the option CheckMemory. It may stop counting when Reading
// exceeds limit, and its only error is that of ctx.
func EstimateMemory(ctx context.Context, files []File, limit int64) (Memory, error) {
	return read.EstimateMemory(ctx, files, limit)
}

// ReadFile reads a file for the option Large. If it is a state graph with more than [MaxText] bytes,
// packed or not, ReadFile parses it on the way and returns the graph in place of the content.
func ReadFile(ctx context.Context, r io.Reader, limits stategraph.Limits) (content []byte, graph *stategraph.Graph, err error) {
	return read.LargeFile(ctx, r, limits)
}
