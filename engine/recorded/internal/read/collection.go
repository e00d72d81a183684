package read

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/engine/recorded/stategraph"
)

// File is the name and the content of a file to be opened.
type File struct {
	Name    string
	Content []byte
}

// MaxSpec is the number of bytes of a file in which a specification is looked for.
const MaxSpec = 1 << 20

var errSpecAlone = errors.New("this is a specification without a run: open the output of its checker, and the specification beside it")

// fileCollection holds files that are opened together.
type fileCollection struct {
	readOptions
	hash            string
	isReread        bool // the hash is that of an earlier reading, which may have had other steps
	hasSeveralFiles bool
	mergesLogs      bool
	largeGraphs     []GraphFile // those that are too large to be kept

	texts    Specs
	graphs   []GraphFile
	logs     []logFile      // collected here, and then read as one run
	traces   []*ParsedTrace // the traces of one file, or the single trace of all logs
	name     string         // of that file
	searches []*Search      // of outputs without a trace
	warnings []string

	modulesWithRuns []moduleWithRun // those that have not been read as the trace

	// fallback is called if the files have neither a trace nor a graph. It reads a trace that is inside a
	// module, or returns the error that explains why an output of TLC has no trace.
	fallback func() error
}

// readCollection reads files, and works out their ID.
func readCollection(ctx context.Context, files []File, large []GraphFile, o readOptions) (*fileCollection, error) {
	c := &fileCollection{readOptions: o, graphs: slices.Clone(large), hasSeveralFiles: len(files) > 1, largeGraphs: large}
	for _, g := range large {
		c.warnOfRefusedSteps(g)
		if line := g.Graph.NextLine; line > 0 {
			c.warnings = append(c.warnings, fmt.Sprintf("The text of %s from line %d on is left out: it is no part of the graph.", g.Name, line))
		}
	}
	if err := c.readFiles(ctx, files); err != nil {
		return nil, err
	}
	c.takeVerdictFromFileName()
	c.hash = c.hashWithMarker(files, c.marker())
	return c, nil
}

func (c *fileCollection) readFiles(ctx context.Context, files []File) error {
	for _, f := range files {
		if fields, ok := parseFieldsFile(f); ok {
			c.fields = fields
		}
	}
	configs := readConfigs(ctx, files)
	filePositions := map[*stategraph.Graph]int{}
	for i, f := range files {
		if f.Name == fieldsFileName {
			continue
		}
		if config, ok := configs[i]; ok {
			c.texts.configs = append(c.texts.configs, config)
			continue
		}
		graphs := len(c.graphs)
		if err := c.addAnyFile(ctx, f); err != nil {
			return err
		}
		if len(c.graphs) > graphs {
			filePositions[c.graphs[graphs].Graph] = i
		}
	}
	if err := c.addLogs(ctx); err != nil {
		return err
	}
	if c.traces == nil && len(c.graphs) == 0 && c.fallback != nil {
		return c.fallback()
	}
	if c.traces == nil && len(c.graphs) == 0 {
		return errSpecAlone
	}
	if len(c.graphs) == 0 && c.searches != nil {
		c.warnings = append(c.warnings, "An output of TLC without a trace is left out.")
	}
	return c.checkOneModel(filePositions)
}

// addAnyFile reads one file, whatever its kind.
func (c *fileCollection) addAnyFile(ctx context.Context, f File) error {
	d, err := cleanContent(ctx, f.Content)
	if err != nil {
		return c.prefixWithFileName(f.Name, err)
	}
	kind := detectFormat(d.text)
	switch {
	case isSpec(d.decoded) && !isTLCOutput(d.text) && !initialState.occursIn(d.text) && graphStartOffset(d.decoded) != 0:
		c.texts.addModule(f.Name, d.decoded)
		if kind != nil {
			c.modulesWithRuns = append(c.modulesWithRuns, moduleWithRun{f.Name, d, kind})
		}
		if c.fallback == nil && slices.Contains([]*format{tlcText, quintConsole, tlaModule, traceSpec, toolboxCopy, itf}, kind) {
			c.fallback = func() error {
				c.modulesWithRuns = slices.DeleteFunc(c.modulesWithRuns, func(m moduleWithRun) bool { return m.text == d.text })
				in := c.newSource(f.Name, d)
				in.isSpec = true
				return c.addTraceFile(ctx, f.Name, in, kind)
			}
		}
		return nil
	case kind == stateGraph:
		g, err := readGraph(ctx, d.text, c.edition)
		if err == nil {
			c.warnOfRefusedSteps(GraphFile{f.Name, g})
			c.warnings = append(c.warnings, c.newSource(f.Name, d).leftOutAround(g)...)
		}
		c.graphs = append(c.graphs, GraphFile{f.Name, g})
		c.warnings = append(c.warnings, d.warnings...)
		return c.prefixWithFileName(f.Name, err)
	case c.fields.hasLogOnlyField():
		kind = programLog
	}
	if kind == programLog && c.edition < unmergedEdition {
		if !slices.ContainsFunc(c.logs, func(other logFile) bool { return other.decoded == d.decoded }) {
			c.logs = append(c.logs, logFile{f.Name, d})
		}
		return nil
	}
	err = c.addTraceFile(ctx, f.Name, c.newSource(f.Name, d), kind)
	if empty, ok := errors.AsType[*noTraceError](err); ok {
		c.searches = append(c.searches, empty.search)
		c.warnings = append(c.warnings, empty.leftOut...)
		c.fallback = func() error { return err }
		return nil
	}
	return err
}

func (c *fileCollection) newSource(name string, d document) source {
	in := source{document: d, readOptions: c.readOptions}
	if c.hasSeveralFiles {
		in.name = name
	}
	return in
}

// addTraceFile reads the traces of a file.
func (c *fileCollection) addTraceFile(ctx context.Context, name string, in source, kind *format) error {
	traces, err := in.readTraces(ctx, kind)
	if err != nil && c.isLenient {
		traces, err = in.readInAnyFormat(ctx, err)
	}
	if err != nil {
		return c.prefixWithFileName(name, err)
	}
	return c.addTraces(ctx, name, traces)
}

// addLogs reads all logs as one run.
func (c *fileCollection) addLogs(ctx context.Context) error {
	switch len(c.logs) {
	case 0:
		return nil
	case 1:
		return c.addTraceFile(ctx, c.logs[0].name, c.newSource(c.logs[0].name, c.logs[0].document), programLog)
	}
	var names problemList
	for _, f := range slices.SortedFunc(slices.Values(c.logs), func(a, b logFile) int { return strings.Compare(a.name, b.name) }) {
		names.addName(cmp.Or(f.name, "a log"))
	}
	t, err := readLogs(ctx, c.logs, c.readOptions)
	if err == nil {
		t, err = t.fillMissingVariables(c.readOptions)
	}
	if err != nil {
		return err
	}
	c.logs = nil
	c.mergesLogs = true
	return c.addTraces(ctx, names.formatList(), []*ParsedTrace{t})
}

// prefixWithFileName puts the name of a file before an error, if there are several files.
func (c *fileCollection) prefixWithFileName(name string, err error) error {
	if err != nil && c.hasSeveralFiles && name != "" {
		return fmt.Errorf("%s: %w", name, err)
	}
	return err
}
