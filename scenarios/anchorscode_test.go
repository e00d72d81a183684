package scenarios_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/engine/report/anchor"
)

// mention is a place of Ozone's or Ratis' source that the code of a package
// names, and what names it.
type mention struct {
	name string // Class.method, Outer.Inner.method or, of an event, Class
	use  anchor.Use
}

// told is a log line that the code of a package writes in plain words.
type told struct {
	class, level, text string
	where              string // file:line
}

// named reads Class.method. What of Go reads alike is in notOzone.
var named = regexp.MustCompile(`\b[A-Z]\w*[a-z]\w*(?:\.[A-Z]\w*)*\.[a-z]\w*\b`)

// notOzone are mentions of this program's own names.
var notOzone = map[string]bool{
	"Scenario.Build": true,
}

// code is what the Go files of a folder say of Ozone, tests left out.
func code(t *testing.T, dir string) (mentions []mention, lines []told) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil || len(files) == 0 {
		t.Fatalf("%s has no Go files: %v", dir, err)
	}
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		r := reader{set: token.NewFileSet(), file: filepath.Base(file)}
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		parsed, err := parser.ParseFile(r.set, file, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		r.read(parsed)
		mentions = append(mentions, r.mentions...)
		lines = append(lines, r.lines...)
	}
	return mentions, lines
}

type reader struct {
	set      *token.FileSet
	file     string
	parsed   *ast.File
	mentions []mention
	lines    []told
}

func (r *reader) read(f *ast.File) {
	r.parsed = f
	for _, c := range f.Comments {
		r.mention(c.Pos(), strings.Join(strings.Fields(c.Text()), " "))
	}
	events := map[ast.Node]bool{} // what an event stands for is read off the event
	ast.Inspect(f, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.KeyValueExpr:
			if key, ok := n.Key.(*ast.Ident); ok && key.Name == "Ozone" {
				events[n.Value] = true
			}
		case *ast.BasicLit:
			if n.Kind == token.STRING && !events[n] {
				r.mention(n.Pos(), n.Value)
			}
		case *ast.CallExpr:
			r.call(n)
		}
		return true
	})
}

// mention keeps the names that stand in a text, and the declaration it is at.
func (r *reader) mention(at token.Pos, text string) {
	for _, name := range named.FindAllString(text, -1) {
		if notOzone[name] {
			continue
		}
		function := r.declaration(at)
		kind := anchor.Rule
		if strings.HasPrefix(strings.ToLower(function[strings.LastIndexByte(function, '.')+1:]), "blocks") {
			kind = anchor.Guard
		}
		r.mentions = append(r.mentions, mention{name, anchor.Use{Kind: kind, Name: function, Words: r.file}})
	}
}

// declaration is the name of what is declared at a place, or of the package.
func (r *reader) declaration(at token.Pos) string {
	for _, d := range r.parsed.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			if at >= start(d, d.Doc) && at < d.End() {
				return d.Name.Name
			}
		case *ast.GenDecl:
			if at < start(d, d.Doc) || at >= d.End() {
				continue
			}
			for _, s := range d.Specs {
				if name, doc := spec(s); name != "" && (at < s.End() || doc != nil && at < doc.End()) {
					return name
				}
			}
			name, _ := spec(d.Specs[len(d.Specs)-1])
			return name
		}
	}
	return r.parsed.Name.Name
}

func start(n ast.Node, doc *ast.CommentGroup) token.Pos {
	if doc != nil {
		return doc.Pos()
	}
	return n.Pos()
}

func spec(s ast.Spec) (name string, behind *ast.CommentGroup) {
	switch s := s.(type) {
	case *ast.TypeSpec:
		return s.Name.Name, s.Comment
	case *ast.ValueSpec:
		return s.Names[0].Name, s.Comment
	}
	return "", nil
}

// call keeps a call of Recorder.Log whose class and words are constant.
func (r *reader) call(c *ast.CallExpr) {
	if f, ok := c.Fun.(*ast.SelectorExpr); !ok || f.Sel.Name != "Log" || len(c.Args) < 4 {
		return
	}
	level, _ := c.Args[1].(*ast.SelectorExpr)
	class := literal(c.Args[2])
	words := literal(c.Args[3])
	if level == nil || class == "" || words == "" || words == "%s" {
		return
	}
	at := r.set.Position(c.Pos())
	r.lines = append(r.lines, told{
		class: class,
		level: strings.ToUpper(level.Sel.Name),
		text:  verbs.ReplaceAllString(words, "1"),
		where: fmt.Sprintf("%s:%d", r.file, at.Line),
	})
}

var verbs = regexp.MustCompile(`%[a-z]`)

func literal(e ast.Expr) string {
	if l, ok := e.(*ast.BasicLit); ok && l.Kind == token.STRING {
		text, _ := strconv.Unquote(l.Value)
		return text
	}
	return ""
}
