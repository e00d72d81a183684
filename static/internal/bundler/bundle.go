package main

import (
	"errors"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"
)

// savedFolder has the bundles that no server serves.
const savedFolder = "saved"

// oldestBrowsers are the versions that docs/deployment.md promises. esbuild adds the prefixes that they need.
var oldestBrowsers = []api.Engine{
	{Name: api.EngineChrome, Version: "110"},
	{Name: api.EngineEdge, Version: "110"},
	{Name: api.EngineFirefox, Version: "115"},
	{Name: api.EngineSafari, Version: "16.4"},
	{Name: api.EngineIOS, Version: "16.4"},
}

// bundle returns the bundles of a folder static by their paths. A warning of esbuild is an error.
func bundle(folder string, withMaps bool) (map[string][]byte, error) {
	folder, err := filepath.Abs(folder)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, group := range []struct {
		entries []string
		format  api.Format
		folder  string
	}{
		{entries: modules, format: api.FormatESModule},
		{entries: classicScripts, format: api.FormatIIFE},
		{entries: sheets},
		{entries: savedFiles, format: api.FormatESModule, folder: savedFolder},
	} {
		options := commonOptions(folder)
		options.EntryPoints = group.entries
		options.Format = group.format
		// A sheet keeps its rules as they are written, since their order and grouping serve old browsers.
		options.MinifySyntax = group.format != api.FormatDefault
		if withMaps {
			options.Sourcemap = api.SourceMapInline
		}
		result := api.Build(options)
		if faults := slices.Concat(result.Errors, result.Warnings); len(faults) > 0 {
			return nil, errors.New(strings.Join(api.FormatMessages(faults, api.FormatMessagesOptions{}), ""))
		}
		for _, file := range result.OutputFiles {
			name := path.Join(group.folder, filepath.Base(file.Path))
			if files[name] != nil {
				return nil, errors.New("two bundles would be served as " + name)
			}
			files[name] = file.Contents
		}
	}
	return files, nil
}

func commonOptions(folder string) api.BuildOptions {
	return api.BuildOptions{
		AbsWorkingDir:     folder,
		Outdir:            "bundles",
		Bundle:            true,
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		KeepNames:         true, // stack traces stay readable, and browser tests find timers by the names of their functions
		Target:            api.ES2022,
		Engines:           oldestBrowsers,
		Supported:         map[string]bool{"regexp-unicode-property-escapes": true}, // esbuild would ask for the newest Unicode
		Charset:           api.CharsetASCII,                                         // as a saved page needs
		TsconfigRaw:       "{}",                                                     // or one in a folder above the clone would count
		External:          []string{"*.woff2"},
		Plugins:           []api.Plugin{{Name: "lazy imports", Setup: keepLazyImports}, {Name: "sheets", Setup: completeSheets}},
	}
}

// keepLazyImports leaves what a script loads with import() out of its bundle.
func keepLazyImports(build api.PluginBuild) {
	build.OnResolve(api.OnResolveOptions{Filter: `\.js$`}, func(args api.OnResolveArgs) (api.OnResolveResult, error) {
		if args.Kind != api.ResolveJSDynamicImport {
			return api.OnResolveResult{}, nil
		}
		return api.OnResolveResult{Path: args.Path, External: true}, nil
	})
}
