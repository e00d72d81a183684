package sitecmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/cmd/viz/cli/internal/runarg"
	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/engine/traceinfo"
	"interleave/web"
)

// traceBoundary is the multipart boundary in the file of a published trace. It is fixed, so that
// sites are reproducible and a later viz site can read the file back.
const traceBoundary = "interleave-3c1f9e7a5b2d48c6a0e4"

// traceHash matches the hash in the ID of an opened file.
var traceHash = regexp.MustCompile(`(?:^|` + recorded.Prefix + `)([0-9a-f]{20})\b`)

// siteTrace is a trace to publish.
type siteTrace struct {
	name     string
	scenario *engine.Scenario
	files    []recorded.File
	form     []byte   // the multipart form that uploads its files
	warnings []string // about the paths that were left out
	isKept   bool     // published by an earlier viz site
}

// scenariosUnderEarlierIDs returns the trace's scenario under each other ID that earlier releases gave to the
// same files. Links with those IDs work as long as the trace is published.
func (t siteTrace) scenariosUnderEarlierIDs(ctx context.Context) (all []*engine.Scenario) {
	own := strings.TrimPrefix(t.scenario.ID, recorded.Prefix)
	if own == recorded.Hash(t.files) { // the trace already has the ID that the first release gave it
		return nil
	}
	var hashes []string
	noteHash := func(hash string) { hashes = append(hashes, hash) }
	_, _ = recorded.OpenWith(ctx, t.files, recorded.Options{StoredAs: own, NoteEarlierHash: noteHash})
	for _, hash := range hashes {
		if earlier, err := recorded.OpenStored(ctx, hash, t.files); err == nil { // an error means that the earlier release refused these files
			all = append(all, earlier)
		}
	}
	return all
}

func publishedTracePath(id string) string { return "static/" + id + ".bin" }

// readSiteTraces reads one trace for each argument, which is a file or a comma-separated list of
// files. It fails if a trace is too large for a browser.
func readSiteTraces(ctx context.Context, args []string) ([]siteTrace, error) {
	var all []siteTrace
	for _, arg := range args {
		paths := []string{arg}
		if _, err := os.Stat(arg); err != nil {
			paths = strings.Split(arg, ",")
		}
		t, err := runarg.ReadFilesAsScenario(ctx, paths, recorded.Fields{})
		if err != nil {
			return nil, err
		}
		needs, err := recorded.EstimateMemory(ctx, t.Files, web.DefaultFileMemory)
		if err != nil {
			return nil, err
		}
		if traceinfo.Of(t.Scenario).Fleeting || needs.Reading > web.DefaultFileMemory {
			return nil, fmt.Errorf("%s is too large for a browser: a file may have %d MiB, and take %d MiB of memory", arg, recorded.MaxText>>20, web.DefaultFileMemory>>20)
		}
		var body bytes.Buffer
		form := multipart.NewWriter(&body)
		_ = form.SetBoundary(traceBoundary) // it is valid
		runarg.WriteUploadForm(form, t.Files)
		all = append(all, siteTrace{name: arg, scenario: t.Scenario, files: t.Files, form: body.Bytes(), warnings: t.Warnings()})
	}
	return all, nil
}

func printTraceWarnings(cmd *cobra.Command, traces []siteTrace) {
	for _, t := range traces {
		for _, warning := range t.warnings {
			cmd.PrintErrln("viz: " + warning)
		}
	}
}

