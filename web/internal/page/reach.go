package page

import (
	"context"

	"github.com/a-h/templ"
)

// Reach holds what decides who can open the link of a page.
type Reach struct {
	Alone     string // the flag that opens this server to others; empty if they can reach it
	IsStatic  bool   // the page belongs to a static site
	OfFile    bool   // the run is in an opened file, which other servers lack
	IsBuiltIn bool   // everybody's Interleave has the same report
}

// GuessedOrigins holds the origins in the links of a server that was not told its address.
// static/js/base/origin.js replaces them if the browser knows better.
type GuessedOrigins struct {
	Request string // from the request's host
	Network string // where other machines reach the server; differs from Request only for a loopback host
}

type guessedOriginsKey struct{}

// WithGuessedOrigins returns a context in which a page tells its script that the origins are guesses.
func WithGuessedOrigins(ctx context.Context, origins GuessedOrigins) context.Context {
	return context.WithValue(ctx, guessedOriginsKey{}, origins)
}

func guessedOriginAttrs(ctx context.Context) templ.Attributes {
	origins, ok := ctx.Value(guessedOriginsKey{}).(GuessedOrigins)
	if !ok {
		return nil
	}
	attrs := templ.Attributes{"data-guessed-origin": origins.Request}
	if origins.Network != origins.Request {
		attrs["data-network-origin"] = origins.Network
	}
	return attrs
}
