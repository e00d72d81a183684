package searches

import (
	"testing"
	"testing/synctest"

	"interleave/engine"
)

// Background searches wait while a search that a visitor requested is running. Then each setup is searched
// once, beginning with the one that was requested last.
func TestBackground(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		gate := make(chan struct{})
		key, built := setups(t, gate)
		p := newPool(func(f *engine.Panic) { t.Error(f) })
		declared := func(words string) Key { return Key{Setup: key(words).Setup, Kind: Background} }
		asked := declared("")
		one := declared("om1=wait")
		two := declared("om2=wait")
		p.Start(key(""))
		for _, k := range []Key{asked, one, two, one} {
			p.Start(k)
		}
		synctest.Wait()
		if n := built.Load(); n != 1 {
			t.Errorf("%d searches run beside one that somebody has asked for, want none", n-1)
		}
		p.mu.Lock()
		for i, k := range []Key{one, two, asked} {
			if p.queue[i].key != k {
				t.Errorf("%s waits as number %d, want %s", p.queue[i].key.Setup.Label(), i, k.Setup.Label())
			}
		}
		p.mu.Unlock()
		close(gate)
		for k, states := range map[Key]int{asked: 5476, one: 6364, two: 6364} {
			if r, ok := p.Wait(t.Context(), k); !ok || !r.Complete || r.States != states {
				t.Errorf("%s has %d states (result: %v, complete: %v), want a complete search of %d",
					k.Setup.Label(), r.States, ok, r.Complete, states)
			}
		}
		p.Start(one)
		synctest.Wait()
		if n := built.Load(); n != 3 {
			t.Errorf("%d searches for 3 setups, want one for each", n)
		}
		p.Close()
		if _, ok := p.Wait(t.Context(), declared("oms=3")); ok {
			t.Error("it searches after Close")
		}
	})
}
