//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"log/slog"
	"net/netip"
	"net/url"

	"interleave/engine"
	"interleave/static"
	"interleave/store"
	"interleave/web"
)

var (
	_ func(web.Config) *web.Site = web.New
)

func _(v *web.Config) web.Config {
	return web.Config{
		Scenarios: is[[]*engine.Scenario](v.Scenarios),
		Base:      is[*url.URL](v.Base),
		Proxies:   is[[]netip.Prefix](v.Proxies),
		Version:   is[string](v.Version),
		Build:     is[string](v.Build),
		Log:       is[*slog.Logger](v.Log),
		Store:     is[*store.Store](v.Store),
		StoreOff:  is[error](v.StoreOff),
		Reach:     is[string](v.Reach),
		Sockets:   is[int](v.Sockets),
		Manual:    is[web.Manual](v.Manual),
		Files:     is[*static.Assets](v.Files),
		Patience:  is[int](v.Patience),
	}
}
