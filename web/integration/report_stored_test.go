//go:build long

package integration

import (
	"net/url"
	"strings"
	"testing"

	"interleave/engine"
	"interleave/scenarios/hdds13086"
	"interleave/web"
)

func TestCheckOffersToSearchAgain(t *testing.T) {
	s := hdds13086.Scenario()
	s.VerdictsAreCurrent = true
	h := start(t, web.Config{Scenarios: []*engine.Scenario{s}})
	const at, stored = "/s/hdds-13086/check", "stored with the report"
	page := body(t, get(h, at))
	wantText(t, "the answer before the search", section(page, "answer"), stored, "Search again")
	wantNoText(t, "the page before the search", page, "data-again")
	post(h, at, url.Values{"do": {"search"}, "v": {"d1.container-key"}}) // the form is about the patch
	if own := section(await(t, h, at, "has repeated 1 of"), "answer"); strings.Contains(own, stored) {
		t.Errorf("after the search the answer is %q, want it without %q", own, stored)
	}
}

func TestAbstractionCountsOnlyForItsSetup(t *testing.T) {
	h := serve(t, "")
	for at, want := range map[string]bool{
		"/s/hdds-16804/check?v=d1.requeue.containers.11.threads.10.sends.22": true,
		"/s/hdds-16804/check?v=containers.11.threads.10.sends.22":            false,
		"/s/hdds-16832/check?v=a.add-always.cut.on":                          true,
		"/s/hdds-16832/check?v=b.add-always.cut.on":                          false,
	} {
		if own := section(body(t, get(h, at)), "answer"); own == "" || strings.Contains(own, "abstraction") != want {
			t.Errorf("%s answers %q, want a text that mentions an abstraction: %t", at, own, want)
		}
	}
}
