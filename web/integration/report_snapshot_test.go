//go:build long

package integration

import (
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"interleave/engine"
	"interleave/engine/statespace"
	"interleave/scenarios/hdds16804"
	"interleave/scenarios/hdds17458"
	"interleave/scenarios/hdds17579"
	"interleave/web"
)

// heldSearch is a machine whose searches, once isHeld is set, begin only when the gate is closed.
type heldSearch struct {
	engine.Machine
	isHeld *atomic.Bool
	gate   <-chan struct{}
}

func (h heldSearch) Space(s engine.State, l statespace.Limits) statespace.Space {
	if h.isHeld.Load() {
		<-h.gate
	}
	return h.Machine.Space(s, l)
}

// verdictParts selects the headings, the answer, the limits and the cells of a check page.
const verdictParts = "h1[class], h2[class], summary, td, #patch-answer, #bounds, dl"

func TestSearchTakesNoVerdictFromOthers(t *testing.T) {
	testSearchTakesNoVerdictFromOthers(t, firstCase)
}

func testSearchTakesNoVerdictFromOthers(t *testing.T, p portion) {
	for _, c := range casesOf(p, []struct {
		name      string
		scenario  func() *engine.Scenario
		setup, do string
	}{
		{"running", hdds17458.Scenario, "om1.wait.om2.wait", "search"},
		{"queued", hdds17579.Scenario, "om1.term-check.om2.term-check", "all"},
		{"abstraction", hdds16804.Scenario, "d1.requeue.containers.11.threads.10.sends.22", "search"},
		{"random runs", hdds16804.Scenario, "containers.11.threads.10.sends.22", "search"},
	}) {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := c.scenario()
				gate := make(chan struct{})
				defer close(gate)
				isHeld := &atomic.Bool{}
				build := s.Build
				s.Build = func(u engine.Setup) engine.Machine { return heldSearch{build(u), isHeld, gate} }
				s.VerdictsAreCurrent = true
				h := start(t, web.Config{Scenarios: []*engine.Scenario{s}})
				at := "/s/" + s.ID + "/check"
				before := mustFind(t, body(t, get(h, at+"?v="+c.setup)), verdictParts).markup()
				report := func() string {
					page := body(t, get(h, "/s/"+s.ID+"/about"))
					return find(page, "header.opening").markup() + section(page, "evidence")
				}
				reported := report()
				isHeld.Store(true) // the first page has waited for the verdicts on the ticket's run
				post(h, at, url.Values{"do": {c.do}, "v": {c.setup}})
				synctest.Wait()
				if during := report(); reported == "" || during != reported {
					t.Errorf("before the search Report has %.300s\nand during it %.300s\nwant the same text, not empty", reported, during)
				}
				page := body(t, get(h, at+"?v="+c.setup))
				if during := find(page, verdictParts).markup(); during != before {
					t.Errorf("before the search the page has %.300s\nand during it %.300s\nwant the same verdicts", before, during)
				}
				if !strings.Contains(page, `id="progress"`) || !strings.Contains(page, "data-again") {
					t.Errorf("the page does not follow the search: %s", section(page, "answer"))
				}
			})
		})
	}
}

func TestFinishedSearchCountsOnStepPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const setup = "om1.wait.om2.wait.log.two.entry5.delete-volume"
		h := start(t, web.Config{Scenarios: []*engine.Scenario{hdds17458.Scenario()}})
		isUnknown := func() bool {
			return strings.Contains(body(t, get(h, "/s/hdds-17458?v="+setup)), "unknown while stepping")
		}
		if !isUnknown() {
			t.Error("the liveness property is known before any search")
		}
		post(h, "/s/hdds-17458/check", url.Values{"do": {"search"}, "v": {setup}})
		synctest.Wait()
		if isUnknown() {
			t.Error("the liveness property is still unknown after the search")
		}
	})
}
