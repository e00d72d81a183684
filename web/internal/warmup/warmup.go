// Package warmup fills the caches behind the pages that a reader is likely to open next, while the server is idle.
package warmup

import (
	"context"
	"net/http"
	"slices"
	"sync"
	"time"
)

// quietTime is how long the server must have had no request before a task begins. A page asks for its files in that
// time, and a browser on the same machine needs the processor to draw it.
const quietTime = 250 * time.Millisecond

// longQuietTime replaces quietTime once a request has met a task, until new tasks are added. Otherwise each click of a
// reader who steps through a run would meet the next task.
const longQuietTime = 1500 * time.Millisecond

// A Task fills some caches, and must not panic. Its context ends as soon as a request arrives. It may then return an
// error, and is run again later. What it cannot interrupt runs beside the request, so keep that part short.
type Task func(context.Context) error

// Worker runs one task at a time, while no request is being served. It is safe for concurrent use. A nil Worker does
// nothing.
type Worker struct {
	running sync.WaitGroup // the goroutine that waits for the delay, and then runs tasks

	mu       sync.Mutex
	added    map[string]bool    // by the keys of Add
	pending  []Task             // the next one is last
	requests int                // being served
	stop     context.CancelFunc // interrupts the goroutine; nil if there is none
	delay    time.Duration      // quietTime or longQuietTime
	isBusy   bool               // a task runs, and no request has met it yet
	isClosed bool
}

// New returns a Worker without tasks. The caller must close it.
func New() *Worker { return &Worker{added: map[string]bool{}} }

// Add schedules tasks in their order, unless their key was added before. They go before all earlier tasks, because
// the reader has moved on since. Keys are never forgotten, so a visitor must not be able to invent them.
func (w *Worker) Add(key string, tasks ...Task) {
	if w == nil {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.added[key] {
		return
	}
	w.added[key] = true
	w.delay = quietTime
	for _, task := range slices.Backward(tasks) {
		w.pending = append(w.pending, task)
	}
	w.startIfIdle()
}

// YieldTo is the middleware that interrupts the work for each request. A socket does not count, but each request on
// it does.
func (w *Worker) YieldTo(next http.Handler) http.Handler {
	if w == nil {
		return next
	}
	return http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") == "" {
			w.beginRequest()
			defer w.endRequest()
		}
		next.ServeHTTP(rw, r)
	})
}

// Close interrupts the task under way, and waits until it has returned. No task begins afterwards.
func (w *Worker) Close() {
	if w == nil {
		return
	}
	w.mu.Lock()
	w.isClosed = true
	w.interrupt()
	w.mu.Unlock()
	w.running.Wait()
}

func (w *Worker) beginRequest() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.requests++
	if w.isBusy {
		w.delay = longQuietTime
		w.isBusy = false
	}
	w.interrupt()
}

func (w *Worker) endRequest() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.requests--
	w.startIfIdle()
}

// interrupt requires w.mu.
func (w *Worker) interrupt() {
	if w.stop != nil {
		w.stop()
	}
}

// startIfIdle requires w.mu. If an interrupted goroutine is still running, that one calls it again when it ends.
func (w *Worker) startIfIdle() {
	isIdle := w.requests == 0 && w.stop == nil
	if !isIdle || w.isClosed || len(w.pending) == 0 {
		return
	}
	ctx, stop := context.WithCancel(context.Background())
	w.stop = stop
	delay := w.delay
	w.running.Go(func() {
		w.runTasks(ctx, delay)
		stop()
		w.mu.Lock()
		defer w.mu.Unlock()
		w.stop = nil
		w.isBusy = false
		w.startIfIdle()
	})
}

// runTasks waits for the delay, and then runs tasks until there are none or ctx ends.
func (w *Worker) runTasks(ctx context.Context, delay time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(delay):
	}
	for ctx.Err() == nil {
		task, position := w.takeNext()
		if task == nil {
			return
		}
		// Other errors are dropped: the request for that page meets them again, and reports them.
		if err := task(ctx); err != nil && ctx.Err() != nil {
			w.putBack(task, position)
		}
	}
}

// takeNext returns nil if there is no task.
func (w *Worker) takeNext() (task Task, position int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.pending) == 0 {
		return nil, 0
	}
	w.isBusy = true
	position = len(w.pending) - 1
	task = w.pending[position]
	w.pending = w.pending[:position]
	return task, position
}

// putBack keeps a task behind those that were added while it ran.
func (w *Worker) putBack(task Task, position int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pending = slices.Insert(w.pending, position, task)
}
