//go:build long

package integration

import (
	"strings"
	"testing"

	"interleave/web"
)

//check:race The server searches in the background.

// TestEngineSearchesOnRequest checks that the pages of a browser's engine neither wait for a search
// nor claim one.
func TestEngineSearchesOnRequest(t *testing.T) {
	h := searching(t, web.Config{Scenarios: listed(), InBrowser: true})
	for _, target := range []string{"/", "/s/hdds-17458/about", "/s/hdds-17458/check"} {
		page := body(t, get(h, target))
		wantNoText(t, target, page, "data-again", "is repeating", "Teach a class")
	}
	page := body(t, get(h, "/s/hdds-17458/check"))
	wantText(t, "the Check page", page, "From an earlier search", "Your browser has checked 0 of")
}

func TestShareOffersPublicSite(t *testing.T) {
	h := start(t, web.Config{
		Scenarios:  listed(),
		Base:       baseURL(t, "http://localhost:8080/own/"),
		PublicSite: baseURL(t, "https://example.org/bugs/"),
	})
	for _, target := range []string{"/s/hdds-17458?e=a1", "/s/hdds-17458/about", "/s/hdds-17458/check"} {
		route, _, _ := strings.Cut(target, "?")
		page := body(t, get(h, "/own"+target))
		public := strings.Index(page, `value="https://example.org/bugs`+route)
		own := strings.Index(page, `value="http://localhost:8080/own`+route)
		if public < 0 || own < public {
			t.Errorf("%s does not offer the public link, and then its own", target)
		}
		if route == target && !strings.Contains(page, "](https://example.org/bugs/s/hdds-17458/check)") {
			t.Errorf("the answer on %s has no links of the public site", target)
		}
	}
}
