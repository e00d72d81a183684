// Bundler joins and minifies the scripts and style sheets with esbuild. Run it with go generate ./static.
// It is a program of its own, so that neither viz nor a static site's engine contains esbuild.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
)

func main() {
	out := flag.String("out", "bundles", "the `folder` to write")
	withMaps := flag.Bool("maps", false, "add source maps")
	flag.Parse()
	files, err := bundle(".", *withMaps)
	if err == nil {
		err = replaceBundles(*out, files)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// replaceBundles writes the files into a folder, and removes the scripts and style sheets that it had.
func replaceBundles(folder string, files map[string][]byte) error {
	err := os.MkdirAll(filepath.Join(folder, savedFolder), 0o755)
	for _, pattern := range []string{"*.js", "*.css", savedFolder + "/*.js", savedFolder + "/*.css"} {
		old, _ := filepath.Glob(filepath.Join(folder, pattern)) // the patterns are valid
		for _, file := range old {
			err = errors.Join(err, os.Remove(file))
		}
	}
	for name, content := range files {
		err = errors.Join(err, os.WriteFile(filepath.Join(folder, name), content, 0o644))
	}
	return err
}
