// Package sitecmd has the command site, which writes a static site. It may read the source, run the go command
// and the program that it builds, and write into the site's folder and temporary folders. It listens on no
// port.
package sitecmd

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/netip"
	"path"
	"slices"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/browser"
	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/internal/stored"
	"interleave/engine"
	"interleave/static"
	"interleave/web"
)

const siteLong = `Write a site for a static host such as GitHub Pages. Readers install nothing: the engine
runs in their browser as WebAssembly. Classes and short links are not available.

The command needs Go, and builds from the clone or module that you are in. It only replaces
or removes files that it wrote itself.

Each TRACE is published as a separate run. Use commas to join files that belong together.
Traces already published in DIR stay until you delete them with --remove.`

const siteExample = `  viz site public --base https://example.org/bugs/
  viz site public --base https://example.org/bugs/ MC.out shipped.dot,patched.dot
  viz site public --base https://example.org/bugs/ --remove file-6bc27c124e1b447fe550
  viz serve --site https://example.org/bugs/`

// Site returns the command viz site.
func Site(p *app.Program, manual func() web.Manual) *cobra.Command {
	var source string
	var remove []string
	var isFresh bool
	cmd := &cobra.Command{
		Use:               "site DIR [TRACE…]",
		Short:             "Write a static site whose links work without a server",
		Long:              siteLong,
		Example:           siteExample,
		ValidArgsFunction: app.CompleteFiles,
		RunE: app.CancelOnInterrupt(func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("site needs the folder to write, as in: viz site public --base https://example.org/bugs/")
			}
			if err := checkSiteBase(p.Base); err != nil {
				return err
			}
			traces, err := readSiteTraces(cmd.Context(), args[1:])
			if err != nil {
				return err
			}
			if _, err := checkSiteFolder(args[0], siteFiles{"index.html": nil, "404.html": nil, workerName: nil}); err != nil {
				return err // fail before the build, which takes minutes
			}
			if traces, err = mergePublishedTraces(cmd.Context(), args[0], traces, remove); err != nil {
				return err
			}
			src, err := findSourceModule(cmd.Context(), source, cmd.ErrOrStderr())
			if err != nil {
				return err
			}
			if isFresh {
				printTraceWarnings(cmd, traces) // only here, because the first program has read the traces too
				site := publisher{Program: p, manual: manual}
				return site.buildAndWriteSite(cmd, src, args[0], traces)
			}
			// Pages and engine must come from the same source, and this program may be older.
			flags := []string{"site", "--fresh", "--source", src.root, "--base", p.Base.String(), fmt.Sprint("--json=", p.JSON)}
			for _, name := range remove {
				flags = append(flags, "--remove="+name)
			}
			return src.buildAndRun(cmd.Context(), slices.Concat(flags, []string{"--"}, args), &p.Out)
		}),
	}
	cmd.Flags().StringVar(&source, "source", "", "`DIR` of the clone or module to build from; by default the current one")
	app.MustRegisterCompletion(cmd, "source", cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs))
	cmd.Flags().StringArrayVar(&remove, "remove", nil, "`ID` or link of a published trace to remove. Its links stop working. Can be repeated")
	app.MustRegisterCompletion(cmd, "remove", cobra.NoFileCompletions)
	cmd.Flags().BoolVar(&isFresh, "fresh", false, "this program was just built from the source")
	cmd.Flags().Lookup("fresh").Hidden = true
	return cmd
}

// checkSiteBase returns an error unless the base URL is https or local, as service workers require.
func checkSiteBase(base app.BaseURL) error {
	if base.URL == nil {
		return errors.New("site needs its public address, such as --base https://example.org/bugs/")
	}
	host := base.URL.Hostname()
	if ip, _ := netip.ParseAddr(host); base.URL.Scheme != "https" && host != "localhost" && !ip.IsLoopback() {
		return fmt.Errorf("--base %s: browsers run the engine only over https, or at localhost", base.String())
	}
	return nil
}

// publisher builds the static site of a program.
type publisher struct {
	*app.Program
	manual   func() web.Manual         // builds the reference of all commands
	searched map[string]stored.Results // the results of the searches that viz site ran, by scenario ID
}

