//go:build long

package integration

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"runtime"
	"runtime/pprof"
	"strings"
	"sync"
	"testing"
	"time"

	"nhooyr.io/websocket"

	"interleave/e2e/isolate"
	"interleave/web/internal/classroom"
)

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

// held is what a process has at a moment.
type held struct{ goroutines, files, heap int }

func holds() held {
	var m runtime.MemStats
	for range 2 { // a pool keeps what it has for one of them
		runtime.GC()
	}
	runtime.ReadMemStats(&m)
	files, _ := os.ReadDir("/proc/self/fd") // where there is none, none are counted
	return held{serverGoroutines(), len(files), int(m.HeapAlloc)}
}

// classroomPackage is the import path by which a stack shows that its goroutine is in a classroom.
var classroomPackage = reflect.TypeFor[classroom.Registry]().PkgPath()

// serverGoroutines counts the goroutines that are in a classroom or serve a socket.
func serverGoroutines() (n int) {
	var stacks strings.Builder
	_ = pprof.Lookup("goroutine").WriteTo(&stacks, 2) // a Builder takes all
	for stack := range strings.SplitSeq(stacks.String(), "\n\n") {
		isOurs := strings.Contains(stack, classroomPackage) || strings.Contains(stack, "web/internal/live")
		if isOurs || strings.Contains(stack, "nhooyr.io/websocket") {
			n++
		}
	}
	return n
}

// Visitors who join a classroom and leave, or who ask for unknown classrooms, leak no goroutines, files or
// memory. Nothing is written to the store for them.
func TestClassroomLeft(t *testing.T) {
	if !isolate.InOwnProcess(t) {
		return
	}
	h, _, file := keeping(t, "")
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	presenter := newVisitor(t, server.URL)
	_, classroom, _ := presenter.opens("/room", map[string][]string{"link": {shownFirst}})
	presenter.enters(classroom)
	visit := func() {
		c, _, err := websocket.Dial(t.Context(), server.URL+classroom+"/ws?seen=1", nil)
		if err != nil {
			t.Error(err)
			return
		}
		if err := c.Close(websocket.StatusNormalClosure, ""); err != nil {
			t.Error(err)
		}
	}
	for name, c := range map[string]struct {
		times int
		do    func(n int)
	}{
		"five_hundred_come_and_leave": {500, func(int) { visit() }},
		"visits_to_two_thousand_unknown_rooms": {2000, func(n int) {
			r := httptest.NewRequest(http.MethodGet, "/", nil)
			r.RemoteAddr = fmt.Sprintf("10.0.%d.1:1", n%250) // one host may not try so many
			code := []byte("aaaaaaaa")
			for i := range code {
				code[i] = "abcdefghjk"[n%10]
				n /= 10
			}
			r.URL.Path = "/room/" + string(code)
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r)
			if w.Code != http.StatusNotFound {
				t.Errorf("/room/%s answers %d, want 404", code, w.Code)
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			repeat(100, c.do) // what is made once is made now
			http.DefaultClient.CloseIdleConnections()
			before := holds()
			written := size(t, file)
			repeat(c.times, c.do)
			const memory = 256 << 10 // bytes; what a classroom has of somebody who is in it is some 500
			for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
				now := holds()
				if now.goroutines <= before.goroutines && now.files <= before.files && now.heap <= before.heap+memory {
					break
				}
				if time.Now().After(deadline) {
					t.Fatalf("there were %+v, and now there are %+v; want what the visitors held to be released", before, now)
				}
			}
			if now := size(t, file); now != written {
				t.Errorf("visiting wrote %d bytes to the store, want none", now-written)
			}
		})
	}
	_, tally, err := presenter.enters(classroom).Read(t.Context())
	if err != nil || !strings.Contains(string(tally), `"followers":0`) {
		t.Errorf("when all have left, a presenter hears %s, %v; want 0 students", tally, err)
	}
}

// repeat does something many times, twenty at once.
func repeat(times int, do func(n int)) {
	const atOnce = 20
	var all sync.WaitGroup
	for first := range atOnce {
		all.Go(func() {
			for n := first; n < times; n += atOnce {
				do(n)
			}
		})
	}
	all.Wait()
}
