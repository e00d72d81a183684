package httpx

import (
	"net/http"
	"strings"

	"interleave/web/internal/catalog"
)

// longQuery is the length of a query with about 300 events, from which a run counts as long. A page of 2,000 events
// takes about 5 MiB to build.
const longQuery = 1000

// QueueLongRuns builds only a few pages of long runs at a time. [Env.HoldRouteUpload] does so for opened files.
func (e *Env) QueueLongRuns(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		isOfReport := strings.HasPrefix(r.URL.Path, "/s/") && !catalog.NamesUpload(r.URL.Path)
		if len(r.URL.RawQuery) < longQuery || !isOfReport || usesBuild(r) {
			next.ServeHTTP(w, r)
			return
		}
		leave, err := e.Catalog.AwaitMediumTurn(r.Context())
		if err != nil {
			RetryAfter(w, retryBuildAfter)
			e.Fail(w, r, errBusy)
			return
		}
		defer leave()
		setWriteTimeout(w, responseTimeout)
		next.ServeHTTP(&turnWriter{ResponseWriter: w, leave: leave}, r)
	})
}
