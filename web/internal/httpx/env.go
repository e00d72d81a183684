// Package httpx has what the handlers of all pages share: rendering, error pages, URLs and rate
// limits.
package httpx

import (
	"log/slog"
	"net/http"
	"net/url"
	"time"

	"interleave/store"
	"interleave/web/internal/catalog"
	"interleave/web/internal/page"
	"interleave/web/internal/paniclog"
	"interleave/web/internal/searches"
	"interleave/web/internal/urls"
	"interleave/web/internal/warmup"
)

// Env is the configuration and the state that the handlers of one server share.
type Env struct {
	*urls.URLs
	Catalog  *catalog.Catalog
	PanicLog *paniclog.Log
	Log      *slog.Logger
	Router   http.Handler // all routes, below the base path

	Origins        *http.CrossOriginProtection // refuses the forms of other origins
	Writes         *RateLimiter                // counts what a host has stored
	OwnGuesses     *RateLimiter                // counts the unknown codes that a host has tried: see [Env.Guesses]
	ForeignGuesses *RateLimiter                // the same, for what pages of other origins have sent

	Builds    *searches.Queue // see [Build]
	WarmUp    *warmup.Worker  // nil unless the server fills its caches while it is idle
	downloads downloadList

	// These have the meaning that they have in web.Config.
	Base       *url.URL
	PublicSite *url.URL
	Reach      string
	Store      *store.Store
	StoreOff   error
	Uploads    Uploads
	Patience   int
}

// IsStatic reports whether the pages belong to a static site.
func (e *Env) IsStatic() bool { return e.Hosting != page.Server }

// ScaleTimeout multiplies a timeout by the server's patience.
func (e *Env) ScaleTimeout(d time.Duration) time.Duration {
	return d * time.Duration(max(1, e.Patience))
}
