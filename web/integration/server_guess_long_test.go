//go:build long

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

package integration

import (
	"net/http/httptest"
	"net/url"
	"sync"
	"testing"

	"nhooyr.io/websocket"
)

// TestLargeClass has more students than a host may guess codes. They open a classroom at once from one
// address, all are let in, and all see the next step.
func TestLargeClass(t *testing.T) {
	h, _, _ := keeping(t, "")
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	presenter := newVisitor(t, server.URL)
	_, classroom, _ := presenter.opens("/room", url.Values{"link": {shownFirst}})
	steps := presenter.enters(classroom)
	var in, all sync.WaitGroup
	for range 120 {
		in.Add(1)
		all.Go(func() {
			c := func() *websocket.Conn {
				defer in.Done()
				return newVisitor(t, server.URL).enters(classroom)
			}()
			if revision, _, _ := hears(t, c); revision != 2 {
				t.Errorf("a student sees revision %d, want 2", revision)
			}
		})
	}
	in.Wait()
	says(t, steps, `{"seen":1,"step":"`+shownNext+`"}`)
	all.Wait()
}
