package read

import (
	"context"
	"slices"

	"interleave/engine"
)

// Input is what the files that are opened together contain: runs, state graphs, or both.
type Input struct {
	Hash     string // identifies the files and how they were read
	IsReread bool   // the hash is that of an earlier reading, which may have had other steps

	Runs     []*ParsedTrace // the runs of one file, or the single run of all logs
	FileName string         // of that file

	Graphs         []GraphFile // versions of one model
	HasLargeGraphs bool        // a graph is too large to be kept
	Searches       []*Search   // of outputs without a trace; nil for an output that lacks its closing lines

	Specs       Specs
	Warnings    []string // about the files together; each run has its own too
	UnshownRuns []string // the notice about modules that have another run

	fields Fields
}

// A Builder makes a scenario of an input, or refuses it.
type Builder func(context.Context, *Input) (*engine.Scenario, error)

// Files reads files, and returns the scenario that build makes of them. If stored files are refused, it tries the
// ways in which earlier releases read them, so it may call build several times.
//
// If the files are refused and include side files, such as a README, the error has a method SideFiles() []int with
// their positions.
func Files(ctx context.Context, files []File, o Options, build Builder) (*engine.Scenario, error) {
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
		Hash:           c.hash,
		IsReread:       c.isReread,
		Runs:           c.traces,
		FileName:       c.name,
		Graphs:         c.graphs,
		HasLargeGraphs: len(c.largeGraphs) > 0,
		Searches:       c.searches,
		Specs:          c.texts,
		Warnings:       c.warnings,
		UnshownRuns:    unshownRuns,
		fields:         c.fields,
	})
}
