package recorded

import (
	"context"
	"slices"

	"interleave/engine"
)

// Input is what the files that are opened together contain: runs, state graphs, or both.
type Input struct {
	hash     string // identifies the files and how they were read
	isReread bool   // the hash is that of an earlier reading, which may have had other steps

	traces []*Trace // the runs of one file, or the single run of all logs
	name   string   // of that file

	graphs         []GraphFile
	hasLargeGraphs bool         // a graph is too large to be kept
	searches       []*tlcSearch // of outputs without a trace; nil for an output that lacks its closing lines

	texts       specSources
	warnings    []string
	unshownRuns []string // the notice about modules that have another run

	fields Fields
}

// A Builder makes a scenario of an input, or refuses it.
type Builder func(context.Context, *Input) (*engine.Scenario, error)

// openFiles reads files, and returns the scenario that build makes of them. If stored files are refused, it tries the
// ways in which earlier releases read them, so it may call build several times.
//
// If the files are refused and include side files, such as a README, the error has a method SideFiles() []int with
// their positions.
func openFiles(ctx context.Context, files []File, o Options, build Builder) (*engine.Scenario, error) {
	open := openNew
	if o.StoredAs != "" {
		open = openStored
	}
	s, err := open(ctx, files, o, build)
	if err != nil {
		return nil, withSideFiles(ctx, err, files, o)
	}
	return s, nil
}

// openNew opens files in the current edition.
func openNew(ctx context.Context, files []File, o Options, build Builder) (*engine.Scenario, error) {
	c, err := readCollection(ctx, files, o.Large, readOptions{checkMemory: o.CheckMemory})
	if err != nil {
		return nil, err
	}
	c.noteEarlierHashes(ctx, files, o.NoteEarlierHash)
	return c.open(ctx, build)
}

// open completes the input, and passes it to build.
func (c *fileCollection) open(ctx context.Context, build Builder) (*engine.Scenario, error) {
	var err error
	for _, t := range slices.Backward(c.traces) {
		err = t.setEndFields(c.fields)
	}
	if err != nil { // only the first trace's error counts: a later trace may have no messages
		return nil, err
	}
	c.logs = nil
	c.texts.preferConfigNamedLike(c.name)
	unshownRuns := c.describeUnshownRuns(ctx)
	c.modulesWithRuns = nil
	return build(ctx, &Input{
		hash:           c.hash,
		isReread:       c.isReread,
		traces:         c.traces,
		name:           c.name,
		graphs:         c.graphs,
		hasLargeGraphs: len(c.largeGraphs) > 0,
		searches:       c.searches,
		texts:          c.texts,
		warnings:       c.warnings,
		unshownRuns:    unshownRuns,
		fields:         c.fields,
	})
}
