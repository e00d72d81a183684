// Package browser is the engine of a static site: the program that answers a page's requests inside the
// reader's browser. viz site compiles a program with this package in place of cli, so that readers do not
// download the commands. Programs need not import it.
package browser

import (
	"context"
	"io"
	"log/slog"
	"net/url"

	"interleave/cmd/viz/internal/stored"
	"interleave/engine"
	"interleave/web"
)

// Config returns the settings that the written pages and the engine of a site share.
func Config(scenarios []*engine.Scenario, base *url.URL, build string, log *slog.Logger) web.Config {
	return web.Config{Scenarios: scenarios, Base: base, Build: build, Log: log, Uploads: web.UploadsOn}
}

// Main has the signature of cli.Main, and serves the pages until ctx ends. args are the public
// address and the build of the site.
func Main(ctx context.Context, scenarios func() []*engine.Scenario, args []string, _ io.Reader, _, _ io.Writer) int {
	const exitUsage = 2
	if len(args) != 2 {
		return exitUsage
	}
	base, err := url.Parse(args[0])
	if err != nil {
		return exitUsage
	}
	all := scenarios()
	searched := searchedResults()
	stored.TrustBuiltIn(all)
	stored.DropUntrusted(all) // viz site has printed the warnings
	for _, s := range all {
		if results, ok := searched[s.ID]; ok {
			results.Apply(s)
		}
	}
	c := Config(all, base, args[1], slog.Default())
	c.InBrowser = true
	serve(ctx, web.New(c))
	return 0
}
