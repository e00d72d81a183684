package sitecmd

import (
	"context"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
	"strconv"
)

const (
	cliPackage     = vizProgram + "/cli"
	browserPackage = vizProgram + "/browser"
)

// writeBuildOverlay writes into dir an overlay file for go build, which makes the program import
// package browser instead of cli. Otherwise the linker would keep everything that the commands
// initialize in the WebAssembly binary.
func (s sourceModule) writeBuildOverlay(ctx context.Context, dir string) (file string, err error) {
	names, err := s.runGo(ctx, "list", "-f", `{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}`, s.program)
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
	for i, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			return "", err
		}
		if changed := swapImportForBrowser(text); changed != nil {
			copied := filepath.Join(dir, fmt.Sprint(i, ".go"))
			if err := os.WriteFile(copied, changed, 0o600); err != nil {
				return "", err
			}
			replace[filepath.Clean(name)] = copied
		}
	}
	overlay, _ := json.Marshal(map[string]any{"Replace": replace}) // strings can always be encoded
	file = filepath.Join(dir, "overlay.json")
	return file, os.WriteFile(file, overlay, 0o600)
}

// swapImportForBrowser returns the Go source text with its import of cli replaced by package browser
// under the same name. It returns nil if text does not import cli, or uses more of it than Main.
func swapImportForBrowser(text []byte) []byte {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, "", text, parser.SkipObjectResolution)
	if err != nil {
		return nil // the compiler reports it
	}
	i := slices.IndexFunc(file.Imports, func(spec *ast.ImportSpec) bool { return spec.Path.Value == strconv.Quote(cliPackage) })
	if i < 0 {
		return nil
	}
	spec := file.Imports[i]
	name := "cli"
	if spec.Name != nil {
		name = spec.Name.Name
	}
	for node := range ast.Preorder(file) {
		if use, ok := node.(*ast.SelectorExpr); ok && use.Sel.Name != "Main" {
			if from, ok := use.X.(*ast.Ident); ok && from.Name == name {
				return nil
			}
		}
	}
	from, to := positions.Position(spec.Pos()).Offset, positions.Position(spec.End()).Offset
	return fmt.Appendf(nil, "%s%s %q%s", text[:from], name, browserPackage, text[to:])
}
