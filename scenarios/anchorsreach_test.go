package scenarios_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/engine/enginetest"
	"interleave/engine/report/anchor"
	"interleave/scenarios"
)

// How import paths of this module begin, and where its root is.
const (
	module    = "interleave/"
	moduleDir = "../"
)

// program is source that has been type-checked, and where each name is declared.
// Packages of other modules are empty: no rule of a model is in them.
type program struct {
	set      *token.FileSet
	info     types.Info
	packages map[string]*types.Package
	nodes    map[types.Object]ast.Node // the declaration of a name
	names    map[types.Object][]string // "Pick supervisor.go", with those declared beside it
	own      map[string][]types.Object // by package
}

func newProgram() *program {
	return &program{token.NewFileSet(), types.Info{Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}},
		map[string]*types.Package{}, map[types.Object]ast.Node{}, map[types.Object][]string{}, map[string][]types.Object{}}
}

// Import reads a package of this module.
func (p *program) Import(path string) (*types.Package, error) {
	if known, ok := p.packages[path]; ok {
		return known, nil
	}
	dir, ok := strings.CutPrefix(path, module)
	if !ok {
		empty := types.NewPackage(path, filepath.Base(path))
		empty.MarkComplete()
		return empty, nil
	}
	files, err := filepath.Glob(filepath.Join(moduleDir, dir, "*.go"))
	if err != nil {
		return nil, err
	}
	var parsed []*ast.File
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(p.set, file, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		parsed = append(parsed, f)
	}
	config := types.Config{Importer: p, Error: func(error) {}} // what empty packages lack
	made, _ := config.Check(path, p.set, parsed, &p.info)
	p.packages[path] = made
	for _, f := range parsed {
		for _, d := range f.Decls {
			p.declare(path, d)
		}
	}
	return made, nil
}

// declare notes the names of a declaration.
func (p *program) declare(path string, d ast.Decl) {
	file := filepath.Base(p.set.Position(d.Pos()).Filename)
	add := func(name *ast.Ident, node ast.Node, names []string) {
		if o := p.info.Defs[name]; o != nil {
			p.nodes[o] = node
			p.names[o] = names
			p.own[path] = append(p.own[path], o)
		}
	}
	switch d := d.(type) {
	case *ast.FuncDecl:
		add(d.Name, d, []string{d.Name.Name + " " + file})
	case *ast.GenDecl:
		var together []string
		for _, s := range d.Specs {
			if name, _ := spec(s); name != "" {
				together = append(together, name+" "+file)
			}
		}
		for _, s := range d.Specs {
			switch s := s.(type) {
			case *ast.TypeSpec:
				add(s.Name, s, together)
			case *ast.ValueSpec:
				for _, name := range s.Names {
					add(name, s, together)
				}
			}
		}
	}
}

// reach lists what the declarations of a package lead to, themselves included.
func (p *program) reach(path string) map[types.Object]bool {
	seen := map[types.Object]bool{}
	queue := slices.Clone(p.own[path])
	for len(queue) > 0 {
		o := queue[0]
		queue = queue[1:]
		if seen[o] || p.nodes[o] == nil {
			continue
		}
		seen[o] = true
		ast.Inspect(p.nodes[o], func(n ast.Node) bool {
			if name, ok := n.(*ast.Ident); ok {
				used := p.info.Uses[name]
				if f, ok := used.(*types.Func); ok {
					used = f.Origin()
				}
				queue = append(queue, used)
			}
			return true
		})
	}
	return seen
}

// uses lists the uses of shared packages that some declarations are, or that they log.
func (p *program) uses(seen map[types.Object]bool, shared []anchor.Anchor) []string {
	names := map[string]bool{}
	texts := []string{}
	for o := range seen {
		for _, name := range p.names[o] {
			names[name] = true
		}
		ast.Inspect(p.nodes[o], func(n ast.Node) bool {
			if text, ok := n.(*ast.BasicLit); ok && text.Kind == token.STRING {
				words, _ := strconv.Unquote(text.Value)
				texts = append(texts, words)
			}
			return true
		})
	}
	var all []string
	for _, a := range shared {
		for _, u := range a.Uses {
			logged := func(text string) bool { return prints(text, u) }
			if names[u.Name+" "+u.Words] || slices.ContainsFunc(texts, logged) {
				all = append(all, u.String())
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// prints reports whether a text with verbs, like "block %d", can become a log line. Either of
// the two may have a value where the other has words.
func prints(text string, u anchor.Use) bool {
	const shortest = 12 // bytes beside values: with less a text is like many lines
	if u.Kind != anchor.Log || len(strings.ReplaceAll(verbs.ReplaceAllString(text, ""), "…", "")) < shortest {
		return false
	}
	written := u
	written.Words = verbs.ReplaceAllString(text, "{}")
	return u.Logs(u.Name, u.Level, verbs.ReplaceAllString(text, "1")) ||
		!strings.HasSuffix(u.Words, "…") && written.Logs(u.Name, u.Level, strings.ReplaceAll(u.Words, "{}", "1"))
}

// A report's anchor file lists the parts of shared packages that the report's own code reaches, so that viz
// anchors shows nothing else. With -update, the test writes that list.
func TestReached(t *testing.T) {
	p := newProgram()
	for _, s := range scenarios.All() {
		if len(s.Anchors) < 2 {
			continue // it shares nothing, like a new draft
		}
		dir := strings.Replace(s.ID, "hdds-", "hdds", 1)
		if _, err := p.Import(module + "scenarios/" + dir); err != nil {
			t.Fatal(err)
		}
		var shared []anchor.Anchor
		for _, text := range s.Anchors[1:] {
			some, err := anchor.Parse(text)
			if err != nil {
				t.Fatal(err)
			}
			shared = append(shared, some...)
		}
		want := p.uses(p.reach(module+"scenarios/"+dir), shared)
		if len(want) == 0 {
			t.Errorf("%s reaches nothing of the packages that it shares", dir)
		}
		if enginetest.Update() {
			writeReached(t, filepath.Join(dir, anchorFile), want)
		} else if diff := cmp.Diff(want, anchor.Reached(s.Anchors[0])); diff != "" {
			t.Errorf("%s/%s: run go test ./scenarios -run TestReached -update (- reached, + in the file):\n%s", dir, anchorFile, diff)
		}
	}
}

const reachedHead = "\n# What the code here reaches in packages that it shares with other reports.\n"

// writeReached puts the uses before the first anchor of a data file.
func writeReached(t *testing.T, file string, uses []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, anchors := cutHead(string(text))
	head, _, _ = strings.Cut(head, reachedHead)
	head += reachedHead
	for _, u := range uses {
		head += "reach " + u + "\n"
	}
	if err := os.WriteFile(file, []byte(head+anchors), 0o644); err != nil {
		t.Fatal(err)
	}
}

// cutHead splits a data file before the empty line above its first anchor.
func cutHead(text string) (head, anchors string) {
	at := 0
	for line := range strings.Lines(text) {
		if line[0] != '#' && line[0] != '\n' && !strings.HasPrefix(line, "reach ") {
			break
		}
		at += len(line)
	}
	return strings.TrimSuffix(text[:at], "\n\n") + "\n", "\n" + text[at:]
}
