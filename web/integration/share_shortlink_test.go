//go:build long

package integration

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"interleave/store"
	"interleave/web"
)

// A chapter's Share menu links to the chapter, and so does a short link made from it.
func TestShortChapter(t *testing.T) {
	h, _, _ := keeping(t, "")
	chapter := "/s/hdds-17458/walk/timing?answer=oldearly"
	link := shared(t, h, chapter)
	digest, ok := strings.CutPrefix(link, "http://example.com"+chapter+"&d=")
	if !ok || len(digest) != 4 || get(h, link).Header.Get("Location") != chapter {
		t.Fatalf("the chapter shares %s, want a link with a digest of 4 characters that leads to %s", link, chapter)
	}
	chapter += "&d=" + digest
	short := made(t, h, url.Values{"link": {link}, "title": {"look"}})
	page := body(t, get(h, short))
	wantText(t, "the page of the short link", text(page), "It leads to “Is flushing enough?” in the walkthrough of HDDS-17458")
	wantText(t, "the page of the short link", page, `href="`+chapter+`"`)
	if r := get(h, made(t, h, url.Values{"link": {link}})); r.Header.Get("Location") != chapter {
		t.Errorf("the short link leads to %s, want %s", r.Header.Get("Location"), chapter)
	}
}

// TestShortLinkCountsAsItsPage has runs with a tail, which only a reader's own run does not count.
func TestShortLinkCountsAsItsPage(t *testing.T) {
	h, _, _ := keeping(t, "")
	for link, count := range map[string]string{
		"17458?v=om1.wait.om2.wait&k=12&p=report": "12 of 32",
		"17458?a=2&w=patched&p=report":            "29 of 32",
		"17458?k=15&p=report&i=26":                "25 of 28",
		"17458?e=a1.a2":                           "2 of 2",
	} {
		page := body(t, get(h, "/s/hdds-"+link))
		short := body(t, get(h, made(t, h, url.Values{"link": {"/s/hdds-" + link}})+"/made"))
		for place, says := range map[string]string{
			"the timeline":   find(page, "#schedule .pos").text(),
			"the title":      attributeOf(page, "view", "data-title"),
			"the short link": find(short, "p:matches(It leads to)").text(),
		} {
			if !strings.Contains(says, "tep "+count) {
				t.Errorf("%s: %s says %q, want step %s", link, place, says, count)
			}
		}
	}
}

// expired stores a link that ends within the second, which counts as over. At
// the turn of a second that may be too late already.
func expired(t *testing.T, s *store.Store) string {
	t.Helper()
	for {
		code, err := s.PutLink(t.Context(), store.Link{Address: "/s/hdds-17458", Expires: time.Now().Truncate(time.Second).Add(time.Second - 1)})
		if _, late := errors.AsType[store.Invalid](err); late {
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		return code
	}
}

func TestShortLinkAnswers(t *testing.T) {
	h, s, _ := keeping(t, "")
	code := expired(t, s)
	gone, err := s.PutLink(t.Context(), store.Link{Address: "/s/gone"})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		target string
		status int
		says   string
	}{
		{"/l/0000000", 404, "There is no such short link"},
		{"/l/" + code, 410, "This short link has expired"},
		{"/l/" + code + "/made", 410, "This short link has expired"},
		{"/l/" + code + ".", 410, "This short link has expired"},
		{"/l/" + code + "/", 410, "This short link has expired"},
		{"/l/" + strings.ToUpper(code) + "),", 410, "This short link has expired"},
		{"/l/ABCDEFG", 404, "There is no such short link"},
		{"/l/ABC", 400, "This is not a short link"},
		{"/l/%3Cscript%3E", 400, "This is not a short link"},
		{"/l/" + strings.Repeat("a", 5000), 400, "This is not a short link"},
		{"/l", 400, "This is not a short link"},
		{"/l/", 400, "This is not a short link"},
		{"/l/" + gone + "/made", 200, "Another version made this link"},
		{"/l/" + gone + "/more", 404, "No page has this address"},
	} {
		r := get(h, c.target)
		if page := text(body(t, r)); r.StatusCode != c.status || !strings.Contains(page, c.says) || !strings.Contains(page, "All reports") {
			t.Errorf("%.40s answers %d and says %.300q; want %d and %q", c.target, r.StatusCode, page, c.status, c.says)
		}
	}
}

