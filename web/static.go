package web

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"path"
	"strconv"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/walk"
	"interleave/web/internal/page"
)

// StaticFiles is what a static host needs beside the engine. All keys are paths below the base path.
type StaticFiles struct {
	Pages   map[string][]byte // complete pages, by route
	Assets  map[string][]byte // scripts and style sheets
	Entry   []byte            // a page that loads the engine, which then renders the requested address
	Entries []string          // the routes at which Entry stands
}

// RenderStatic renders the files of a static site. It tests the claims of each report, and calls
// progress before it does. The engine of the site is a Site with the same Config and InBrowser.
func RenderStatic(ctx context.Context, c Config, progress func(*engine.Scenario)) (StaticFiles, error) {
	s := newSite(c, page.Written)
	defer s.Shutdown(ctx) // it has no sockets that could be late
	files := StaticFiles{Pages: map[string][]byte{}, Assets: s.Assets().All(), Entries: []string{"/open", "/import"}}
	routes := []string{"/", "/help"}
	for _, sc := range c.Scenarios {
		progress(sc)
		s.results.AwaitClaims(ctx, sc)
		pages, entries := s.staticRoutes(sc)
		routes, files.Entries = append(routes, pages...), append(files.Entries, entries...)
	}
	for _, route := range routes {
		if err := ctx.Err(); err != nil {
			return files, err
		}
		w, _ := s.env.Fetch(ctx, new(http.Request), s.Path(route), http.Header{})
		if w.Status != http.StatusOK {
			return files, fmt.Errorf("the page %s has the status %d: open it with viz serve to see why", route, w.Status)
		}
		files.Pages[route] = w.Body.Bytes()
	}
	var entry bytes.Buffer
	err := page.EntryPage(s.Frame("Interleave")).Render(ctx, &entry)
	files.Entry = entry.Bytes()
	return files, err
}

// staticRoutes returns the routes of a report that are written as pages, and all others.
func (s *site) staticRoutes(sc *engine.Scenario) (pages, entries []string) {
	root := "/s/" + sc.ID
	pages, entries = []string{root + "/about"}, StepRoutes(root)
	for _, c := range sc.Challenges {
		entries = append(entries, path.Join(root, "challenge", c.Name), path.Join(root, "challenge", c.Name, "go"))
	}
	if primer, err := walk.OpenPrimer(sc); err == nil {
		pages = append(pages, root+"/primer", root+"/primer/notes")
		for _, about := range primer.Abouts {
			pages = append(pages, address.Chapter{Scenario: sc, Name: about.Name}.String())
		}
	}
	if !s.HasWalk(sc) {
		return pages, entries
	}
	whole := address.Whole(sc)
	pages, entries = append(pages, whole, root+"/notes"), append(entries, path.Join(whole, address.ShortVersion))
	for i, about := range s.Contents(sc).Abouts {
		chapter := address.Chapter{Scenario: sc, Name: about.Name}
		pages = append(pages, chapter.String())
		if chapter.Short = true; about.Short {
			pages = append(pages, chapter.String())
		}
		entries = append(entries, path.Join(whole, strconv.Itoa(i+1))) // older links have numbers
	}
	return pages, entries
}

// StepRoutes returns the route of a step page, such as /s/hdds-17458, and the routes below it
// that only the engine of a static site can answer.
func StepRoutes(root string) []string {
	routes := []string{root}
	for _, name := range []string{"go", "challenge", "export", "embed", "shorten", "why", "check", "match"} {
		routes = append(routes, root+"/"+name)
	}
	return routes
}
