package recorded

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"interleave/engine"
)

// File is a file as somebody gives it.
type File struct {
	Name    string
	Content []byte
}

// Hash names files by their content, in any order of them. Only that of state graphs counts: the
// first one is the version that is shown first.
func Hash(files []File) string {
	var sums, graphs []string
	for _, f := range files {
		sum := sha256.Sum256(f.Content)
		sums = append(sums, string(sum[:]))
		if isGraph(f.Content) {
			graphs = append(graphs, string(sum[:]))
		}
	}
	all := sha256.New()
	slices.Sort(sums)
	if len(graphs) > 1 {
		sums = append(sums, graphs...)
	}
	for _, sum := range sums {
		all.Write([]byte(sum))
	}
	return hex.EncodeToString(all.Sum(nil)[:10])
}

// MaxSpec is how much of a file is looked at for a specification.
const MaxSpec = 1 << 20

// Prefix begins the id of each scenario that is made of files.
const Prefix = "file-"

// Open makes a scenario of a trace or of state graphs, and of the specification beside them.
func Open(files []File) (*engine.Scenario, error) { return OpenLarge(nil, files) }

// OpenLarge is Open with state graphs that were read from files too large to be kept.
func OpenLarge(large []GraphFile, files []File) (*engine.Scenario, error) {
	return OpenContext(context.Background(), large, files)
}

// OpenContext is like [OpenLarge], but stops with the error of ctx when ctx is done.
func OpenContext(ctx context.Context, large []GraphFile, files []File) (*engine.Scenario, error) {
	var t *Trace
	graphs := slices.Clone(large)
	name := ""
	texts, fields := spec{}, Fields{}
	for _, f := range files {
		if is, ok := fieldsOf(f); ok {
			fields = is
		}
	}
	for _, f := range files {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if f.Name == fieldsName {
			continue
		}
		if isGraph(f.Content) {
			g, err := readGraph(f)
			if err != nil {
				return nil, fault(f.Name, len(files), err)
			}
			graphs = append(graphs, g)
			continue
		}
		if text := plain(f.Content[:min(len(f.Content), MaxSpec)]); isSpec(text) && !isTLCText(text) {
			texts.add(text)
			continue
		}
		read, err := fields.read(f.Content)
		if err != nil {
			return nil, fault(f.Name, len(files), err)
		}
		if t == nil {
			t, name = read, f.Name
		} else if t, err = t.beside(read); err != nil {
			return nil, err
		}
	}
	if len(graphs) > 0 {
		return openGraphs(hashLarge(large, files), len(large) > 0, graphs, t, texts)
	}
	if t == nil {
		return nil, errors.New("this is a specification without a run: open the output of its checker, and the specification beside it")
	}
	return t.scenario(Hash(files), name, texts)
}

func fault(name string, files int, err error) error {
	if files > 1 && name != "" {
		return fmt.Errorf("%s: %w", name, err)
	}
	return err
}

// beside joins two files of one run: one of them may say what the other leaves out.
func (t *Trace) beside(other *Trace) (*Trace, error) {
	named := func(v Var) bool {
		return slices.ContainsFunc(other.States[0].Vars, func(o Var) bool { return o.Name == v.Name })
	}
	if len(t.States) != len(other.States) || t.Ends != other.Ends || !slices.ContainsFunc(t.States[0].Vars, named) {
		return nil, errors.New("these files have different runs: open them one by one")
	}
	if t.Finding.Kind == Unsaid {
		return other, nil
	}
	return t, nil
}

// Modules are the specifications that a run names and that nobody has given.
func Modules(s *engine.Scenario) []string {
	if s.Issue == "" || s.Default().Machine().Events() == nil {
		return nil
	}
	for _, e := range s.Events() {
		if e.Source != "" {
			return nil
		}
	}
	return []string{s.Issue}
}
