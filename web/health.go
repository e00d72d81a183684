package web

import (
	"errors"
	"net/http"

	"interleave/store"
)

// handleHealth responds with "ok" as long as the process can serve requests.
func (s *site) handleHealth(w http.ResponseWriter, r *http.Request) {
	s.sendPlainTextLine(w, r, http.StatusOK, "ok")
}

// handleReady responds with whether the server should get visitors. A fault of the store gives
// "degraded" with status 200, because stepping and long links still work. Its cause is logged once.
func (s *site) handleReady(w http.ResponseWriter, r *http.Request) {
	if s.shuttingDown.Load() {
		s.sendPlainTextLine(w, r, http.StatusServiceUnavailable, "ending")
		return
	}
	if s.Store == nil || s.Store.Err() != nil {
		s.sendPlainTextLine(w, r, http.StatusOK, "degraded: short links and rooms are off; the log says why")
		return
	}
	line := "ready"
	err := s.Store.Trouble()
	switch {
	case err == nil:
	case errors.Is(err, store.ErrDiskFull):
		line = "degraded: the disk is full; short links and rooms are not stored"
	case errors.Is(err, store.ErrNoSpace):
		line = "degraded: NATS has no space for opened files; the log says how much it needs"
	case errors.Is(err, store.ErrFilesNotStored):
		line = "degraded: opened files are not stored; the log says why"
	case errors.Is(err, store.ErrReplaced):
		line = "degraded: the file of the store was removed or replaced; start the server again"
	default:
		line = "degraded: short links and rooms are not stored; the log says why"
	}
	if before := s.readiness.Swap(line); err != nil && before != line && !errors.Is(err, store.ErrNoSpace) { // the store logs that
		s.Log.Error("nothing can be stored", "err", err)
	}
	s.sendPlainTextLine(w, r, http.StatusOK, line)
}

func (s *site) sendPlainTextLine(w http.ResponseWriter, r *http.Request, status int, line string) {
	w.Header().Set("Cache-Control", "no-store")
	s.env.Send(w, r, status, "text/plain; charset=utf-8", []byte(line+"\n"))
}
