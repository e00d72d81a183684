package web

import (
	"errors"
	"net/http"

	"interleave/engine/sentences"
	"interleave/store"
	"interleave/web/internal/page"
)

// storeOff says why there is no store.
func (s *site) storeOff() string {
	why := "this server keeps nothing"
	if s.StoreOff != nil {
		why = s.StoreOff.Error()
	}
	return why + ". Long links still work."
}

// noStore is the answer to what needs the store when there is none.
func (s *site) noStore(heading string) error {
	return &wrong{http.StatusServiceUnavailable, heading, sentences.Sentence(s.storeOff()), nil}
}

// storeFault is the answer to what failed in the store. The log has the cause, unless the
// store itself logs it.
func (s *site) storeFault(w http.ResponseWriter, heading string, err error, ways ...page.Way) error {
	const long = " Long links still work."
	if invalid, ok := errors.AsType[store.Invalid](err); ok {
		return &wrong{http.StatusBadRequest, "This short link cannot be made", sentences.Sentence(invalid.Error()), ways}
	}
	if errors.Is(err, store.ErrAway) {
		w.Header().Set("Retry-After", "5")
		return &wrong{http.StatusServiceUnavailable, heading, "This server cannot reach its store. Try again in a moment. Long links still work.", ways}
	}
	s.Log.Error("the store failed", "page", heading, "err", err)
	switch {
	case errors.Is(err, store.ErrFull):
		return &wrong{http.StatusInsufficientStorage, heading, sentences.Sentence(err.Error()), ways}
	case errors.Is(err, store.ErrDiskFull):
		return &wrong{http.StatusInsufficientStorage, heading, "The disk of this server is full." + long, ways}
	case errors.Is(err, store.ErrReplaced):
		return &wrong{http.StatusServiceUnavailable, heading, "Somebody removed or replaced the file in which this server stores links. It has to be started again." + long, ways}
	}
	return &wrong{http.StatusInternalServerError, heading, "The log of the server says why." + long, ways}
}

// healthy answers as long as the process does anything.
func (s *site) healthy(w http.ResponseWriter, r *http.Request) { s.plain(w, r, http.StatusOK, "ok") }

// ready says whether to send visitors here. Without a store they can step, and long links work.
// So a fault of the store is no reason to send them elsewhere. The log has its cause, once.
func (s *site) ready(w http.ResponseWriter, r *http.Request) {
	if s.ending.Load() {
		s.plain(w, r, http.StatusServiceUnavailable, "ending")
		return
	}
	if s.Store == nil || s.Store.Err() != nil {
		s.plain(w, r, http.StatusOK, "degraded: short links and rooms are off; the log says why")
		return
	}
	line, err := "ready", s.Store.Trouble()
	switch {
	case err == nil:
	case errors.Is(err, store.ErrDiskFull):
		line = "degraded: the disk is full; short links and rooms are not stored"
	case errors.Is(err, store.ErrReplaced):
		line = "degraded: the file of the store was removed or replaced; start the server again"
	default:
		line = "degraded: short links and rooms are not stored; the log says why"
	}
	if before := s.readiness.Swap(line); err != nil && before != line {
		s.Log.Error("nothing can be stored", "err", err)
	}
	s.plain(w, r, http.StatusOK, line)
}

func (s *site) plain(w http.ResponseWriter, r *http.Request, status int, line string) {
	w.Header().Set("Cache-Control", "no-store")
	s.send(w, r, status, "text/plain; charset=utf-8", []byte(line+"\n"))
}
