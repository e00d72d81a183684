package recorded

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"

	"interleave/engine"
	"interleave/engine/value"
)

// File is a file as somebody gives it.
type File struct {
	Name    string
	Content []byte
}

// MaxSpec is how much of a file is looked at for a specification.
const MaxSpec = 1 << 20

// Prefix begins the id of each scenario that is made of files. A hash of the files follows,
// and for the further traces of a file a hyphen and their number.
const Prefix = "file-"

var errSpecAlone = errors.New("this is a specification without a run: open the output of its checker, and the specification beside it")

// Open makes a scenario of a trace or of state graphs, and of the specification beside them.
func Open(files []File) (*engine.Scenario, error) { return OpenLarge(nil, files) }

// OpenLarge is Open with state graphs that were read from files too large to be kept.
func OpenLarge(large []GraphFile, files []File) (*engine.Scenario, error) {
	return OpenContext(context.Background(), large, files)
}

// OpenContext is like [OpenLarge], but stops with the error of ctx when ctx is done.
func OpenContext(ctx context.Context, large []GraphFile, files []File) (*engine.Scenario, error) {
	c := collection{graphs: slices.Clone(large), several: len(files) > 1}
	if err := c.read(ctx, files); err != nil {
		return nil, err
	}
	if !wantsFirstReading(ctx) {
		c.judgeByName()
	}
	c.hash = hashLarge(large, c.identity(files))
	if len(c.graphs) > 0 {
		var first *Trace
		if len(c.traces) > 0 {
			first = c.traces[0]
		}
		var err error
		if c.atlas, err = newAtlas(ctx, c.graphs, first, c.searches); err != nil {
			return nil, err
		}
		c.atlas.texts, c.atlas.fleeting = c.texts, len(large) > 0
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	return c.open()
}

// collection is files that are opened together.
type collection struct {
	hash    string
	several bool
	fields  Fields

	texts    spec
	graphs   []GraphFile
	atlas    *atlas
	traces   []*Trace     // of one file
	name     string       // of that file
	searches []*tlcSearch // of outputs without a trace
	warnings []string

	// fallback is tried if there is neither a trace nor a graph: it reads the trace inside a
	// module, or returns why an output has none.
	fallback func() error
}

func (c *collection) read(ctx context.Context, files []File) error {
	for _, f := range files {
		if fields, ok := fieldsOf(f); ok {
			c.fields = fields
		}
	}
	for _, f := range files {
		if f.Name == fieldsName {
			continue
		}
		if err := c.add(ctx, f); err != nil {
			return err
		}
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
	return nil
}

// add reads one file, whatever its kind.
func (c *collection) add(ctx context.Context, f File) error {
	d, err := clean(ctx, f.Content)
	if err != nil {
		return c.nameError(f, err)
	}
	kind := formatOf(d.text)
	switch {
	case isSpec(d.decoded) && !isTLCOutput(d.text) && !initialState.in(d.text) && graphStart(d.decoded) != 0:
		c.texts.add(d.decoded)
		if c.fallback == nil && slices.Contains([]*format{tlcText, quintConsole, tlaModule, toolboxCopy, itf}, kind) {
			c.fallback = func() error { return c.addTraces(ctx, f, d, kind) }
		}
		return nil
	case kind == stateGraph:
		g, err := readGraph(ctx, d.text)
		c.graphs, c.warnings = append(c.graphs, GraphFile{f.Name, g}), append(c.warnings, d.warnings...)
		return c.nameError(f, err)
	case c.fields != Fields{}:
		kind = c.fields.format()
	}
	err = c.addTraces(ctx, f, d, kind)
	if empty, ok := errors.AsType[*noTraceError](err); ok {
		c.searches, c.fallback = append(c.searches, empty.search), func() error { return err }
		return nil
	}
	return err
}

// addTraces reads the traces of a file. Two files may have the same run, and then the one that
// names the violation counts.
func (c *collection) addTraces(ctx context.Context, f File, d document, kind *format) error {
	traces, err := d.read(ctx, kind)
	if err != nil && isLenient(ctx) {
		traces, err = d.readAsAny(ctx, c.fields, err)
	}
	switch {
	case err != nil:
		return c.nameError(f, err)
	case c.traces == nil:
		c.traces, c.name = traces, f.Name
	case !c.traces[0].resembles(traces[0]):
		return errors.New("these files have different runs: open them one by one")
	case c.traces[0].Finding.Kind == Unsaid:
		c.traces = traces
	}
	return nil
}

// nameError says which file an error is about, if there are several.
func (c *collection) nameError(f File, err error) error {
	if err != nil && c.several && f.Name != "" {
		return fmt.Errorf("%s: %w", f.Name, err)
	}
	return err
}

// resembles reports whether two traces can be the same run.
func (t *Trace) resembles(other *Trace) bool {
	isShared := func(v Var) bool {
		return slices.ContainsFunc(other.States[0].Vars, func(o Var) bool { return o.Name == v.Name })
	}
	return len(t.States) == len(other.States) && t.Ends == other.Ends && slices.ContainsFunc(t.States[0].Vars, isShared)
}

// open returns the scenario of the first trace. Those of the others are built on demand.
func (c *collection) open() (*engine.Scenario, error) {
	if len(c.traces) < 2 {
		return c.scenario(c.hash, 0, nil)
	}
	all := make([]engine.FileTrace, len(c.traces))
	for i, t := range c.traces {
		id, titled := c.hash, *t
		if i > 0 {
			id += fmt.Sprintf("-%d", i+1)
		}
		if c.atlas != nil && c.atlas.before {
			titled.ahead = 1
		}
		open := sync.OnceValues(func() (*engine.Scenario, error) { return c.scenario(id, i, all) })
		all[i] = engine.FileTrace{ID: Prefix + id, Title: titled.Sentence(), Open: open}
	}
	return all[0].Open()
}

// scenario builds the scenario of trace i, or of the graphs alone if there is no trace.
func (c *collection) scenario(id string, i int, all []engine.FileTrace) (s *engine.Scenario, err error) {
	var t *Trace
	if i < len(c.traces) {
		t = c.traces[i]
	}
	switch {
	case c.atlas == nil:
		s, err = c.traceScenario(id, t)
	case t != nil && !c.atlas.contains(t) && (i > 0 || c.isOneSearch(t)):
		if s, err = c.traceScenario(id, t); err == nil {
			s.Fleeting = c.atlas.fleeting
			s.Warnings = append(s.Warnings, "The state graph is left out, because it lacks steps of this trace. SYMMETRY, VIEW and CONSTRAINT have that effect.")
		}
	default:
		s, err = c.atlas.scenario(id, t)
	}
	if err != nil {
		return nil, err
	}
	s.Traces, s.Warnings = all, slices.Compact(slices.Concat(s.Warnings, c.warnings))
	if all != nil {
		s.Warnings = append(s.Warnings, fmt.Sprintf("The file has %d traces. This is trace %d.", len(all), i+1))
	}
	return s, nil
}

// isOneSearch reports whether the search that found a trace has also written the only graph.
func (c *collection) isOneSearch(t *Trace) bool {
	g := c.graphs[0].Graph
	isForeign := func(v Var) bool { return !slices.Contains(g.Vars, v.Name) }
	return len(c.graphs) == 1 && t.search != nil && t.search.states == g.Len() && !slices.ContainsFunc(t.States[0].Vars, isForeign)
}

func (c *collection) traceScenario(id string, t *Trace) (*engine.Scenario, error) {
	s, err := t.scenario(id, strings.TrimSuffix(c.name, ".gz"), c.texts)
	if err != nil {
		return nil, err
	}
	s.Warnings, s.Truncated = slices.Clone(t.Warnings), t.cut
	s.Variables = func(_ engine.Setup, state engine.State) value.Value {
		return recordOf(t.originalVars(int(state.(position).At)))
	}
	return s, nil
}

func recordOf(vars []Var) value.Value {
	record := value.Value{Kind: value.Record}
	for _, v := range vars {
		record.Keys, record.Items = append(record.Keys, value.Of(value.Text, v.Name)), append(record.Items, v.Value)
	}
	return record
}

// Modules returns the specifications that a run names and that nobody has given. The names come
// from the file, and never contain a path.
func Modules(s *engine.Scenario) []string {
	if s.Issue == "" || strings.ContainsAny(s.Issue, `/\:`) || s.Default().Machine().Events() == nil {
		return nil
	}
	for _, e := range s.Events() {
		if e.Source != "" {
			return nil
		}
	}
	return []string{s.Issue}
}
