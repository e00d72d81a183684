//go:build long

package integration

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/scenarios/hdds17458"
	"interleave/web"
)

// A visit is a request that is served in the background.
type visit struct {
	*httptest.ResponseRecorder
	leave context.CancelFunc
	done  chan struct{}
	built *byte // where the body was in memory, which tells one build from another
}

func (v *visit) Write(b []byte) (int, error) {
	v.built = &b[0]
	return v.ResponseRecorder.Write(b)
}

// beginVisit returns when a request has got as far as it can.
func beginVisit(t *testing.T, h http.Handler, target string) *visit {
	ctx, leave := context.WithCancel(t.Context())
	v := &visit{ResponseRecorder: httptest.NewRecorder(), leave: leave, done: make(chan struct{})}
	go func() {
		defer close(v.done)
		h.ServeHTTP(v, httptest.NewRequestWithContext(ctx, http.MethodGet, target, nil))
	}()
	synctest.Wait()
	return v
}

// countBuilds waits for visits, which must all succeed.
func countBuilds(t *testing.T, visits []*visit) int {
	t.Helper()
	builds := map[*byte]bool{}
	for i, v := range visits {
		<-v.done
		if v.Code != http.StatusOK {
			t.Fatalf("visit %d gets %d, want 200", i, v.Code)
		}
		builds[v.built] = true
	}
	return len(builds)
}

// startHeld starts a site whose builds cannot end before release is called, since they wait for a search.
func startHeld(t *testing.T) (h *web.Site, release func()) {
	h = start(t, web.Config{Scenarios: []*engine.Scenario{hdds17458.Scenario()}})
	return h, holdSearchSlot(t, h, "192.0.2.1") // the address of httptest's requests
}

func TestEqualRequestsShareABuild(t *testing.T) {
	draft := url.QueryEscape(`{"notes":[{"at":"e=a2.a2.a1","title":"Here","text":"Look."}]}`)
	for _, target := range []string{
		"embed?e=a2.a2.a1", "export?e=a2.a2.a1&format=markdown", "picture.png?e=a2.a2.a1", "draft/export?format=markdown&draft=" + draft,
	} {
		t.Run(target, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				h, release := startHeld(t)
				var visits []*visit
				for range 5 {
					visits = append(visits, beginVisit(t, h, "/s/hdds-17458/"+target))
				}
				visits[0].leave()
				<-visits[0].done
				release()
				if n := countBuilds(t, visits[1:]); n != 1 {
					t.Errorf("there were %d builds, want 1", n)
				}
			})
		})
	}
}

func TestOtherHostsGetTheirOwnLinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, release := startHeld(t)
		bases := []string{"http://a.example", "http://b.example", "https://b.example"}
		var visits []*visit
		for _, base := range bases {
			visits = append(visits, beginVisit(t, h, base+"/s/hdds-17458/export?e=a2.a2.a1"))
		}
		release()
		countBuilds(t, visits)
		for i, base := range bases {
			if !strings.Contains(visits[i].Body.String(), base+"/s/") {
				t.Errorf("the export for %s has no link to it", base)
			}
		}
	})
}

// TestManyExportsWaitTheirTurn has more exports than one visitor may have searches waiting.
func TestManyExportsWaitTheirTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, release := startHeld(t)
		var visits []*visit
		for i := range 100 {
			visits = append(visits, beginVisit(t, h, fmt.Sprintf("http://host%d.example/s/hdds-17458/export?e=a2.a2.a1", i)))
		}
		if waiting, running := buildStats(h); waiting != 98 || running != 2 {
			t.Errorf("%d builds wait and %d run, want 98 and 2", waiting, running)
		}
		<-time.After(15 * time.Second) // the clock of the bubble jumps
		for _, v := range visits[3:] {
			v.leave()
			<-v.done
		}
		visits[0].leave()
		synctest.Wait()
		if waiting, running := buildStats(h); waiting != 0 || running != 2 {
			t.Errorf("for the two visitors who stay, %d builds wait and %d run, want 0 and 2", waiting, running)
		}
		release()
		countBuilds(t, visits[1:3])
	})
}

func TestFewPagesOfLongRunsAreBuiltAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h, release := startHeld(t)
		events := "?e=a2.a2" + strings.Repeat(".a1", 400)
		for range 4 {
			beginVisit(t, h, "/s/hdds-17458/ending?e=a2.a2.a1&utm_id="+strings.Repeat("1", 1000)) // waits for its search
		}
		long := beginVisit(t, h, "/s/hdds-17458"+events)
		short := beginVisit(t, h, "/s/hdds-17458?e=a1")
		if long.built != nil || short.built == nil {
			t.Error("only the page of the long run should wait")
		}
		release()
		countBuilds(t, []*visit{long, short})
	})
}

func TestEveryRouteRefusesALongURL(t *testing.T) {
	for _, prefix := range []string{
		"/?x=", "/help?x=", "/open?x=", "/import?then=", "/l/", "/room/", "/static/step.css?",
		"/s/hdds-17458/walk/timing?marks=", "/s/hdds-17458/walk/timing?tried=", "/s/hdds-17458/walk/timing?seen=",
		"/s/hdds-17458/walk?marks=", "/s/hdds-17458/about?back=", "/s/hdds-17458/challenge?x=", "/s/hdds-17458/match?x=",
		"/s/hdds-17458/go?to=", "/s/hdds-17458/export?format=", "/s/hdds-17458/why?of=", "/s/hdds-17458/draft/export?text=",
	} {
		if got := get(reading(), prefix+strings.Repeat("1", 20_000)).StatusCode; got != http.StatusRequestURITooLong {
			t.Errorf("%s… answers %d, want 414", prefix, got)
		}
	}
}

// TestURLMayCarryTheLongestLink uses a link that grows to three times its length when it is encoded.
func TestURLMayCarryTheLongestLink(t *testing.T) {
	const step = "/s/hdds-17458?e=a1&utm_source="
	link := step + strings.Repeat(",", address.MaxLength-len(step))
	for _, target := range []string{
		link, "/import?then=" + url.QueryEscape(link), "/open?link=" + url.QueryEscape(strings.Repeat("Look: ", 1000)+link),
		strings.Replace(link, "?", "/export?format=markdown&", 1), strings.Replace(link, "?", "/go?to=e.a2&", 1),
	} {
		if get(reading(), target).StatusCode == http.StatusRequestURITooLong {
			t.Errorf("%.60s… is refused as too long, want it accepted", target)
		}
	}
}
