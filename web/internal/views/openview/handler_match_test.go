package openview

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/scenarios"
	"interleave/web/internal/httpx"
	"interleave/web/internal/urls"
)

// starvedReader stands for a server that gets no processor for a while.
type starvedReader struct {
	io.ReaderAt
	pause time.Duration
}

func (r *starvedReader) ReadAt(b []byte, offset int64) (int, error) {
	time.Sleep(r.pause) // on the fake clock
	r.pause = 0
	return r.ReaderAt.ReadAt(b, offset)
}

// However long a busy server takes, valid logs get their whole search or the advice to try again.
func TestBusyServerBlamesNoLog(t *testing.T) {
	const log = "2026-03-01 12:00:01,000 INFO om.OMSnapshotCreateRequest: Created snapshot 's' (snapshotId='5f') under path 'a/b'\n"
	sc := engine.Find(scenarios.Verified(), "hdds-17458")
	for _, c := range []struct {
		pause time.Duration
		want  error
	}{
		{pause: 0},
		{pause: 8 * time.Second},
		{pause: readTimeout - time.Second},
		{pause: readTimeout + time.Second, want: errBusy},
		{pause: time.Hour, want: errBusy},
	} {
		synctest.Test(t, func(t *testing.T) {
			h := NewMatchHandler(&Handler{Env: &httpx.Env{URLs: &urls.URLs{}, Uploads: httpx.UploadsOn}})
			r := httptest.NewRequest(http.MethodPost, "/", nil)
			r.Form = url.Values{"skew": {"1"}, "setup": {"shipped"}}
			content := &starvedReader{strings.NewReader(log), c.pause}
			files := formFiles{"file": {{Name: "om1.log", Path: "om1.log", Size: int64(len(log)), Content: content}}}
			result, err := h.matchLogs(r, files, sc)
			if !errors.Is(err, c.want) {
				t.Fatalf("after a pause of %v, the error is %v, want %v", c.pause, err, c.want)
			}
			if err == nil && result.Found.Fit == nil {
				t.Errorf("after a pause of %v, no run fits the log, want one", c.pause)
			}
		})
	}
}
