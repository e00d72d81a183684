//go:build long

package integration

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/web"
	"interleave/web/internal/inside"
)

// stalledMachine stops each caller that puts a step into words, until resume ends.
type stalledMachine struct {
	engine.Machine
	onStall func()
	resume  context.Context
}

func (m stalledMachine) Words(s engine.State, event int) engine.Words {
	m.onStall()
	<-m.resume.Done()
	return m.Machine.Words(s, event)
}

// The pages of all large files take turns. A saved page that is being built must leave that turn to them.
func TestExportLeavesTheTurnToPages(t *testing.T) {
	h := start(t, web.Config{Scenarios: listed()[:1], Uploads: web.UploadsOn})
	catalog := inside.Of(h).Env.Catalog
	openLarge := func(event string) (link string) {
		var log strings.Builder
		for i := range 8000 {
			fmt.Fprintf(&log, `{"time": %d, "node": "n%d", "event": %q, "a": %[1]d, "b": %[1]d}`+"\n", i, i%5, event)
		}
		link, err := h.Open([]recorded.File{{Name: "run.ndjson", Content: []byte(log.String())}})
		if err != nil {
			t.Fatal(err)
		}
		if !catalog.BuildsOnePageAtATime(link) {
			t.Fatal("the pages of this log take no turns, so it must be longer")
		}
		return link
	}
	exported := openLarge("put")
	clicked := openLarge("get")

	ctx, leave := context.WithCancel(t.Context())
	stalled := make(chan struct{})
	all := catalog.Candidates(exported)
	file := all[len(all)-1]
	machine := stalledMachine{file.Default().Machine(), sync.OnceFunc(func() { close(stalled) }), ctx}
	file.Build = func(engine.Setup) engine.Machine { return machine }
	var running sync.WaitGroup
	defer running.Wait()
	defer leave()
	running.Go(func() {
		h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodGet, exported+"/export?format=html", nil))
	})
	<-stalled
	wantStatus(t, "a step of another large file", get(h, clicked+"?k=2").StatusCode, http.StatusOK)
}
