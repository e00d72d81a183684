package integration

import (
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
)

//check:race The server searches in the background.

func TestShortLink(t *testing.T) {
	h, _, _ := keeping(t, "")
	link := shared(t, h, "/s/hdds-17458?k=15&p=report")
	long := strings.TrimPrefix(link, "http://example.com")
	form := url.Values{"link": {link}}
	bare := made(t, h, form)
	if r := get(h, bare); r.StatusCode != http.StatusFound || r.Header.Get("Location") != long {
		t.Errorf("%s is answered with %d, %q; want %s", bare, r.StatusCode, r.Header.Get("Location"), long)
	}
	const stale = "made for another state"
	if control := "/s/hdds-17458?m=3&d=0000&e=a1"; !strings.Contains(body(t, get(h, control)), stale) {
		t.Errorf("%s does not say %q, so its absence shows nothing", control, stale)
	}
	state := text(body(t, get(h, long)))
	wantText(t, long, state, "The replicas have diverged: om1 deleted the bucket, om2 refused")
	wantNoText(t, long, state, stale)
	if again := made(t, h, url.Values{"link": {"/s/hdds-17458?p=report&k=15"}, "title": {" "}}); again != bare {
		t.Errorf("the same state got %s and %s, want one short link", bare, again)
	}
	form["title"] = []string{`<img src=x onerror=alert(1)> "'>`}
	form["note"] = []string{"</script>\r\njavascript:alert(1)"}
	told := made(t, h, form)
	headings := map[string]string{
		told:           "<h1>&lt;img src=x onerror=alert(1)&gt; &#34;&#39;&gt;</h1>",
		told + "/made": "<h1>Short link</h1>",
		bare + "/made": "<h1>Short link</h1>",
	}
	for target, heading := range headings {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(http.MethodGet, target, nil))
		page := w.Body.String()
		if strings.Contains(page, "<img") || strings.Count(page, "</script>") != 2 || w.Code != http.StatusOK {
			t.Errorf("%s answers %d and has the words as more than text", target, w.Code)
		}
		short := strings.TrimSuffix(target, "/made")
		wants := []string{
			heading,
			`value="http://example.com` + short + `"`,
			`value="http://example.com` + strings.ReplaceAll(long, "&", "&amp;") + `"`,
			`href="` + strings.ReplaceAll(long, "&", "&amp;") + `"`,
			"It leads to step 15 of 27 of HDDS-17458",
		}
		for _, want := range wants {
			if !strings.Contains(page, want) {
				t.Errorf("%s does not have %s", target, want)
			}
		}
		if strings.HasPrefix(target, told) && !strings.Contains(page, "&lt;/script&gt;\njavascript:alert(1)") {
			t.Errorf("%s does not have the note", target)
		}
	}
}

// made sends a form that must be taken, and gives where the short link is.
func made(t *testing.T, h http.Handler, form url.Values) string {
	t.Helper()
	r := post(h, "/l", form, "Sec-Fetch-Site", "same-origin")
	short, ok := strings.CutSuffix(r.Header.Get("Location"), "/made")
	if r.StatusCode != http.StatusSeeOther || !ok {
		t.Fatalf("the form answers %d, %q; want 303 to …/made: %s", r.StatusCode, r.Header.Get("Location"), text(body(t, r)))
	}
	return short
}

// shared is the link that a page has to share.
func shared(t *testing.T, h http.Handler, target string) string {
	t.Helper()
	link := find(body(t, get(h, target)), "[readonly][value]").attr("value")
	if !strings.Contains(link, "/s/") {
		t.Fatalf("%s has no link to share", target)
	}
	return link
}

// An imported trace opens as a run, whose page claims no more than the file says.
func TestOpenTrace(t *testing.T) {
	h := taking(t, nil)
	answer := give(t, h, "/import", "", "", trace(t, "token-picture.out"))
	at := answer.Header.Get("Location")
	if answer.StatusCode != http.StatusSeeOther || !strings.HasPrefix(at, "/s/file-") {
		t.Fatalf("the import answers %d and leads to %q, want 303 to /s/file-…", answer.StatusCode, at)
	}
	for _, c := range []struct{ query, says string }{
		{"", "Steps 7 to 12 repeat forever. That violates AllDone."},
		{"?k=3", "Recorded by TLC: the file has no other interleavings."},
		{"?k=3", "Step 3, state 4 in the file: Take(b)"},
	} {
		if says := text(body(t, get(h, at+c.query))); !strings.Contains(says, c.says) {
			t.Errorf("%s does not say %q", c.query, c.says)
		}
	}
	page := body(t, get(h, at+"?k=3"))
	wantText(t, "the page", page, `<img class="portrait" src="data:image/svg+xml;base64,`, `<s>[type |-> "token", to |-> "b"]</s>`)
	wantNoClaims(t, page)
	for _, path := range []string{"/export?format=html", "/embed", "/picture.png"} {
		if r := get(h, at+path); r.StatusCode != http.StatusOK {
			t.Errorf("%s answers %d, want 200", path, r.StatusCode)
		}
	}
}

// wantNoClaims checks that the page of a file has none of the parts with which a model's page judges
// a run. A model's page is the control.
func wantNoClaims(t *testing.T, page string) {
	t.Helper()
	control := read(t, "/s/hdds-17458?e=a1")
	for _, claim := range []string{"data-outcome=", "w=patched", `/about`} {
		if !strings.Contains(control, claim) {
			t.Errorf("a model's page has no %s, so its absence shows nothing: name what has replaced it", claim)
		}
		if strings.Contains(page, claim) {
			t.Errorf("the page of a file has %s, want no such claim", claim)
		}
	}
}