// buildAndWriteSite compiles src to WebAssembly, writes the static site with it and the given traces
// into dir, and prints a summary.
func (p *publisher) buildAndWriteSite(cmd *cobra.Command, src sourceModule, dir string, traces []siteTrace) error {
	wasm, loader, err := src.buildWasmEngine(cmd.Context(), p.Scenarios)
	if err != nil {
		return err
	}
	if err := p.searchForSite(cmd.Context(), cmd.ErrOrStderr()); err != nil {
		return err
	}
	files, err := p.renderSite(cmd.Context(), wasm, loader, traces, app.NewLogger(cmd, slog.LevelWarn), cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	files[licencesName], err = src.readLicences(cmd.Context())
	if err != nil {
		return fmt.Errorf("cannot read the licences: %w", err)
	}
	removed, err := writeSiteFolder(dir, files)
	if err != nil {
		return err
	}
	r := newSiteReport(p.Base.String()+"/", traces, removed)
	p.Print(r, fmt.Sprintf("Wrote %d files into %s. The engine has %.1f MB.\n", len(files), dir, float64(len(wasm))/1e6)+r.text())
	return nil
}

// enginePartSize is the size in bytes of the parts into which the engine is split. An interrupted
// download loses at most one part.
const enginePartSize = 512 << 10

// sitePart mirrors the type Part in static/js/site/workerscope.js.
type sitePart struct {
	Path  string `json:"path"`
	Hash  string `json:"hash"`
	Bytes int    `json:"bytes"`
}

// addHashedFile adds a file with the given name and content, and returns its name, SHA-256 hash and
// size for the service worker.
func (files siteFiles) addHashedFile(name string, content []byte) sitePart {
	files[name] = content
	return sitePart{name, sha256Hex(content), len(content)}
}

// addLinkedPages adds each page as a compressed file, and returns the files' IDs by address. Links
// with the same page share a file.
func (files siteFiles) addLinkedPages(pages map[string][]byte) map[string]string {
	ids := map[string]string{}
	for link, document := range pages {
		ids[link] = sha256Hex(document)[:12]
		if name := "static/page." + ids[link] + ".bin"; files[name] == nil {
			files[name] = compress(document)
		}
	}
	return ids
}

// workerSettings mirrors the type Settings in static/js/site/workerscope.js.
type workerSettings struct {
	Build     string                    `json:"build"`
	Base      string                    `json:"base"`
	Engine    []sitePart                `json:"engine"`
	Assets    []string                  `json:"assets"`
	Pages     []string                  `json:"pages"`
	Linked    map[string]string         `json:"linked"`
	Redirects map[string]string         `json:"redirects"`
	Traces    map[string]sitePart       `json:"traces"`
	TraceType string                    `json:"traceType"`
	Searched  map[string]stored.Results `json:"searched,omitempty"` // package browser reads it
}

// renderSite returns all files of a static site that also publishes the given traces. wasm is the
// gzipped WebAssembly program, and loader is Go's wasm_exec.js. It writes a line to progress before
// each long stage.
func (p *publisher) renderSite(
	ctx context.Context, wasm, loader []byte, traces []siteTrace, log *slog.Logger, progress io.Writer,
) (siteFiles, error) {
	w := workerSettings{
		Searched:  p.searched,
		Base:      p.Base.String(),
		Traces:    map[string]sitePart{},
		TraceType: "multipart/form-data; boundary=" + traceBoundary,
	}
	files := siteFiles{}
	for part := range slices.Chunk(wasm, enginePartSize) {
		// Not .gz: some hosts would declare that as an encoding, and others would not.
		w.Engine = append(w.Engine, files.addHashedFile("static/engine."+sha256Hex(part)[:12]+".bin", part))
	}
	var opened []*engine.Scenario
	for _, t := range traces {
		w.Traces[t.scenario.ID] = files.addHashedFile(publishedTracePath(t.scenario.ID), t.form)
		opened = append(opened, t.scenario)
	}
	for _, t := range traces {
		for _, earlier := range t.scenariosUnderEarlierIDs(ctx) {
			if _, isPublished := w.Traces[earlier.ID]; !isPublished {
				w.Traces[earlier.ID] = w.Traces[t.scenario.ID]
				opened = append(opened, earlier)
			}
		}
	}
	// The build's name is a hash of the settings so far, so it changes with the engine, the traces, the base URL
	// and the search results. The other settings come from the pages, which need that name first.
	settingsSoFar := fmt.Append(nil, w)
	w.Build = sha256Hex(settingsSoFar)[:12]
	c := browser.Config(p.Scenarios, p.Base.URL, w.Build, log)
	c.Manual = p.manual()
	site, err := web.RenderStatic(ctx, c, opened, func(sc *engine.Scenario) {
		number := slices.Index(c.Scenarios, sc) + 1
		fmt.Fprintf(progress, "Testing the claims of %s, and rendering its pages (%d of %d)\n", sc.ID, number, len(c.Scenarios))
	})
	if err != nil {
		return nil, fmt.Errorf("cannot render the site: %w", err)
	}
	fmt.Fprintf(progress, "Compressing and writing %d pages\n", len(site.Pages)+len(site.Linked))
	files["404.html"] = site.Entry
	for _, route := range site.Entries {
		entry, ok := site.Subjects[route]
		if !ok {
			entry = site.Entry
		}
		files[path.Join(route[1:], "index.html")] = entry
	}
	for _, route := range slices.Sorted(maps.Keys(site.Pages)) {
		files[path.Join(route[1:], "index.html")] = site.Pages[route]
		w.Pages = append(w.Pages, route[1:])
	}
	for _, name := range slices.Sorted(maps.Keys(site.Assets)) {
		files[name[1:]] = site.Assets[name]
		w.Assets = append(w.Assets, name[1:])
	}
	for name, picture := range site.Pictures {
		files[name[1:]] = picture
	}
	w.Linked = files.addLinkedPages(site.Linked)
	w.Redirects = site.Redirects
	var settings bytes.Buffer
	encoder := json.NewEncoder(&settings)
	encoder.SetEscapeHTML(false) // links are full of &
	err = encoder.Encode(w)
	files[workerName] = fmt.Appendf(nil, "%s\nself.site = %s;\n\n%s", loader, bytes.TrimSpace(settings.Bytes()), static.Content("worker.js"))
	return files, err
}

func sha256Hex(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }
