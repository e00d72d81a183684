package httpx

import (
	"context"
	"net/http"
	"path"
	"slices"
	"time"

	"interleave/engine"
	"interleave/web/internal/searches"
)

// Limits of the costly answers that are built outside a page: embeds, exports, pictures and shortened runs.
const (
	maxBuilding        = 3
	maxVisitorBuilding = 2 // so that a script leaves room for others
	maxWaitingBuilds   = 512
	maxVisitorBuilds   = 256 // waiting builds of one visitor; a whole class may share one IP address
)

// NewBuildQueue returns the queue for Env.Builds. It needs no closing, since each build ends with its last request.
func (e *Env) NewBuildQueue() *searches.Queue {
	return searches.NewLimitedQueue(searches.Limits{
		Running: maxBuilding, VisitorRunning: maxVisitorBuilding,
		Waiting: maxWaitingBuilds, VisitorWaiting: maxVisitorBuilds,
		Wait: e.ScaleTimeout(responseTimeout),
	})
}

// retryBuildAfter is when a client should ask again for a build that got no turn.
const retryBuildAfter = 2 * time.Second

// buildKey has all that a build may depend on, besides the configuration of the server.
type buildKey struct {
	scenario *engine.Scenario // a file that is read again has a new pointer, and so a new key
	url      string           // with the scheme and the host that links begin with
	form     string           // of a POST
}

// Build calls build when it is the turn of r, and only once for all equal requests that are under way. They share
// the result, so callers must not modify it. A panic of build reaches each of them.
//
// build may outlive r, and must use only the request that it is given. That request has no headers and no route.
// Its context ends when the last visitor has left.
func Build[V any](e *Env, w http.ResponseWriter, r *http.Request, sc *engine.Scenario, build func(*http.Request) (V, error)) (V, error) {
	return buildOnce(e, w, r, buildKey{sc, e.FullURL(r, r.URL.RequestURI()), r.PostForm.Encode()}, build)
}

// buildOnce is [Build] for all requests that are under way with an equal key.
func buildOnce[K comparable, V any](e *Env, w http.ResponseWriter, r *http.Request, key K, build func(*http.Request) (V, error)) (V, error) {
	setWriteTimeout(w, e.ScaleTimeout(3*responseTimeout)) // to wait, to build and to send
	shared := &http.Request{URL: r.URL, Host: r.Host, TLS: r.TLS, Form: r.Form}
	built, err := searches.Do(r.Context(), e.Builds, searches.Wait, key, func(ctx context.Context) (V, error) {
		return build(shared.WithContext(ctx))
	})
	setWriteTimeout(w, responseTimeout)
	if err != nil && e.toHTTPError(err).status == http.StatusServiceUnavailable {
		RetryAfter(w, retryBuildAfter)
	}
	return built, err
}

// usesBuild reports whether the route of a request uses [Build]. Such a request takes no turn of the pages: a build
// can last a minute, during which nobody could step through a large file.
func usesBuild(r *http.Request) bool {
	return slices.Contains([]string{"embed", "export", "picture.png", "shorten"}, path.Base(r.URL.Path))
}