// mergePublishedTraces returns the given traces, followed by the traces already published in dir, except the
// traces named in remove. It fails if a trace that should stay cannot be read. It also fails if remove names
// a trace that is not published, or that is among the given traces.
func mergePublishedTraces(ctx context.Context, dir string, traces []siteTrace, remove []string) ([]siteTrace, error) {
	written, err := readManifest(dir)
	if err != nil {
		return nil, err
	}
	var published []string // hashes
	for _, f := range written {
		m := traceHash.FindStringSubmatch(f.name)
		isTrace := m != nil && f.name == publishedTracePath(recorded.Prefix+m[1])
		if isTrace && !slices.Contains(published, m[1]) {
			published = append(published, m[1])
		}
	}
	isGiven := func(hash string) bool {
		return slices.ContainsFunc(traces, func(t siteTrace) bool { return t.scenario.ID == recorded.Prefix+hash })
	}
	removed := map[string]bool{}
	for _, name := range remove {
		m := traceHash.FindStringSubmatch(name)
		switch {
		case m != nil && isGiven(m[1]):
			return nil, fmt.Errorf("--remove %.120q names a trace that is also to be published: leave one of them out", name)
		case m == nil || !slices.Contains(published, m[1]):
			return nil, fmt.Errorf("the site in %s has no trace %.120q to remove: run the command without --remove to list them", dir, name)
		}
		removed[m[1]] = true
	}
	for _, hash := range published {
		if removed[hash] || isGiven(hash) {
			continue
		}
		id := recorded.Prefix + hash
		file := filepath.Join(dir, publishedTracePath(id))
		t, err := readPublishedTrace(ctx, file, hash)
		if err != nil {
			return nil, fmt.Errorf("the published trace %s cannot be kept (%w): restore it, or end its links with --remove %s", file, app.UnwrapOSError(err), id)
		}
		traces = append(traces, t)
	}
	return traces, nil
}

// readPublishedTrace reads a trace back from the multipart file that an earlier viz site wrote. hash
// is the content hash in the trace's link, and it fails if the content does not match.
func readPublishedTrace(ctx context.Context, file, hash string) (t siteTrace, err error) {
	if t.form, err = os.ReadFile(file); err != nil {
		return t, err
	}
	var names []string
	for form := multipart.NewReader(bytes.NewReader(t.form), traceBoundary); ; {
		part, err := form.NextPart()
		if err == io.EOF { // not errors.Is: the error of a truncated form wraps io.EOF
			break
		}
		var content []byte
		if err == nil {
			content, err = io.ReadAll(part)
		}
		if err != nil {
			return t, errors.New("it is damaged")
		}
		t.files = append(t.files, recorded.File{Name: part.FileName(), Content: content})
		names = append(names, part.FileName())
	}
	t.name = strings.Join(names, ",")
	t.isKept = true
	t.scenario, err = recorded.OpenStored(ctx, hash, t.files)
	return t, err
}

// siteReport is the output of viz site.
type siteReport struct {
	Address string            `json:"address"`
	Traces  map[string]string `json:"traces"` // links by argument
	Kept    []string          `json:"kept"`   // links of the traces of earlier runs
	Ended   []string          `json:"ended"`  // links of the traces and reports that are gone

	traces []siteTrace
}

// stepPagePattern matches the path of a scenario's step page in a site, and captures its route.
var stepPagePattern = regexp.MustCompile(`^(s/[^/A-Z]+)/index\.html$`)

// newSiteReport returns what viz site prints about the site at the URL home: the links to the traces,
// and the links that no longer work because their files were removed.
func newSiteReport(home string, traces []siteTrace, removed []string) siteReport {
	r := siteReport{Address: home, Traces: map[string]string{}, Kept: []string{}, Ended: []string{}, traces: traces}
	for _, t := range traces {
		if t.isKept {
			r.Kept = append(r.Kept, r.traceLink(t))
		} else {
			r.Traces[t.name] = r.traceLink(t)
		}
	}
	for _, name := range removed {
		if m := stepPagePattern.FindStringSubmatch(name); m != nil {
			r.Ended = append(r.Ended, home+m[1])
		}
	}
	slices.Sort(r.Ended)
	return r
}

func (r siteReport) traceLink(t siteTrace) string { return r.Address + "s/" + t.scenario.ID }

func (r siteReport) text() string {
	var out app.TextBuilder
	out.WriteLine("Publish the folder at ", r.Address)
	for _, t := range r.traces {
		if t.isKept {
			out.WriteEscaped(t.name, " stays at ", r.traceLink(t))
			out.WriteLine("  To end its links, add --remove ", t.scenario.ID)
		} else {
			out.WriteEscaped(t.name, " is then at ", r.traceLink(t))
		}
	}
	if len(r.Ended) > 0 {
		out.WriteLine("These links end, with all their steps:")
	}
	for _, link := range r.Ended {
		out.WriteLine("  ", link)
	}
	return out.String()
}
