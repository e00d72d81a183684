package web

import (
	"errors"
	"net/http"

	"interleave/store"
)

// handleHealth responds with "ok" as long as the process can serve requests.
func (s *Site) handleHealth(w http.ResponseWriter, r *http.Request) {
	s.sendPlainTextLine(w, r, http.StatusOK, "ok")
}

// handleReady responds with whether the server should get visitors. A fault of the store gives
// "degraded" with status 200, because stepping and long links still work. Its cause is logged once.
func (s *Site) handleReady(w http.ResponseWriter, r *http.Request) {
	if s.shuttingDown.Load() {
		s.sendPlainTextLine(w, r, http.StatusServiceUnavailable, "ending")
		return
	}
	if s.config.Store == nil || s.config.Store.Err() != nil {
		s.sendPlainTextLine(w, r, http.StatusOK, "degraded: short links and rooms are off; the log says why")
		return
	}
	err := s.config.Store.Trouble()
	line := describeReadiness(err)
	before := s.readiness.Swap(line)
	isNewTrouble := err != nil && before != line
	if isNewTrouble && !errors.Is(err, store.ErrNoSpace) { // the store logs ErrNoSpace itself
		s.config.Log.Error("nothing can be stored", "err", err)
	}
	s.sendPlainTextLine(w, r, http.StatusOK, line)
}

// describeReadiness returns the line that /readyz sends for a result of [store.Store.Trouble].
func describeReadiness(err error) string {
	switch {
	case err == nil:
		return "ready"
	case errors.Is(err, store.ErrDiskFull):
		return "degraded: the disk is full; short links and rooms are not stored"
	case errors.Is(err, store.ErrNoSpace):
		return "degraded: NATS has no space for opened files; the log says how much it needs"
	case errors.Is(err, store.ErrFilesNotStored):
		return "degraded: opened files are not stored; the log says why"
	case errors.Is(err, store.ErrReplaced):
		return "degraded: the file of the store was removed or replaced; start the server again"
	}
	return "degraded: short links and rooms are not stored; the log says why"
}

func (s *Site) sendPlainTextLine(w http.ResponseWriter, r *http.Request, status int, line string) {
	w.Header().Set("Cache-Control", "no-store")
	s.env.Send(w, r, status, "text/plain; charset=utf-8", []byte(line+"\n"))
}
