//go:build long

package integration

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/scenarios"
	"interleave/web"
	"interleave/web/internal/inside"
)

// An effort counts what only the first request for a page should cost.
type effort struct{ machines, searches int }

// startMetered starts a site with reports that nothing has cached. measure returns the effort of a call.
func startMetered(t *testing.T, c web.Config, ids ...string) (site *web.Site, measure func(call func()) effort) {
	var machines atomic.Int32
	all := scenarios.Verified()
	for _, id := range ids {
		sc := engine.Find(all, id)
		build := sc.Build
		sc.Build = func(setup engine.Setup) engine.Machine {
			machines.Add(1)
			return build(setup)
		}
		c.Scenarios = append(c.Scenarios, sc)
	}
	site = searching(t, c)
	searches := func() int {
		_, _, ofPages := inside.Of(site).Queue.Stats()
		_, _, inBackground := inside.Of(site).Results.Stats()
		return ofPages + inBackground
	}
	return site, func(call func()) effort {
		machines.Store(0)
		before := searches()
		call()
		synctest.Wait()
		return effort{int(machines.Load()), searches() - before}
	}
}

// stayIdle lets a minute pass on the fake clock, which stands still while a task computes.
func stayIdle() { time.Sleep(time.Minute) }

// opening returns a function that requests a page.
func opening(t *testing.T, site *web.Site, target string) func() {
	return func() { wantStatus(t, target, get(site, target).StatusCode, http.StatusOK) }
}

func TestIdleServerPreparesCards(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site, measure := startMetered(t, web.Config{WarmUp: true}, "hdds-16810")
		if got := measure(stayIdle); got != (effort{}) {
			t.Errorf("before the start page, the idle server spends %+v, want nothing", got)
		}
		card, _, _ := strings.Cut(mustFind(t, body(t, get(site, "/")), `a[href$="#watch"]`).attr("href"), "#")
		if got := measure(stayIdle); got.machines == 0 || got.searches == 0 {
			t.Errorf("after the start page, the idle server spends %+v, want machines and searches", got)
		}
		first := measure(opening(t, site, card))
		if second := measure(opening(t, site, card)); first != second {
			t.Errorf("the first click on the card costs %+v, want the second's %+v", first, second)
		}
		opening(t, site, "/")()
		if got := measure(stayIdle); got != (effort{}) {
			t.Errorf("after the second start page, the idle server spends %+v, want nothing", got)
		}
	})
}

// The lecture's next chapter may be of another report.
func TestIdleServerPreparesNextChapter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site, measure := startMetered(t, web.Config{WarmUp: true}, "hdds-17458", "hdds-17579", "hdds-16810")
		next := hrefOf(body(t, get(site, "/s/hdds-17458/walk/diverge/summary")), "turn-next")
		if !strings.HasPrefix(next, "/s/hdds-17579/") {
			t.Fatalf("Next leads to %q, want a chapter of HDDS-17579", next)
		}
		stayIdle()
		first := measure(opening(t, site, next))
		if second := measure(opening(t, site, next)); first != second {
			t.Errorf("the first request for the next chapter costs %+v, want the second's %+v", first, second)
		}
	})
}

// A static site has one thread, and the page of an edited model starts searches that do not yield.
func TestWhereNothingIsPrepared(t *testing.T) {
	for name, c := range map[string]struct{ inBrowser, isCurrent bool }{
		"a static site":   {inBrowser: true, isCurrent: true},
		"an edited model": {},
	} {
		synctest.Test(t, func(t *testing.T) {
			site, measure := startMetered(t, web.Config{WarmUp: true, InBrowser: c.inBrowser}, "hdds-17458")
			inside.Of(site).Env.Catalog.Reports[0].VerdictsAreCurrent = c.isCurrent
			opening(t, site, "/")()
			if got := measure(stayIdle); got != (effort{}) {
				t.Errorf("with %s, the idle server spends %+v, want nothing", name, got)
			}
		})
	}
}
