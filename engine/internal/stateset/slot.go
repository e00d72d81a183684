//go:build race || !amd64

package stateset

import "sync/atomic"

// storeSlot fills a slot of an index while others read it.
func storeSlot(slot *uint64, to uint64) { atomic.StoreUint64(slot, to) }
