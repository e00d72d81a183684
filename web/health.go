package web

import (
	"errors"
	"net/http"

	"interleave/store"
)

// handleHealth answers as long as the process does anything.
func (s *site) handleHealth(w http.ResponseWriter, r *http.Request) {
	s.sendLine(w, r, http.StatusOK, "ok")
}

// handleReady says whether to send visitors here. Without a store they can step, and long links work.
// So a fault of the store is no reason to send them elsewhere. The log has its cause, once.
func (s *site) handleReady(w http.ResponseWriter, r *http.Request) {
	if s.shuttingDown.Load() {
		s.sendLine(w, r, http.StatusServiceUnavailable, "ending")
		return
	}
	if s.Store == nil || s.Store.Err() != nil {
		s.sendLine(w, r, http.StatusOK, "degraded: short links and rooms are off; the log says why")
		return
	}
	line, err := "ready", s.Store.Trouble()
	switch {
	case err == nil:
	case errors.Is(err, store.ErrDiskFull):
		line = "degraded: the disk is full; short links and rooms are not stored"
	case errors.Is(err, store.ErrNoSpace):
		line = "degraded: NATS has no space for opened files; the log says how much it needs"
	case errors.Is(err, store.ErrReplaced):
		line = "degraded: the file of the store was removed or replaced; start the server again"
	default:
		line = "degraded: short links and rooms are not stored; the log says why"
	}
	if before := s.readiness.Swap(line); err != nil && before != line && !errors.Is(err, store.ErrNoSpace) { // the store logs that
		s.Log.Error("nothing can be stored", "err", err)
	}
	s.sendLine(w, r, http.StatusOK, line)
}

func (s *site) sendLine(w http.ResponseWriter, r *http.Request, status int, line string) {
	w.Header().Set("Cache-Control", "no-store")
	s.env.Send(w, r, status, "text/plain; charset=utf-8", []byte(line+"\n"))
}
