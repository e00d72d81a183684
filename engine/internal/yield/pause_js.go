package yield

import (
	"sync"
	"syscall/js"
	"time"
)

// slice is how long searches may hold the thread.
const slice = 15 * time.Millisecond

// thread is shared by all searches: Go returns to the browser only when every one of them waits.
var thread struct {
	sync.Mutex
	taken time.Time
}

// pause waits for one turn of the browser's event loop if the slice is used up.
func pause() {
	thread.Lock()
	defer thread.Unlock()
	if time.Since(thread.taken) < slice {
		return
	}
	resumed := make(chan struct{})
	resume := js.FuncOf(func(js.Value, []js.Value) any { close(resumed); return nil })
	defer resume.Release()
	js.Global().Call("setTimeout", resume, 0)
	<-resumed
	thread.taken = time.Now()
}
