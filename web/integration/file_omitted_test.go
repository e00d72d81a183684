//go:build long

package integration

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/store"
	"interleave/web"
)

func releaseInput(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile("../../e2e/compat/testdata/ef3abeac/inputs/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func TestHistoryCountsOmittedLanes(t *testing.T) {
	h := taking(t, nil)
	log := releaseInput(t, "nodes65.ndjson")
	for text, want := range map[string]string{log: "[1]", strings.ReplaceAll(log, "n64", "n63"): "[]"} {
		link, _, _ := strings.Cut(give(t, h, "/import", "", "", text).Header.Get("Location"), "?")
		page := body(t, get(h, link+"?g=term"))
		if got := fmt.Sprint(captures(page, `The timeline omits (\d+)`)); got != want || !strings.Contains(page, "From step 66: 777") {
			t.Errorf("%s omits %s lanes, want %s and a lane with 777", link, got, want)
		}
	}
}

func TestMarkdownKeepsEmojiAndIssueCodes(t *testing.T) {
	h := taking(t, nil)
	link, _, _ := strings.Cut(give(t, h, "/import", "", "", releaseInput(t, "smile.ndjson")).Header.Get("Location"), "?")
	markdown := body(t, get(h, link+"/export?format=markdown"))
	outside := ""
	for i, part := range strings.Split(markdown, "`") {
		if i%2 == 0 {
			outside += part
		}
	}
	for _, word := range []string{":smile:", "GH-1", ":tada:", "GH-7"} {
		if !strings.Contains(markdown, word) || strings.Contains(outside, word) {
			t.Errorf("%s is missing, or outside of a code span:\n%s", word, markdown)
		}
	}
}

// TestJoiningNodeIsPatched changes each setting of each patched setup with the form of Settings.
func TestJoiningNodeIsPatched(t *testing.T) {
	h := reading()
	joined := 0
	submit := func(from engine.Setup, fields string) (to engine.Setup, ok bool) {
		s := from.Scenario()
		_, query, _ := strings.Cut(address.Of(s, from, nil).String(), "?")
		target, err := url.Parse(get(h, "/s/"+s.ID+"/go?"+strings.TrimPrefix(query+"&to=apply&"+fields, "&")).Header.Get("Location"))
		if err != nil || target.Path == "" {
			return to, false // the choice needs another setting
		}
		at, err := address.Parse(listed(), target.Path, target.RawQuery)
		return at.Setup, err == nil
	}
	for _, s := range listed() {
		for _, role := range []engine.SetupRole{engine.SetupPatched, engine.SetupUnpatched} {
			from, _ := s.Named(string(role))
			for _, setting := range s.Choosable()[len(s.Switches):] {
				for _, choice := range setting.Choices {
					to, ok := submit(from, "set."+setting.Key+"="+choice.Key)
					if !ok {
						continue
					}
					if want, _ := compare.WithRole(to, role); to != want {
						t.Errorf("%s, %s: %s=%s leads to %s, want %s", s.ID, role, setting.Key, choice.Key, to.Label(), want.Label())
					}
					if len(compare.Versions(from, to)) > len(compare.Versions(from, from)) {
						joined++
					}
				}
			}
		}
	}
	patched, _ := engine.Find(listed(), "hdds-17458").Named("patched")
	for _, fields := range []string{"set.oms=3&set.om3=shipped", "set.oms=3&set.om1=shipped&set.om2=shipped"} {
		if to, ok := submit(patched, fields); !ok || !to.Is("om3", "shipped") || joined == 0 {
			t.Errorf("%d nodes have joined, and %s does not leave om3 unpatched", joined, fields)
		}
	}
}

// TestReadyAfterFailedUpload puts a folder in the place of an upload's temporary file.
func TestReadyAfterFailedUpload(t *testing.T) {
	_, kept, file := keeping(t, "")
	h := start(t, web.Config{Store: kept})
	folder := filepath.Join(filepath.Dir(file), "files")
	if err := os.MkdirAll(filepath.Join(folder, "0123456789abcdef0123.zip.new"), 0o700); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"degraded: opened files are not stored", "ready"} {
		err := kept.SaveFiles(t.Context(), "0123456789abcdef0123", []store.File{{Name: "a.out", Content: []byte("a")}})
		if said := body(t, get(h, "/readyz")); !strings.HasPrefix(said, want) {
			t.Errorf("the upload is answered with %v, and /readyz says %q; want it to begin with %q", err, said, want)
		}
		if err := os.RemoveAll(folder); err != nil {
			t.Fatal(err)
		}
	}
}
