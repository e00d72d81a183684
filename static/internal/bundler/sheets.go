package main

import (
	"os"
	"path/filepath"
	"regexp"

	"github.com/evanw/esbuild/pkg/api"
)

// completeSheets adds to each style sheet what esbuild does not know of.
func completeSheets(build api.PluginBuild) {
	build.OnLoad(api.OnLoadOptions{Filter: `\.css$`}, func(args api.OnLoadArgs) (api.OnLoadResult, error) {
		source, err := os.ReadFile(args.Path)
		sheet := addFallbacks(string(source))
		if filepath.Base(args.Path) == "stage.css" {
			sheet += numberRules()
		}
		return api.OnLoadResult{Contents: &sheet, Loader: api.LoaderCSS}, err
	})
}

var (
	sign    = regexp.MustCompile(`content: ?("[^"]*"|attr\([\w-]+\)) / ""`)
	colours = regexp.MustCompile(`light-dark\(([^(),]+),([^(),]+)\)`)
)

// addFallbacks rewrites a style sheet so that it also works in Chrome 110, Safari 16 and Firefox ESR 115.
// These browsers lack light-dark(), and the syntax content: "x" / "" that hides a symbol from screen readers.
// The replacement for light-dark() uses --light and --dark, which tokens.css sets.
func addFallbacks(sheet string) string {
	sheet = sign.ReplaceAllString(sheet, `content:$1;content:$1 / ""`)
	return colours.ReplaceAllString(sheet, `var(--light,$1) var(--dark,$2)`)
}
