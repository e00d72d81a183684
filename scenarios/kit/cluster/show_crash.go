package cluster

import (
	"slices"

	"interleave/engine"
	"interleave/engine/scene"
)

// A crashEffect records what [Spec.Survives] did to a place, or to one of its indexes, in the sampled crashes.
type crashEffect struct {
	changes  bool // a crash has changed it
	survives bool // a crash has left something of it
}

// A part identifies a place by its title. If index > 0, it identifies entry index-1 of the place's
// [scene.Data.Progress] instead.
type part struct {
	title string
	index int
}

// crashEffects records for each part whether a crash wipes it, or leaves some or all of it.
type crashEffects map[part]crashEffect

func (all crashEffects) note(p part, changes, survives bool) {
	all[p] = crashEffect{all[p].changes || changes, all[p].survives || survives}
}

func (all crashEffects) wipes(p part) bool { return all[p].changes && !all[p].survives }

// notePlace records how a crash has changed a place. A log that only loses its end counts as surviving. So
// does a place with an item that the author has drawn on disk.
func (all crashEffects) notePlace(before, after *Place) {
	changes := !before.holdsSameAs(after)
	title := after.place.Title
	if was, is := before.place.Data, after.place.Data; was != nil && is != nil {
		changes = changes || is.Kind == scene.Store && was.Position != is.Position
		for i := range min(len(was.Progress), len(is.Progress)) {
			all.note(part{title, i + 1}, was.Progress[i].Index != is.Progress[i].Index, is.Progress[i].Index > 0)
		}
	}
	isOnDisk := slices.ContainsFunc(before.place.Items, func(item scene.Item) bool { return item.Look == scene.Disk })
	isPresent := func(item scene.Item) bool { return item.Look != scene.Absent }
	keepsItems := after.place.Shape != scene.Value && slices.ContainsFunc(after.place.Items, isPresent)
	all.note(part{title: title}, changes, isOnDisk || keepsItems)
}

// findCrashEffects tries Survives on the nodes of a fixed sample of runs. The state of a crashed node
// alone cannot tell a wiped value from one that was zero anyway.
func (b *builder[N, M, G]) findCrashEffects(start State[N, M, G]) crashEffects {
	const runs, maxEvents = 50, 80
	effects := crashEffects{}
	tried := map[N]bool{}
	pick := uint32(0)
	for range runs {
		_ = engine.CatchPanic(func() { // a panic is ignored here, because a search reports it
			next := []State[N, M, G]{start}
			for n := 0; n <= maxEvents && len(next) > 0; n++ {
				pick = pick*1664525 + 1013904223 // a linear congruential generator
				s := next[int(pick>>16)%len(next)]
				for i := range s.size {
					if !s.down[i] && !tried[s.nodes[i]] {
						tried[s.nodes[i]] = true
						b.tryCrash(s, i, effects)
					}
				}
				next = b.successors(s)
			}
		})
	}
	return effects
}

func (b *builder[N, M, G]) tryCrash(s State[N, M, G], i int8, effects crashEffects) {
	before := b.showNode(&s, i, false)
	s.nodes[i] = b.Survives(s.nodes[i])
	s.down[i] = true
	for n, after := range b.showNode(&s, i, false).places {
		effects.notePlace(before.places[n], after)
	}
}

// markWiped marks the places that a crash wipes, so that they are not compared while the node is down. It draws a
// wiped "0" or "no" as empty.
func (c *Card) markWiped(effects crashEffects) {
	for _, p := range c.places {
		place := &p.place
		for i := 0; place.Data != nil && i < len(place.Data.Progress); i++ {
			if effects.wipes(part{place.Title, i + 1}) {
				place.Data.Progress[i].Volatile = true
			}
		}
		if !p.isCompared() || !effects.wipes(part{title: place.Title}) {
			continue
		}
		if place.Data == nil {
			place.Data = &scene.Data{}
		}
		place.Data.Volatile = true
		if place.Shape == scene.Value && (place.Items[0].Text == "0" || place.Items[0].Text == "no") {
			item := &place.Items[0]
			item.Text = engine.Empty
			item.Look = scene.Absent
			item.Cells = append(item.Cells, c.node.Key+"/running")
		}
	}
}
