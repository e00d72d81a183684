package httpx

import (
	"errors"
	"net/http"
	"strings"

	"interleave/engine/sentences"
	"interleave/store"
	"interleave/web/internal/page"
)

// StoreOffReason says why there is no store, without the name of its folder.
func (e *Env) StoreOffReason() string {
	var why string
	switch {
	case e.StoreOff == nil:
		why = "this server keeps nothing"
	case errors.Is(e.StoreOff, store.ErrInUse):
		why = "another process uses the data folder of this server"
	case IsDiskError(e.StoreOff), strings.ContainsAny(e.StoreOff.Error(), `/\`):
		why = "this server cannot use its data folder, and its log says why"
	default:
		why = e.StoreOff.Error()
	}
	return why + ". Long links still work."
}

// NoStoreError returns the error for a feature that needs the store when there is none.
func (e *Env) NoStoreError(heading string) error {
	return NewError(http.StatusServiceUnavailable, heading, sentences.Sentence(e.StoreOffReason()))
}

// StoreError returns the error page for a failure of the store. It logs the cause, unless the
// store does.
func (e *Env) StoreError(w http.ResponseWriter, heading string, err error, links ...page.NavLink) error {
	const long = " Long links still work."
	if invalid, ok := errors.AsType[store.Invalid](err); ok {
		return NewError(http.StatusBadRequest, "This short link cannot be made", sentences.Sentence(invalid.Error()), links...)
	}
	if errors.Is(err, store.ErrAway) {
		w.Header().Set("Retry-After", "5")
		return NewError(http.StatusServiceUnavailable, heading, "This server cannot reach its store. Try again in a moment. Long links still work.", links...)
	}
	e.Log.Error("the store failed", "page", heading, "err", err)
	switch {
	case errors.Is(err, store.ErrFull):
		return NewError(http.StatusInsufficientStorage, heading, sentences.Sentence(err.Error()), links...)
	case errors.Is(err, store.ErrDiskFull):
		return NewError(http.StatusInsufficientStorage, heading, "The disk of this server is full."+long, links...)
	case errors.Is(err, store.ErrReplaced):
		return NewError(http.StatusServiceUnavailable, heading, "Somebody removed or replaced the file in which this server stores links. It has to be started again."+long, links...)
	}
	return NewError(http.StatusInternalServerError, heading, "The log of the server says why."+long, links...)
}

// ShortLinkForm returns the form of the Share menu that creates a short link.
func (e *Env) ShortLinkForm() page.ShortForm {
	if e.Store == nil {
		return page.ShortForm{Off: e.StoreOffReason(), IsStatic: e.IsStatic()}
	}
	return page.ShortForm{Action: e.Path("/l"), Class: e.Path("/room"), MaxTitle: store.MaxTitle, MaxNote: store.MaxNote}
}