// Logs are matched to a run, and their lines are shown beside its events. If the logs or the form are
// invalid, the page says why.
func TestMatch(t *testing.T) {
	h := serve(t, "http://viz.example.org/class/")
	const created = "2026-03-01 12:00:01,000 INFO om.OMSnapshotCreateRequest: Created snapshot '<b>x' (snapshotId='5f') under path 'sales/orders'\n"
	const refused = created + "2026-03-01 12:00:03,000 ERROR om.OMBucketDeleteRequest: Delete bucket failed for bucket:orders in volume:sales\n"
	const audited = `2026-03-01 12:00:03,000 | INFO  | OMAudit | user=a | op=DELETE_BUCKET {"volume":"sales","bucket":"orders","Transaction":"7"} | ret=`
	auditedFailure := strings.Replace(audited, "INFO ", "ERROR", 1) + "FAILURE | CONTAINS_SNAPSHOT\n"
	unpatched := func(more ...string) map[string]string {
		form := map[string]string{"skew": "1", "setup": "shipped"}
		for i := 0; i < len(more); i += 2 {
			form[more[i]] = more[i+1]
		}
		return form
	}
	for _, c := range []struct {
		texts, files map[string]string
		status       int
		says         string // sentences, one a line
	}{
		{
			texts:  unpatched("text-om1", created),
			files:  map[string]string{"file-om2": refused},
			status: 200,
			says:   "om2:2 Delete bucket failed for bucket:orders in volume:sales",
		},
		{
			texts:  unpatched("text-om1", created),
			status: 200,
			says:   "href=\"/class/s/hdds-17458?e=a1\"\n>“The replicas agree” can be violated 14 events later</a>\nom1:1 Created snapshot '<b>x'",
		},
		{
			texts:  unpatched("text-om1", refused+strings.ReplaceAll(created, "<b>x", "other"), "text-om2", created),
			status: 200,
			says:   "<h1>No sign: \nSet aside, because the run does not explain them</h2><p class=\"line\">om1:3 ",
		},
		{texts: unpatched("text-om1", refused, "setup", "patched"), status: 200, says: "om1:2 is not explained: "},
		{
			texts:  unpatched("text-om1", audited+"SUCCESS |\n", "text-om2", auditedFailure),
			status: 200,
			says:   "<h1>Bug: \n<p class=\"line\">om2:1 2026-03-01 12:00:03,000 user=",
		},
		{
			texts: unpatched(),
			files: map[string]string{
				"file logs/alder/ozone-om.log": created,
				"file logs/alder/om-audit.log": audited + "SUCCESS |\n",
				"file logs/alder/gc.txt":       "pause",
				"file logs/beech/om-audit.log": auditedFailure,
			},
			status: 200,
			says:   "<h1>Bug: \nfrom beech/om-audit.log\nalder/gc.txt is left out",
		},
		{
			texts:  unpatched(),
			files:  map[string]string{"file om1.log": created, "file om2.log": created, "file om-audit-alder.log": audited + "SUCCESS |\n"},
			status: 400,
			says:   "says which OM wrote om-audit-alder.log. Give each file under",
		},
		{
			texts:  unpatched(),
			files:  map[string]string{"file om4.log": created, "file om5.log": refused},
			status: 200,
			says:   "<h1>No sign: \nom5 | 2026-03-01 12:00:03.000Z ERROR OMBucketDeleteRequest",
		},
		{
			texts:  unpatched(),
			files:  map[string]string{"file om1.log": created, "file om2.log.gz": "\x1f\x8b\x08"},
			status: 200,
			says:   "<h1>Maybe: these logs are incomplete\nom2.log.gz is left out",
		},
		{texts: unpatched(), status: 400, says: "No log was given: paste one, or choose a file."},
		{texts: unpatched("text-om1", "hello"), status: 400, says: "The text of om1 is no log: no line begins with a date"},
		{
			texts:  unpatched("text-om1", "2026-03-01 12:00:01,000 INFO a.B: c"),
			status: 200,
			says:   "No line is one that hdds-17458 knows",
		},
		{
			texts:  unpatched("text-om1", created, "skew", "NaN"),
			status: 400,
			says:   "The clocks differ by a number of seconds from 0 to 86400.",
		},
		{texts: unpatched("text-om1", created, "setup", "<b>"), status: 400, says: "hdds-17458 has no setup"},
		{texts: unpatched("text-om1", strings.Repeat(created, 12_000)), status: 413, says: "These logs are more than 1 MiB"},
	} {
		r := giveLogs(t, h, "/class/s/hdds-17458/match", c.texts, c.files)
		page := strings.ToLower(html.UnescapeString(body(t, r)))
		for says := range strings.SplitSeq(c.says, "\n") {
			if r.StatusCode != c.status || !strings.Contains(page, strings.ToLower(says)) {
				t.Errorf("status %d, want %d and %q:\n%.2000s", r.StatusCode, c.status, says, page)
			}
		}
	}
	if r := get(h, "/class/s/hdds-17458/match"); r.StatusCode != 200 || !strings.Contains(body(t, r), `name="file-om2"`) {
		t.Errorf("the page answers %d, want 200 and the field file-om2", r.StatusCode)
	}
	if r := get(h, "/class/s/nothing/match"); r.StatusCode != 404 {
		t.Errorf("a scenario that there is not answers %d", r.StatusCode)
	}
}
