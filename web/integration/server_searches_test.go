//go:build long

package integration

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
	"interleave/web"
)

// The queue of searches is bounded. When it is full, the next visitor is told to try again later.
func TestTooManySearches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // a search that nobody asks for any more would make room
		s := hdds17458.Scenario()
		h := start(t, web.Config{Scenarios: []*engine.Scenario{s}})
		const most = 256 // that run and wait
		setups := []string{""}
		for _, sw := range s.Choosable() {
			if len(setups) > 8*most { // some of which the scenario does not have
				break
			}
			for _, before := range setups {
				for _, c := range sw.Choices[1:] {
					setups = append(setups, strings.TrimPrefix(before+"."+sw.Key+"."+c.Key, "."))
				}
			}
		}
		waiting := 0
		for _, v := range setups {
			r := post(h, "/s/"+s.ID+"/check", url.Values{"do": {"search"}, "v": {v}})
			if r.StatusCode == http.StatusServiceUnavailable {
				if page := text(body(t, r)); !strings.Contains(page, "Try again in a minute") || r.Header.Get("Retry-After") == "" {
					t.Errorf("the page does not say what to do: %s", page)
				}
				break
			}
			if r.StatusCode == http.StatusSeeOther {
				waiting++
			}
		}
		if waiting < most || waiting > 2*most { // some may have ended meanwhile
			t.Errorf("%d searches are taken, want %d", waiting, most)
		}
		if err := h.Shutdown(t.Context()); err != nil {
			t.Error(err)
		}
	})
}
