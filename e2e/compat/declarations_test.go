//go:build long

package compat

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// declarations returns, by import path, Go source without function bodies that declares an API
// and every type that it mentions. Export data would need less code, but it is several times
// as large, and its reader supports only the last two Go releases.
func declarations(public api) map[string]string {
	p := declPrinter{packages: map[string]*types.Package{}, files: map[*types.Package]map[string]bool{}, seen: map[types.Object]bool{}}
	for _, pkg := range public {
		for _, name := range pkg.Scope().Names() {
			if token.IsExported(name) {
				p.declare(pkg.Scope().Lookup(name))
			}
		}
	}
	sources := map[string]string{}
	for pkg, lines := range p.files {
		sources[pkg.Path()] = "package " + pkg.Name() + "\n" + strings.Join(slices.Sorted(maps.Keys(lines)), "\n")
	}
	return sources
}

type declPrinter struct {
	packages map[string]*types.Package          // by import name
	files    map[*types.Package]map[string]bool // sets of lines
	seen     map[types.Object]bool
}

var (
	nonWord       = regexp.MustCompile(`\W`)
	qualifiedName = regexp.MustCompile(`\b(_\w+)\.(\w+)`)
)

// importName returns a name for pkg that is unique and that qualifiedName finds again.
func (p declPrinter) importName(pkg *types.Package) string {
	name := "_" + nonWord.ReplaceAllString(pkg.Path(), "_")
	p.packages[name] = pkg
	return name
}

// declare adds the declaration of obj, and those of the types in it.
func (p declPrinter) declare(obj types.Object) {
	if p.seen[obj] || obj.Pkg() == types.Unsafe {
		return
	}
	p.seen[obj] = true
	if p.files[obj.Pkg()] == nil {
		p.files[obj.Pkg()] = map[string]bool{}
	}
	lines := p.files[obj.Pkg()]
	text := strings.ReplaceAll(p.format(obj), "#rv", "rv") // the compiler names some results #rv1
	for _, m := range qualifiedName.FindAllStringSubmatch(text, -1) {
		if pkg := p.packages[m[1]]; pkg != nil {
			p.declare(pkg.Scope().Lookup(m[2]))
			if pkg != obj.Pkg() {
				lines[fmt.Sprintf(" import %s %q", m[1], pkg.Path())] = true // the space sorts it first
			}
		}
	}
	own := regexp.MustCompile(`\b` + p.importName(obj.Pkg()) + `\.`)
	lines[own.ReplaceAllString(text, "")] = true
}

// format returns the declaration of obj, followed by its exported methods.
func (p declPrinter) format(obj types.Object) string {
	str := func(t types.Type) string { return types.TypeString(t, p.importName) }
	text := types.ObjectString(obj, p.importName)
	if c, ok := obj.(*types.Const); ok {
		text, _, _ = strings.Cut(text, " untyped ")
		return text + " = " + c.Val().ExactString()
	}
	named, ok := obj.Type().(*types.Named)
	if !ok || named.Obj() != obj {
		return text
	}
	if s, ok := named.Underlying().(*types.Struct); ok {
		text = strings.TrimSuffix(text, str(s)) + str(withoutPrivateFields(s))
	}
	for m := range named.Methods() {
		if m.Exported() || isInInterface(m) {
			text += fmt.Sprintf("\nfunc (%s) %s%s", str(m.Signature().Recv().Type()), m.Name(), strings.TrimPrefix(str(m.Type()), "func"))
		}
	}
	return text
}

// isInInterface reports whether an exported interface of a method's package has a method of its name.
func isInInterface(m *types.Func) bool {
	scope := m.Pkg().Scope()
	return slices.ContainsFunc(scope.Names(), func(name string) bool {
		t := scope.Lookup(name).Type()
		found, _, _ := types.LookupFieldOrMethod(t, false, m.Pkg(), m.Name())
		return token.IsExported(name) && types.IsInterface(t) && found != nil
	})
}

// withoutPrivateFields returns a struct with the exported and embedded fields of s, which is
// comparable only if s is.
func withoutPrivateFields(s *types.Struct) *types.Struct {
	fields := slices.DeleteFunc(slices.Collect(s.Fields()), func(f *types.Var) bool { return !f.Exported() && !f.Embedded() })
	if !types.Comparable(s) {
		fields = append(fields, types.NewField(token.NoPos, nil, "_", types.NewSlice(types.Typ[types.Int]), false))
	}
	return types.NewStruct(fields, nil)
}

// A declImporter type-checks the result of declarations.
type declImporter struct {
	sources map[string]string
	cache   api
}

func (d declImporter) Import(path string) (*types.Package, error) {
	if pkg := d.cache[path]; pkg != nil {
		return pkg, nil
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, path, d.sources[path], parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, decl := range file.Decls {
		if f, ok := decl.(*ast.FuncDecl); ok {
			f.Body = new(ast.BlockStmt) // a generic function must have one
		}
	}
	config := types.Config{Importer: d, IgnoreFuncBodies: true}
	d.cache[path], err = config.Check(path, fset, []*ast.File{file}, nil)
	return d.cache[path], err
}
