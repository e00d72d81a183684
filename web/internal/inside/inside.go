// Package inside lets the tests in web/integration reach the parts of a server that package web does not export.
package inside

import (
	"interleave/web/internal/httpx"
	"interleave/web/internal/searches"
)

// Parts are the parts of one server.
type Parts struct {
	Env     *httpx.Env
	Results *searches.Results
	Queue   *searches.Queue
}

// Of returns the parts of a *web.Site. Package web sets it.
var Of func(site any) Parts
