//go:build !js

package web

import "interleave/web/internal/inside"

func init() {
	inside.Of = func(site any) inside.Parts {
		s := site.(*Site)
		return inside.Parts{Env: s.env, Results: s.results, Queue: s.queue}
	}
}
