//go:build long

package cli

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"interleave/engine/address"
	"interleave/scenarios"
	"interleave/store"
	"interleave/web"
)

// pastedForms are links as people have them, and the address that each means. LINK is a whole
// link of a state, CODE that of a short link, ROOM that of a classroom.
var pastedForms = []struct{ text, want string }{
	{"LINK", "STATE"},
	// encoded once more, as redirects and filters do it
	{"http://viz.example.org/s/hdds-17458?m%3D3.7%26d%3DDIGEST%26e%3Da1.a2", "STATE"},
	{"http://viz.example.org/s/hdds-17458?m%3D3.7&d%3DDIGEST&e%3Da1.a2", "STATE"},
	{"http://viz.example.org/s/hdds-17458?m%253D3.7%2526d%253DDIGEST%2526e%253Da1.a2", "STATE"},
	{"http://viz.example.org/s/hdds-17458?m=3.7%26d%3DDIGEST%26e%3Da1.a2", "STATE"},
	{"http://viz.example.org/s/hdds-17458?e%3Dapply%253Aom1", "/s/hdds-17458?e=a1"},
	{"https://safe.example.com/?url=http%3A%2F%2Fviz.example.org%2Fs%2Fhdds-17458%3Fm%253D3.7%2526d%253DDIGEST%2526e%253Da1.a2&data=05%7C02", "STATE"},
	// the next character
	{"LINK)", "STATE"}, {"LINK;", "STATE"}, {"LINK!", "STATE"}, {"LINK?", "STATE"}, {"LINK'", "STATE"}, {`LINK"`, "STATE"},
	{"LINK>", "STATE"}, {"LINK]", "STATE"}, {"LINK}", "STATE"}, {"LINK*", "STATE"}, {"LINK_", "STATE"}, {"LINK/", "STATE"},
	{`LINK\`, "STATE"}, {"LINK=", "STATE"}, {"LINK`", "STATE"}, {"LINK|", "STATE"}, {"LINK…", "STATE"}, {"LINK”", "STATE"},
	{"LINK's", "STATE"}, {"LINK。", "STATE"}, {"LINK）", "STATE"}, {"LINK\u200b", "STATE"}, {"LINK:~:text=", "STATE"},
	{"http://viz.example.org/s/hdds-17458.", "/s/hdds-17458"},
	{"http://viz.example.org/s/hdds-17458,", "/s/hdds-17458"},
	{"http://viz.example.org/s/hdds-17458/walk)", "/s/hdds-17458/walk"},
	{"http://viz.example.org/s/hdds-17458/walk/purge,", "/s/hdds-17458/walk/purge"},
	{"http://viz.example.org/s/hdds-17458/walk/purge/", "/s/hdds-17458/walk/purge"},
	{"http://viz.example.org/s/hdds-17458/about.", "/s/hdds-17458/about"},
	{"http://viz.example.org/s/hdds-17458/check.", "/s/hdds-17458/check"},
	{"http://viz.example.org/s/hdds-17458/match.", "/s/hdds-17458/match"},
	{"http://viz.example.org/s/hdds-17458/", "/s/hdds-17458"},
	{"http://viz.example.org/s/hdds-17458/about/", "/s/hdds-17458/about"},
	{"http://viz.example.org/s/hdds-17458/check/", "/s/hdds-17458/check"},
	{"http://viz.example.org/s/hdds-17458/match/", "/s/hdds-17458/match"},
	{"http://viz.example.org/s/hdds-17458?p=report.", "/s/hdds-17458?p=report"},
	{"http://viz.example.org/s/hdds-17458?e=a1.a2&k=1.", "/s/hdds-17458?e=a1.a2&k=1"},
	{"http://viz.example.org/s/hdds-17458?v=om1.wait.", "/s/hdds-17458?v=om1.wait"},
	// short links and classes
	{"CODE&utm_source=x", "STATE"}, {"CODE?utm_source=x", "STATE"}, {"CODE ", "STATE"}, {"CODE*", "STATE"}, {"CODE|", "STATE"},
	{"CODE\u200b", "STATE"}, {"CODE)", "STATE"}, {"CODE.", "STATE"},
	{"ROOM", "/room/abcdefgh"}, {"ROOM.", "/room/abcdefgh"}, {"ROOM)", "/room/abcdefgh"}, {"See ROOM, please", "/room/abcdefgh"},
	// inside other text
	{"[LINK|LINK|smart-link]", "STATE"},
	{"<LINK|the state>", "STATE"},
	{`<a href="LINK">state</a>`, "STATE"},
	{`&lt;a href=&quot;LINK&quot;&gt;state`, "STATE"},
	{"[[LINK][state]]", "STATE"},
	{"LINK[state]", "STATE"},
	{`[s](LINK "title")`, "STATE"},
	{`http://viz.example.org/s/hdds-17458?m=3\.7\&d=DIGEST\&e=a1.a2`, "STATE"},
	{`=HYPERLINK("LINK","state")`, "STATE"},
	{"> It is http://viz.example.org/s/hdds-17458?m=3.7&d=DIGEST&e=a1.\n> a2", "STATE"},
	{"http://viz.example.org/s/hdds-17458?m=3D3.7&d=3DDIGEST&e=3Da1=\n.a2", "STATE"},
	{"http://viz.example.org/s/hdds–17458?m=3.7&d=DIGEST&e=a1.a2", "STATE"},
	{"http://viz.example.org/s/hdds\u201117458?m=3.7&d=DIGEST&e=a1.a2", "STATE"},
	{"状態はLINK。次", "STATE"},
	{"（LINK）", "STATE"},
}

// TestLargeAnyLink opens each form as an address, in the paste box of the start page, and with
// viz step.
func TestLargeAnyLink(t *testing.T) {
	data := t.TempDir()
	t.Setenv("XDG_DATA_HOME", data)
	db, err := store.Open(filepath.Join(data, "interleave"), slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	h := web.New(web.Config{Scenarios: scenarios.All(), Store: db, Log: slog.New(slog.DiscardHandler)})
	defer func() { _ = h.Shutdown(t.Context()) }()
	state := runStepJSON(t, exitOK, "hdds-17458", "a1.a2")
	code, err := db.PutLink(t.Context(), store.Link{Address: state.Link})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := db.PutClassroom("abcdefgh", store.Classroom{Revision: 1, Address: state.Link, Ends: time.Now().Add(time.Hour)}); err != nil {
		t.Fatal(err)
	}
	const host = "http://viz.example.org"
	fill := strings.NewReplacer(
		"LINK", host+state.Link,
		"STATE", state.Link,
		"DIGEST", state.Digest,
		"CODE", host+"/l/"+code,
		"ROOM", host+"/room/abcdefgh",
	)
	printed := map[string]string{} // by address
	for _, form := range pastedForms {
		text := fill.Replace(form.text)
		want := fill.Replace(form.want)
		if strings.Contains(text, host+"/") { // else no server of ours is asked for it
			if got := followRedirects(t, h, browserEncode(text[strings.Index(text, host+"/")+len(host):])); got != want {
				t.Errorf("%s as an address opens %s, not %s", text, got, want)
			}
		}
		box := strings.ReplaceAll(text, "\n", "") // a field of one line has none
		if got := followRedirects(t, h, "/open?link="+url.QueryEscape(box)); got != want {
			t.Errorf("%s in the paste box opens %s, not %s", text, got, want)
		}
		if strings.HasPrefix(want, "/room/") {
			wantUsageErrors(t, map[string]string{"step " + strings.ReplaceAll(text, " ", ""): "this is the link of a class"})
			continue
		}
		if printed[want] == "" {
			printed[want] = runViz("step", "--json", want).stdout
		}
		if got := runViz("step", "--json", text); got.stdout != printed[want] || got.stdout == "" {
			t.Errorf("viz step %q ends with %d and prints\n%s%s\nwant the run of %s", text, got.code, got.stderr, got.stdout, want)
		}
	}
}

// followRedirects returns the address at which the redirects from at end, without the notices that
// they add.
func followRedirects(t *testing.T, h http.Handler, at string) string {
	t.Helper()
	for range 5 {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, at, nil))
		if w.Code == http.StatusOK {
			path, query, _ := strings.Cut(at, "?")
			ours, _, _ := address.Strip(query)
			return address.With(path, ours)
		}
		if w.Code != http.StatusFound {
			return at + ", which answers " + http.StatusText(w.Code)
		}
		at = w.Header().Get("Location")
	}
	return at + ", which redirects again"
}

// browserEncode returns an address as a browser sends it: without its fragment, and with some
// characters escaped.
func browserEncode(text string) string {
	text, _, _ = strings.Cut(strings.TrimRight(strings.ReplaceAll(text, "\n", ""), " "), "#")
	path, query, asks := strings.Cut(text, "?")
	path = strings.ReplaceAll(path, `\`, "/")
	encode := func(text, signs string) string {
		var b strings.Builder
		for _, r := range text {
			if r > '~' || strings.ContainsRune(signs, r) {
				b.WriteString(url.QueryEscape(string(r)))
			} else {
				b.WriteRune(r)
			}
		}
		return strings.ReplaceAll(b.String(), "+", "%20")
	}
	if !asks {
		return encode(path, " \"<>`{}")
	}
	return encode(path, " \"<>`{}") + "?" + encode(query, " \"<>'")
}
