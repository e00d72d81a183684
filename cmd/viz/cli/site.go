package cli

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"mime/multipart"
	"net/netip"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/static"
	"interleave/web"
)

const siteLong = `Write a folder for a static host such as GitHub Pages. Its readers install nothing: the
engine runs in their browser, as WebAssembly. They get all pages but classes and short links.

The command needs Go, and builds from the clone or module that you stand in. It replaces
and removes only files that it has written itself.

Each TRACE is published as a run of its own. Join files that belong together with commas.`

const siteExample = `  viz site public --base https://example.org/bugs/
  viz site public --base https://example.org/bugs/ MC.out shipped.dot,patched.dot
  viz serve --site https://example.org/bugs/`

func (p *program) siteCommand() *cobra.Command {
	var source string
	var isFresh bool
	cmd := &cobra.Command{
		Use:               "site DIR [TRACE…]",
		Short:             "Write a static site whose links work without a server",
		Long:              siteLong,
		Example:           siteExample,
		ValidArgsFunction: completeFiles,
		RunE: interruptible(func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("site needs the folder to write, as in: viz site public --base https://example.org/bugs/")
			}
			if err := checkSiteBase(p.base); err != nil {
				return err
			}
			traces, err := readSiteTraces(cmd.Context(), args[1:])
			if err != nil {
				return err
			}
			if _, err := checkSiteFolder(args[0], siteFiles{"index.html": nil, "404.html": nil, "worker.js": nil}); err != nil {
				return err // before minutes of work
			}
			src, err := findSource(cmd.Context(), source, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			if isFresh {
				return p.publish(cmd, src, args[0], traces)
			}
			// Pages and engine must come from the same source, and this program may be older.
			flags := []string{"site", "--fresh", "--source", src.root, "--base", p.base.String(), fmt.Sprint("--json=", p.json), "--"}
			return src.run(cmd.Context(), append(flags, args...), &p.out)
		}),
	}
	cmd.Flags().StringVar(&source, "source", "", "`DIR` of the clone or module to build from; by default the current one")
	mustRegisterCompletion(cmd, "source", cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs))
	cmd.Flags().BoolVar(&isFresh, "fresh", false, "this program was just built from the source")
	cmd.Flags().Lookup("fresh").Hidden = true
	return cmd
}

// checkSiteBase returns an error unless browsers run a service worker at the address.
func checkSiteBase(base baseURL) error {
	if base.url == nil {
		return errors.New("site needs its public address, such as --base https://example.org/bugs/")
	}
	host := base.url.Hostname()
	if ip, _ := netip.ParseAddr(host); base.url.Scheme != "https" && host != "localhost" && !ip.IsLoopback() {
		return fmt.Errorf("--base %s: browsers run the engine only over https, or at localhost", base.String())
	}
	return nil
}

// staticConfig returns the settings that the written pages and the engine of a site share.
func staticConfig(scenarios []*engine.Scenario, base baseURL, build string, log *slog.Logger) web.Config {
	return web.Config{Scenarios: scenarios, Base: base.url, Build: build, Log: log, TakesFiles: true}
}

// traceBoundary separates the files in the form of a published trace. It is fixed, so that equal
// traces give equal sites.
const traceBoundary = "interleave-3c1f9e7a5b2d48c6a0e4"

// siteTrace is a trace to publish.
type siteTrace struct {
	name, id string
	form     []byte // uploads it
}

func readSiteTraces(ctx context.Context, args []string) ([]siteTrace, error) {
	var all []siteTrace
	for _, arg := range args {
		paths := []string{arg}
		if _, err := os.Stat(arg); err != nil {
			paths = strings.Split(arg, ",")
		}
		t, err := readTraces(ctx, paths, recorded.Fields{})
		if err != nil {
			return nil, err
		}
		if t.scenario.Fleeting {
			return nil, fmt.Errorf("%s is too large for a browser: a file may have %d MiB", arg, recorded.MaxText>>20)
		}
		var body bytes.Buffer
		form := multipart.NewWriter(&body)
		_ = form.SetBoundary(traceBoundary) // it is valid
		writeFileForm(form, t.files)
		all = append(all, siteTrace{arg, t.scenario.ID, body.Bytes()})
	}
	return all, nil
}

// publish builds the engine, and writes the site into dir.
func (p *program) publish(cmd *cobra.Command, src source, dir string, traces []siteTrace) error {
	wasm, loader, err := src.buildEngine(cmd.Context())
	if err != nil {
		return err
	}
	files, err := p.renderSite(cmd.Context(), wasm, loader, traces, newLogger(cmd, slog.LevelWarn), func(sc *engine.Scenario) {
		cmd.PrintErrln("Testing the claims of " + sc.ID)
	})
	if err != nil {
		return err
	}
	if err := writeSiteFolder(dir, files); err != nil {
		return err
	}
	home, links := p.base.String()+"/", map[string]string{}
	text := fmt.Sprintf("Wrote %d files into %s. The engine has %.1f MB.\nPublish the folder at %s\n", len(files), dir, float64(len(wasm))/1e6, home)
	for _, t := range traces {
		links[t.name] = home + "s/" + t.id
		text += t.name + " is then at " + links[t.name] + "\n"
	}
	p.print(map[string]any{"address": home, "traces": links}, text)
	return nil
}

// workerSettings is the type Settings of static/worker.js.
type workerSettings struct {
	Build     string            `json:"build"`
	Base      string            `json:"base"`
	Engine    string            `json:"engine"`
	Assets    []string          `json:"assets"`
	Pages     []string          `json:"pages"`
	Traces    map[string]string `json:"traces"`
	TraceType string            `json:"traceType"`
}

// renderSite returns all files of a site, given its compressed engine and Go's loader.
func (p *program) renderSite(ctx context.Context, wasm, loader []byte, traces []siteTrace, log *slog.Logger, progress func(*engine.Scenario)) (siteFiles, error) {
	// Not .gz: some hosts would declare that as an encoding, and others would not.
	w := workerSettings{Base: p.base.String(), Engine: "static/engine." + hashOf(wasm)[:12] + ".bin", Traces: map[string]string{}, TraceType: "multipart/form-data; boundary=" + traceBoundary}
	files := siteFiles{w.Engine: wasm}
	var entries []string
	for _, t := range traces {
		w.Traces[t.id] = "static/" + t.id + ".bin"
		files[w.Traces[t.id]], entries = t.form, append(entries, web.StepRoutes("/s/"+t.id)...)
	}
	w.Build = hashOf(fmt.Append(nil, w))[:12]
	c := staticConfig(p.scenarios, p.base, w.Build, log)
	c.Manual = p.manual()
	site, err := web.RenderStatic(ctx, c, progress)
	if err != nil {
		return nil, fmt.Errorf("cannot render the site: %w", err)
	}
	files["404.html"] = site.Entry
	for _, route := range append(entries, site.Entries...) {
		files[path.Join(route[1:], "index.html")] = site.Entry
	}
	for _, route := range slices.Sorted(maps.Keys(site.Pages)) {
		files[path.Join(route[1:], "index.html")], w.Pages = site.Pages[route], append(w.Pages, route[1:])
	}
	for _, name := range slices.Sorted(maps.Keys(site.Assets)) {
		files[name[1:]], w.Assets = site.Assets[name], append(w.Assets, name[1:])
	}
	settings, err := json.Marshal(w)
	files["worker.js"] = fmt.Appendf(nil, "%s\nself.site = %s;\n\n%s", loader, settings, static.Content("worker.js"))
	return files, err
}

func hashOf(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }
