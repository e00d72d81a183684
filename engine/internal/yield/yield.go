// Package yield lets a search share the single thread of a browser with pages and timers.
package yield

import "context"

// Stopped reports whether ctx has ended. In a browser it first lets waiting work run, because
// nothing there interrupts a goroutine: without that, not even the timeout of ctx would fire.
func Stopped(ctx context.Context) bool {
	pause()
	return ctx.Err() != nil
}

// Pause lets waiting work run in a browser. It is for bounded work that cannot be cancelled.
func Pause() { pause() }
