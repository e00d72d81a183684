//go:build !long

package timeline_test

import "runtime/debug"

// These tests make much garbage and keep little, so fewer collections save time. Long tests keep more.
func init() { debug.SetGCPercent(400) }