// A form that is invalid, too large or from another site stores nothing, and the page says what is
// wrong. GET and HEAD store nothing either.
func TestShortLinkRefused(t *testing.T) {
	h, _, file := keeping(t, "")
	before := size(t, file)
	for name, c := range map[string]struct {
		form    url.Values
		headers []string
		status  int
		says    string
	}{
		"another site": {
			form:    url.Values{"link": {"/s/hdds-17458"}},
			headers: []string{"Sec-Fetch-Site", "cross-site"},
			status:  403,
			says:    "came from another site",
		},
		"another origin": {
			form:    url.Values{"link": {"/s/hdds-17458"}},
			headers: []string{"Origin", "http://evil.example"},
			status:  403,
			says:    "came from another site",
		},
		"no origin at all": {
			form:    url.Values{"link": {"/s/hdds-17458"}},
			headers: []string{"Origin", "null"},
			status:  403,
			says:    "came from another site",
		},
		"no link": {form: url.Values{}, status: 400, says: "This is not an Interleave link"},
		"a foreign link": {
			form:   url.Values{"link": {"https://evil.example/"}},
			status: 400,
			says:   "This is not an Interleave link",
		},
		"no scenario": {form: url.Values{"link": {"/s/nope"}}, status: 404, says: `There is no report "nope"`},
		"an unknown event": {
			form:   url.Values{"link": {"/s/hdds-17458?e=a1.q9"}},
			status: 400,
			says:   `HDDS-17458 has no event "q9"`,
		},
		"a long title": {
			form:   url.Values{"link": {"/s/hdds-17458"}, "title": {strings.Repeat("é", 101)}},
			status: 400,
			says:   "The title has 101 characters: the limit is 100.",
		},
		"two lines": {
			form:   url.Values{"link": {"/s/hdds-17458"}, "title": {"a\nb"}},
			status: 400,
			says:   "The title has more than one line.",
		},
		"not UTF-8": {
			form:   url.Values{"link": {"/s/hdds-17458"}, "note": {"\xff"}},
			status: 400,
			says:   "The note is not valid UTF-8.",
		},
		"a long note": {
			form:   url.Values{"link": {"/s/hdds-17458"}, "note": {strings.Repeat("x", 1001)}},
			status: 400,
			says:   "The note has 1001 characters",
		},
		"too much": {
			form:   url.Values{"link": {"/s/hdds-17458"}, "note": {strings.Repeat("x", 17000)}},
			status: 413,
			says:   "more than 16 KiB together",
		},
	} {
		r := post(h, "/l", c.form, c.headers...)
		if page := text(body(t, r)); r.StatusCode != c.status || !strings.Contains(page, c.says) {
			t.Errorf("%s: the answer is %d and says %.300q; want %d and %q", name, r.StatusCode, page, c.status, c.says)
		}
	}
	for _, method := range []string{http.MethodGet, http.MethodHead} {
		for _, target := range []string{"/l?link=/s/hdds-17458", "/l/0000000", "/l/0000000/made", "/s/hdds-17458"} {
			h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(method, target, nil))
		}
	}
	if after := size(t, file); after != before {
		t.Errorf("the store grew from %d to %d bytes", before, after)
	}
}

// Submitting the same form several times at once stores one short link.
func TestShortLinkAtOnce(t *testing.T) {
	h, _, file := keeping(t, "")
	form := url.Values{"link": {"/s/hdds-17458?e=a1"}, "title": {"pressed"}}
	answers := make(chan string)
	for range 5 {
		go func() { answers <- post(h, "/l", form).Header.Get("Location") }()
	}
	first := <-answers
	for range 4 {
		if at := <-answers; at != first || at == "" {
			t.Errorf("the answers lead to %q and %q, want one short link", first, at)
		}
	}
	if r, err := store.Check(filepath.Dir(file)); err != nil || r != (store.Report{Whole: 1}) {
		t.Errorf("store.Check() = %+v, %v; want one whole record and nothing else", r, err)
	}
}

