package ha

import "interleave/engine/scene"

// DrawPeers returns two places side by side: the OM's peers, and the copy of them that its snapshot
// provider has. They show the cells NAME/peers and NAME/provider. A peer that the copy lacks gets
// the flag that missing returns for it.
func (m *Members) DrawPeers(r *Rules, missing func(peer int8) scene.Flag) (peers, provider scene.Place) {
	name := r.Name()
	peers = scene.Place{Title: "Peers", Term: "Peer list", Span: scene.Columns / 2, Flows: true, Cells: []string{name + "/peers"}}
	provider = scene.Place{Title: "Snapshot provider", Term: "Snapshot provider", Span: scene.Columns / 2, Cells: []string{name + "/provider"}}
	for i, key := range r.Names {
		peer := int8(i)
		if peer == r.Self {
			continue
		}
		known := scene.Item{Text: r.nodeID(peer), Look: scene.Absent}
		copied := known
		if m.Nodes.Has(peer) {
			known.ID = name + "/peers/" + key
			known.Sub = "known"
			known.Look = scene.Memory
		}
		switch {
		case m.Provider.Has(peer):
			copied.ID = name + "/provider/" + key
			copied.From = known.ID
			copied.Sub = "known"
			copied.Look = scene.Memory
		case m.Nodes.Has(peer):
			copied.ID = name + "/not-in-provider/" + key
			copied.Sub = "missing"
			copied.Flag = missing(peer)
			copied.Cells = peers.Cells
		}
		peers.Items = append(peers.Items, known)
		provider.Items = append(provider.Items, copied)
	}
	if !m.HasProvider {
		provider.Hint = "none"
	}
	return peers, provider
}

// Draw returns the progress of the install as a value, which shows the cell NAME/install.
func (i *Install) Draw(r *Rules, flag scene.Flag) scene.Place {
	item := scene.Item{Flag: flag, Cells: []string{r.Name() + "/install"}}
	switch i.Status {
	case Idle:
		item.Text = "idle"
	case Queued:
		item.Text = "requested"
		item.Look = scene.Blocked
	case Downloaded:
		item.Text = "downloaded"
		item.Look = scene.Blocked
	case Failed:
		item.Text = "NullPointerException"
	case Unavailable:
		item.Text = "SNAPSHOT_UNAVAILABLE"
	case Installed:
		item.Text = "installed"
	}
	place := scene.ValuePlace("Checkpoint install", item)
	place.Term = "Checkpoint"
	return place
}
