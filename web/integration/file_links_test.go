//go:build long

package integration

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"interleave/engine/teach/notes"
	"interleave/web"
)

// releasedTrace returns one of the traces in which release 0.13 found other processes.
func releasedTrace(t *testing.T, name string) string {
	t.Helper()
	return trace(t, "../../../e2e/compat/testdata/eba80997/inputs/"+name)
}

// importFile gives a file to "Open a file", and returns where that leads.
func importFile(t *testing.T, h http.Handler, content string) string {
	t.Helper()
	r := give(t, h, "/import", "", "", content)
	if r.StatusCode != http.StatusSeeOther {
		t.Fatalf("opening the file answers %d, want 303: %s", r.StatusCode, text(body(t, r)))
	}
	return r.Header.Get("Location")
}

const changedReading = "The reading of this file has changed"

func TestOlderLinkKeepsItsProcesses(t *testing.T) {
	_, kept, _ := keeping(t, "")
	h := taking(t, kept)
	for _, c := range []struct{ file, digest, choice string }{
		{file: "split-brain.out", digest: "e824", choice: "by1-node"},
		{file: "store.out", digest: "84b7", choice: "by1-role"},
		{file: "records.out", digest: "4073", choice: "by1-stored"},
	} {
		path := importFile(t, h, releasedTrace(t, c.file))
		query := "m=7.0&d=" + c.digest
		packed, err := notes.Draft{Notes: []notes.Note{{Title: "Look", At: query}}}.Pack()
		if err != nil {
			t.Fatal(err)
		}
		for output, link := range map[string]string{
			"page":       path + "?" + query,
			"short link": made(t, h, url.Values{"link": {path + "?" + query}}),
			"note":       path + "/walk/shared-notes?text=" + packed,
			"embed":      path + "/embed?" + query,
			"export":     path + "/export?format=json&" + query,
		} {
			page := follow(t, h, link)
			wantText(t, "the "+output+" of "+c.file, page, "v=lanes."+c.choice, c.digest)
			wantNoText(t, "the "+output+" of "+c.file, page, changedReading)
		}
		review := body(t, post(h, path+"/draft", url.Values{"text": {packed}}, "Sec-Fetch-Site", "same-origin"))
		for _, output := range []string{review, follow(t, h, path+"/draft/export?format=markdown&text="+packed)} {
			if !strings.Contains(output, c.choice) || strings.Contains(output, "patched") {
				t.Errorf("%s: the note lacks its processes, or speaks of a patch: %s", c.file, output)
			}
		}
		if follow(t, h, path+"/picture.png?"+query) != follow(t, h, path+"/picture.png?v=lanes."+c.choice) {
			t.Errorf("%s: the picture does not show %s", c.file, c.choice)
		}
		if !strings.Contains(follow(t, h, path+"?m=7.0&d=0000"), changedReading) {
			t.Errorf("%s: a digest that no choice gives has no notice", c.file)
		}
	}
}

func TestSavedRunOfATraceReopens(t *testing.T) {
	h := taking(t, nil)
	path := importFile(t, h, releasedTrace(t, "store.out"))
	const query = "v=lanes.by1-role&k=1"
	want := shared(t, h, path+"?"+query)
	for _, format := range []string{"html", "text", "json", "jira", "markdown"} {
		saved := follow(t, h, path+"/export?format="+format+"&"+query)
		if got := shared(t, h, importFile(t, h, saved)); got != want {
			t.Errorf("%s reopens at %s, want %s", format, got, want)
		}
	}
}

func TestSavedRunAsksForItsTrace(t *testing.T) {
	sender := taking(t, nil)
	twoTraces := trace(t, "forms/continue.out")
	second := importFile(t, sender, twoTraces) + "-2"
	link := strings.TrimPrefix(shared(t, sender, second+"?k=1"), "http://example.com")
	h := taking(t, nil)
	form := "/import?then=" + url.QueryEscape(link)
	if to := get(h, "/open?link="+url.QueryEscape(link)).Header.Get("Location"); to != link {
		t.Errorf("the pasted link leads to %q, want %s", to, link)
	}
	if page := body(t, get(h, importFile(t, h, follow(t, sender, second+"/export?k=1")))); !strings.Contains(page, form) {
		t.Errorf("the page does not ask for the trace: %s", text(page))
	}
	if to := give(t, h, form, "", "", twoTraces).Header.Get("Location"); to != link {
		t.Errorf("the trace leads to %s, want %s", to, link)
	}
}

// A static site's worker replaces the file that it keeps under an ID with each form whose answer leads to that ID.
func TestSavedRunDoesNotReplaceItsTraceOnAStaticSite(t *testing.T) {
	h := start(t, web.Config{Scenarios: listed()[:1], Uploads: web.UploadsOn, InBrowser: true})
	path := importFile(t, h, releasedTrace(t, "store.out"))
	draft := draftForm(t, notes.Draft{Notes: []notes.Note{{Title: "Look", At: "k=1"}}}).Get("draft")
	for kind, content := range map[string]string{
		"link":  path + "?k=1",
		"run":   follow(t, h, path+"/export?k=1"),
		"notes": follow(t, h, path+"/draft/export?format=markdown&draft="+url.QueryEscape(draft)),
	} {
		to := importFile(t, h, content)
		if strings.Contains(to, strings.TrimPrefix(path, "/s/")) || !strings.HasPrefix(get(h, to).Header.Get("Location"), path) {
			t.Errorf("%s: the form leads to %s, want a link without the file's ID that redirects to %s", kind, to, path)
		}
	}
}