// Behind a proxy, the form works under the base path, and the short link has the public host.
func TestShortLinkBehindProxy(t *testing.T) {
	h, _, _ := keeping(t, "http://viz.example.org/class/")
	if !strings.Contains(body(t, get(h, "/class/s/hdds-17458")), `action="/class/l"`) {
		t.Error("the form does not lead under the base path")
	}
	form := url.Values{"link": {shared(t, h, "/class/s/hdds-17458?e=a1")}}
	r := post(h, "/class/l", form, "Origin", "http://viz.example.org")
	at := r.Header.Get("Location")
	if r.StatusCode != http.StatusSeeOther || !strings.HasPrefix(at, "/class/l/") {
		t.Fatalf("the answer is %d, %q; want 303 to /class/l/…", r.StatusCode, at)
	}
	if page := body(t, get(h, at)); !strings.Contains(page, `value="http://viz.example.org`+strings.TrimSuffix(at, "/made")+`"`) {
		t.Error("the page does not have the short link with its host")
	}
	if r := get(h, strings.TrimSuffix(at, "/made")); !strings.HasPrefix(r.Header.Get("Location"), "/class/s/hdds-17458?m=3.4&d=") {
		t.Errorf("the short link leads to %q, want /class/s/hdds-17458?m=3.4&d=…", r.Header.Get("Location"))
	}
}

// One host can store enough short links at once for a class. After that it is told when to retry.
// Other hosts are not affected.
func TestShortLinkRate(t *testing.T) {
	h, _, _ := keeping(t, "")
	from := func(host string) *http.Response {
		r := httptest.NewRequest(http.MethodPost, "/l", strings.NewReader("link=/s/hdds-17458"))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		r.RemoteAddr = host
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		return w.Result()
	}
	for i := range 200 {
		r := from(fmt.Sprintf("[2001:db8::%d]:%d", i, i))
		if r.StatusCode == http.StatusSeeOther {
			continue
		}
		if i < 30 {
			t.Errorf("only %d requests were accepted, want at least 30", i)
		}
		what := fmt.Sprintf("request %d", i)
		wantStatus(t, what, r.StatusCode, http.StatusTooManyRequests)
		if r.Header.Get("Retry-After") == "" {
			t.Errorf("the answer to %s has no Retry-After header", what)
		}
		wantText(t, "the answer to "+what, text(body(t, r)), "Nothing was saved")
		if r := from("192.0.2.1:1"); r.StatusCode != http.StatusSeeOther {
			t.Errorf("another host is answered with %d, want 303", r.StatusCode)
		}
		return
	}
	t.Error("nothing is too much")
}

// Without a store, step pages still work. The pages say why there are no short links or classes.
func TestShortLinksOff(t *testing.T) {
	h := start(t, web.Config{Scenarios: listed()[:1], StoreOff: fmt.Errorf("the data folder /x %w", store.ErrInUse)})
	page := body(t, get(h, "/s/hdds-17458"))
	if !strings.Contains(page, "There are no short links here: another process uses the data folder of this server. Long links still work.") || strings.Contains(page, `id="shortlink"`) {
		t.Error("the step page does not say that short links are off")
	}
	for what, r := range map[string]*http.Response{
		"opening a short link": get(h, "/l/0000000"),
		"making a short link":  post(h, "/l", url.Values{"link": {"/s/hdds-17458"}}),
		"opening a room":       get(h, "/room/abcdefgh"),
		"making a room":        post(h, "/room", nil),
	} {
		wantStatus(t, what, r.StatusCode, http.StatusServiceUnavailable)
		wantText(t, "the page after "+what, text(body(t, r)), "Another process uses the data folder")
	}
	if page := text(body(t, post(h, "/room", nil))); !strings.Contains(page, "This server has no classes") {
		t.Errorf("starting a class says %s, want “This server has no classes”", page)
	}
}

// If a short link cannot be stored, the page reports an error and offers the long link.
func TestStoreFails(t *testing.T) {
	h, s, _ := keeping(t, "")
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	r := post(h, "/l", url.Values{"link": {"/s/hdds-17458?e=a1"}})
	wantStatus(t, "POST /l with a closed store", r.StatusCode, http.StatusInternalServerError)
	wantText(t, "the error page", body(t, r), "The short link was not saved", `href="/s/hdds-17458?e=a1"`)
	if r := get(h, "/l/0000000"); r.StatusCode != http.StatusInternalServerError {
		t.Errorf("reading is answered with %d, want 500", r.StatusCode)
	}
}
