package compat

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"net/url"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/recorded"
	"interleave/engine/walk"
	"interleave/static"
	"interleave/store"
	"interleave/web"
)

// The functions in this file only have to compile. They use web.Site as a program outside
// this module does, without importing a subpackage of web.

// The fields of a Site can be read. Build is missing because no release could select it.
func _(site *web.Site) {
	hasType[web.Config](site.Config)
	hasType[http.Handler](site.Handler)
	hasType[string](site.Places.Path("/"))
	hasType[[]*engine.Scenario](site.Scenarios)
	hasType[*url.URL](site.Base)
	hasType[[]netip.Prefix](site.Proxies)
	hasType[string](site.Version)
	hasType[*slog.Logger](site.Log)
	hasType[*store.Store](site.Store)
	hasType[error](site.StoreOff)
	hasType[string](site.Reach)
	hasType[int](site.Sockets)
	hasType[web.Manual](site.Manual)
	hasType[*static.Assets](site.Files)
	hasType[bool](site.TakesFiles)
	hasType[int](site.Patience)
}

// The methods of a Site can be called.
func _(ctx context.Context, site *web.Site, s *engine.Scenario, at address.Address) {
	site.ServeHTTP(http.ResponseWriter(nil), new(http.Request))
	site.WriteMetrics(io.Discard)
	hasType[error](site.Shutdown(ctx))
	hasTypes[string, error](site.Open([]recorded.File{}))
	hasTypes[address.Address, bool](site.Preset(s, "report"))
	hasTypes[address.Address, bool](site.Compared(s, "report"))
	hasTypes[string, bool](site.Trimmed("/"))
	hasType[static.Assets](site.Assets())
	hasType[bool](site.HasWalk(s))
	hasType[walk.Contents](site.Contents(s))
	hasType[address.Chapter](site.FirstChapter(s, true))
	hasType[int](site.Minutes(s))
	_ = []string{
		site.Hold(s), site.Path("/"), site.Href(at), site.Watch(s), site.Tour(s, true), site.Notes(s),
		site.About(s), site.Challenges(s), site.Claim(s, engine.Claim{}), site.Check(at.Setup),
		site.Title(address.Chapter{}), site.Beside(at, "why"), site.Asking(at, "question"),
		site.Frame("title", "sheet.css").Title, site.Runs(s)[0].Title, site.Runs(s)[0].Items[0].Href,
	}
}

// hasTypes is hasType for two results.
func hasTypes[A, B any](A, B) {}
