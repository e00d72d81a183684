package integration

import (
	"bytes"
	"cmp"
	"context"
	"html"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
)

// giveLogs sends the form of the match page.
func giveLogs(t *testing.T, h http.Handler, target string, texts, files map[string]string) *http.Response {
	t.Helper()
	w := httptest.NewRecorder()
	h.ServeHTTP(w, logsGiven(t, target, texts, files))
	return w.Result()
}

// logsGiven returns the form of the match page. A key of files is a field, and perhaps a space and the file's path.
func logsGiven(t *testing.T, target string, texts, files map[string]string) *http.Request {
	t.Helper()
	var b bytes.Buffer
	form := multipart.NewWriter(&b)
	for name, text := range texts {
		_ = form.WriteField(name, text) // into memory
	}
	for name, text := range files {
		field, path, _ := strings.Cut(name, " ")
		part, err := form.CreateFormFile(field, cmp.Or(path, "om.log"))
		if err != nil {
			t.Fatal(err)
		}
		_, _ = part.Write([]byte(text))
	}
	_ = form.Close()
	r := httptest.NewRequest(http.MethodPost, target, &b)
	r.Header.Set("Content-Type", form.FormDataContentType())
	return r
}

// TestMatchTurns checks that several visitors get their answers at the same time, and that those who
// have left do not hold up the others.
func TestMatchTurns(t *testing.T) { testMatchTurns(t, firstCase) }

func testMatchTurns(t *testing.T, p portion) {
	h := reading()
	report := "hdds-17579"
	field := "text"
	line := "a.RaftServer$Division: om2@group-1: change Leader from null to om2 at term 2 for becomeLeader"
	const answer = "maybe"
	if p == firstCase { // Under the race detector even this small search needs several turns.
		report = "hdds-17458"
		field = "text-om1"
		line = "om.OMSnapshotCreateRequest: Created snapshot 's' (snapshotId='5f') under path 'sales/orders'"
	}
	gone, leave := context.WithCancel(t.Context())
	leave()
	var visitors sync.WaitGroup
	for _, ctx := range []context.Context{t.Context(), gone, t.Context(), gone} {
		form := map[string]string{"skew": "1", "setup": "shipped", field: "2026-03-01 12:00:01,000 INFO " + line + "\n"}
		r := logsGiven(t, "/s/"+report+"/match", form, nil)
		visitors.Go(func() {
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r.WithContext(ctx))
			if ctx != gone && (w.Code != http.StatusOK || !strings.Contains(w.Body.String(), `data-answer="`+answer+`"`)) {
				t.Errorf("matching answers %d, want 200 and the answer %q:\n%.1000s", w.Code, answer, w.Body)
			}
		})
	}
	visitors.Wait()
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
