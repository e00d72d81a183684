//go:build long

package integration

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"bytes"
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/engine/enginetest"
	"interleave/web"
)

//check:race Handlers count and log beside the test.

// The metrics count requests, whether they came over HTTP or a socket, and the sockets and classrooms that
// are open.
func TestMetrics(t *testing.T) {
	h, _, _ := keeping(t, "")
	searchAhead(t, h, shownNext)
	server := httptest.NewServer(h)
	defer server.Close()
	presenter := newVisitor(t, server.URL)
	_, classroom, _ := presenter.opens("/room", url.Values{"link": {shownFirst}})
	socket := presenter.enters(classroom)
	says(t, socket, `{"seen":1,"step":"`+shownNext+`"}`)
	hears(t, socket)
	newVisitor(t, server.URL).enters(classroom)
	for told := ""; !strings.Contains(told, `"followers":1`); { // who has come in
		_, b, err := socket.Read(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		told = string(b)
	}
	get(h, "/s/hdds-1")
	var b bytes.Buffer
	h.WriteMetrics(&b)
	for _, want := range []string{
		`viz_request_duration_seconds_count{route="/room/{code}",status="200"} 3`, // where making it leads, and each page
		`viz_request_duration_seconds_count{route="/s/{id}",status="200"} 4`,      // in each of them, and the step
		`viz_request_duration_seconds_count{route="/s/{id}",status="404"} 1`,
		`viz_request_duration_seconds_bucket{route="/room",status="303",le="+Inf"} 1`,
		"# HELP viz_rooms Classes that somebody is in, or was minutes ago.", "# TYPE viz_rooms gauge",
		"# TYPE viz_request_duration_seconds histogram", "# TYPE viz_searches_total counter",
		"viz_sockets 2", "viz_rooms 1", "viz_room_pages 2", "viz_searches_running 0",
	} {
		if !strings.Contains(b.String(), want+"\n") {
			t.Errorf("the metrics do not have %s", want)
		}
	}
	if bare := regexp.MustCompile(`(?m)^# HELP viz_\S+$`).FindString(b.String()); bare != "" {
		t.Errorf("%s has no text", bare)
	}
	if t.Failed() {
		t.Log(regexp.MustCompile(`(?m)^.*_bucket.*\n`).ReplaceAllString(b.String(), ""))
	}
}

// Even the debug log contains no classroom code, cookie or handover key, including when a page fails.
func TestLogKeepsSecrets(t *testing.T) {
	_, kept, _ := keeping(t, "")
	var log bytes.Buffer
	h := start(t, web.Config{Scenarios: []*engine.Scenario{enginetest.Failing(enginetest.ViewFails), listed()[0]}, Store: kept,
		Log: slog.New(slog.NewTextHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))})
	made := post(h, "/room", url.Values{"link": {shownFirst}})
	classroom := made.Header.Get("Location")
	presenter := made.Cookies()[0]
	student := from(h, "192.0.2.1", classroom).Cookies()[0]
	offer := httptest.NewRequest(http.MethodPost, classroom+"/offer", nil)
	offer.AddCookie(presenter)
	w := httptest.NewRecorder()
	h.ServeHTTP(w, offer)
	key := regexp.MustCompile(`take\?key=(\w+)`).FindStringSubmatch(w.Body.String())[1]
	from(h, "192.0.2.1", classroom+"/take?key="+key, student)
	from(h, "192.0.2.1", "/open?link=http://x"+classroom, student)
	from(h, "192.0.2.1", classroom+"/ws", presenter)
	h.ServeHTTP(gone{}, httptest.NewRequest(http.MethodGet, classroom+"/take?key="+key, nil))
	taken := post(h, classroom+"/take", url.Values{"key": {key}}).Cookies()[0]
	from(h, "192.0.2.1", "/s/hdds-1?e=a1.a2")

	secrets := map[string]string{
		"the code":               classroom[len("/room/"):],
		"the presenter's secret": presenter.Value,
		"the next presenter's":   taken.Value,
		"a follower's cookie":    student.Value,
		"the key":                key,
	}
	for what, secret := range secrets {
		if strings.Contains(log.String(), secret) {
			t.Errorf("the log has %s:\n%s", what, log.String())
		}
	}
	for _, want := range []string{"route=/room/{code}/take status=200", "the reader is gone", "status=500"} {
		if !strings.Contains(log.String(), want) {
			t.Errorf("the log does not have %q:\n%s", want, log.String())
		}
	}
}

// gone is a visitor who has hung up.
type gone struct{}

func (gone) Header() http.Header       { return http.Header{} }
func (gone) WriteHeader(int)           {}
func (gone) Write([]byte) (int, error) { return 0, http.ErrHandlerTimeout }

// Nothing is logged as an error when a client disconnects while its page is rendered.
func TestReaderLeaves(t *testing.T) {
	var log bytes.Buffer
	h := start(t, web.Config{Scenarios: listed()[:1], Log: slog.New(slog.NewTextHandler(&log, nil))})
	ctx, hangUp := context.WithCancel(t.Context())
	hangUp()
	for _, target := range []string{"/s/hdds-17458", "/nowhere"} {
		h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodGet, target, nil))
	}
	if log.Len() > 0 {
		t.Errorf("the log has %s, want it empty", log.String())
	}
}

func TestConfigNeedsNoLogger(t *testing.T) {
	site := web.New(web.Config{Scenarios: listed()[:1]})
	defer site.Shutdown(t.Context())
	if status := get(site, "/help").StatusCode; status != http.StatusOK {
		t.Errorf("/help answers %d, want 200", status)
	}
}
