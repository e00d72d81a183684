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
		sheet := redirectWindowUnits(addFallbacks(string(source)))
		if filepath.Base(args.Path) == "stage.css" {
			sheet += numberRules()
		}
		return api.OnLoadResult{Contents: &sheet, Loader: api.LoaderCSS}, err
	})
}

var (
	sign    = regexp.MustCompile(`content: ?("[^"]*"|attr\([\w-]+\)) / ""`)
	colours = regexp.MustCompile(`light-dark\(([^(),]+),([^(),]+)\)`)
	share   = regexp.MustCompile(`(-?[\d.]+)(d?(v[wh]))\b`)
)

// redirectWindowUnits lets the variables --vw and --vh replace the units that measure the window. Present sets them
// to a hundredth of its slide, so that no rule makes a slide depend on the window.
func redirectWindowUnits(sheet string) string {
	return share.ReplaceAllString(sheet, `calc($1*var(--$3,1$2))`)
}

// addFallbacks rewrites a style sheet so that it also works in Chrome 110, Safari 16 and Firefox ESR 115.
// These browsers lack light-dark(), and the syntax content: "x" / "" that hides a symbol from screen readers.
// The replacement for light-dark() uses --light and --dark, which tokens.css sets.
func addFallbacks(sheet string) string {
	sheet = sign.ReplaceAllString(sheet, `content:$1;content:$1 / ""`)
	return colours.ReplaceAllString(sheet, `var(--light,$1) var(--dark,$2)`)
}
