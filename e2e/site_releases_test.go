//go:build browser

package e2e_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/engine/recorded"
)

// releasedTrace is a trace on the site of an earlier release.
type releasedTrace struct{ ID, Files, Events string }

// copyReleasedSites fills a folder as if each release had published its traces there.
func copyReleasedSites(t *testing.T, dir string) (all []releasedTrace) {
	t.Helper()
	lists, _ := filepath.Glob("compat/testdata/*/site.jsonl")
	files := map[string]string{}
	for _, list := range lists {
		site := strings.TrimSuffix(list, ".jsonl")
		for line := range strings.Lines(fileText(t, list)) {
			var trace releasedTrace
			if err := json.Unmarshal([]byte(line), &trace); err != nil {
				t.Fatal(err)
			}
			name := "static/" + trace.ID + ".bin"
			if files[name] == "" && trace.Files != "continue.out" { // which testPublishingTwice adds
				all = append(all, trace)
				files[name] = fileText(t, filepath.Join(site, name))
				manifest := slices.Collect(strings.Lines(fileText(t, filepath.Join(site, ".viz-site"))))
				files[".viz-site"] += manifest[slices.IndexFunc(manifest, func(l string) bool { return strings.Contains(l, name) })]
			}
		}
	}
	if err := os.MkdirAll(filepath.Join(dir, "static"), 0o755); err != nil || all == nil {
		t.Fatalf("found %d traces of releases, want some; making the folder: %v", len(all), err)
	}
	for name, content := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

func fileText(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// correctedSteps has the number of steps of each file in which a release has lost or invented some.
var correctedSteps = map[string]int{
	"constants.tla":               2,
	"late-put.ndjson":             3,
	"lines-are-messages.jsonl":    6,
	"node-a.ndjson,node-b.ndjson": 4,
	"quint.txt":                   1,
	"tlc.txt":                     1,
}

func (s *staticSite) testReleasedTraces(t *testing.T, tb *tab) {
	for _, trace := range s.released {
		openLive(tb, s.base+"/s/"+trace.ID)
		steps := cmp.Or(correctedSteps[trace.Files], len(strings.Fields(trace.Events)))
		want(t, "last step of "+trace.Files, tb.attr("#view", "data-step"), fmt.Sprint(steps))
	}
}

// testReleasedUploads opens the link that release 0.5 gave a log which is sorted today: once with
// the form that the browser has kept since, and once after the reader has opened the log again.
func (s *staticSite) testReleasedUploads(t *testing.T, tb *tab) {
	const keep = `caches.open("viz %[1]s/ uploads").then((cache) => cache.put("%[1]s/%[2]s", new Response(form)))`
	const upload = `fetch("%[1]s/import#%[2]s", { method: "POST", body: form })`
	for i, send := range []string{keep, upload} {
		log := fileText(t, traces+"misread/joined.ndjson") + strings.Repeat("\n", i+1) // the site has no such file
		id := recorded.Prefix + recorded.Hash([]recorded.File{{Content: []byte(log)}})
		eval[bool](tb, fmt.Sprintf(`{ const form = new FormData(); form.append("file", new Blob([%q]), "joined.ndjson"); %s.then(() => document.body.classList.add("sent")); true }`,
			log, fmt.Sprintf(send, s.base, id)))
		tb.wait("body.sent")
		tb.stopWorker()
		openLive(tb, s.base+"/s/"+id+"?k=2")
		says(t, tb, "#view h1", "recv(b)") // that release had recv(a) here
		says(t, tb, "#view", "The reading of this file has changed")
	}
}
