//go:build !unix

package analysis_test

import "time"

// processorTime returns the time of the wall clock, for lack of a better one.
func processorTime() time.Duration { return time.Duration(time.Now().UnixNano()) }
