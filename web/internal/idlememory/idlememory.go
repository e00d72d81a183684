// Package idlememory returns the memory of searches and uploads to the operating system when the
// server has become idle. Go's runtime alone would keep it for many minutes.
package idlememory

import (
	"runtime"
	"runtime/debug"
	"sync"
	"time"
)

// delay is how long the server must be idle. Until then the next search reuses the memory.
const delay = 15 * time.Second

// Releaser releases memory some time after the last piece of work. A nil Releaser does nothing.
type Releaser struct {
	release func()

	mu      sync.Mutex
	busy    int
	timer   *time.Timer
	stopped bool
}

// New returns a Releaser. The caller must stop it.
func New() *Releaser {
	return &Releaser{release: func() {
		runtime.GC() // a sync.Pool gives up its content only in the second collection
		debug.FreeOSMemory()
	}}
}

// Busy announces work that needs much memory. Call done when it has ended.
func (r *Releaser) Busy() (done func()) {
	if r == nil {
		return func() {}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.busy++
	r.cancelTimer()
	return r.endWork
}

func (r *Releaser) endWork() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.busy--
	if r.busy == 0 && !r.stopped {
		r.timer = time.AfterFunc(delay, r.release)
	}
}

// Stop cancels the next release and all later ones.
func (r *Releaser) Stop() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stopped = true
	r.cancelTimer()
}

func (r *Releaser) cancelTimer() {
	if r.timer != nil {
		r.timer.Stop()
	}
}
