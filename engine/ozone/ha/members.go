package ha

import (
	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// Members holds the three maps in which an OM keeps its peers.
type Members struct {
	Raft        raft.Peers // raftPeerMap of the Ratis server, which includes the OM itself
	Nodes       raft.Peers // peerNodesMap, which excludes the OM itself
	Provider    raft.Peers // the snapshot provider's own copy of peerNodesMap
	HasProvider bool       // omRatisSnapshotProvider is not null
}

// Started returns the peers of an OM that starts with a configuration. It has a snapshot provider only
// if it has peers. An OM that starts in order to be bootstrapped does not know the ring yet.
func Started(r *Rules, config raft.Peers, bootstrap bool, rec *engine.Recorder) Members {
	m := Members{Raft: config.With(r.Self), Nodes: config.Without(r.Self)}
	if bootstrap {
		m.Raft = 0
	}
	if m.Nodes != 0 {
		m.createProvider(r, rec)
	}
	return m
}

// createProvider creates the snapshot provider, with a copy of peerNodesMap as it is now.
func (m *Members) createProvider(r *Rules, rec *engine.Recorder) {
	m.HasProvider = true
	m.Provider = m.Nodes
	r.recordNewProvider(rec)
}

// Update is OzoneManager.updatePeerList. It adds the members of a ring that the Ratis server does not
// know yet, and removes those that have left. It does not look at known members, so a later CONF entry
// never adds a peer that only the provider lacks.
func (m *Members) Update(r *Rules, ring, config raft.Peers, rec *engine.Recorder) {
	added, removed := ring&^m.Raft, m.Raft&^ring
	for i := range r.Names {
		switch n := int8(i); {
		case added.Has(n) && n == r.Self:
			m.Raft |= m.Nodes.With(n) // a bootstrapped OM learns that it is in the ring
		case added.Has(n):
			m.addOMNodeToPeers(r, n, config, rec)
		case removed.Has(n) && n != r.Self:
			m.removeOMNodeFromPeers(r, n, rec)
		}
	}
}

// addOMNodeToPeers is OzoneManager.addOMNodeToPeers for the new member n. Unpatched, a provider that
// is created here lacks n, which enters peerNodesMap only afterwards. That is HDDS-16832.
func (m *Members) addOMNodeToPeers(r *Rules, n int8, config raft.Peers, rec *engine.Recorder) {
	if !config.Has(n) {
		r.recordUnknownNode(n, rec)
		return
	}
	if r.Version.PutsFirst { // another possible fix
		m.Nodes = m.Nodes.With(n)
	}
	was := *m
	if !was.HasProvider {
		m.createProvider(r, rec)
	}
	addsToProvider := was.HasProvider || r.Version.AddsAlways // AddsAlways is the patch
	if addsToProvider {
		m.Provider = m.Provider.With(n) // addNewPeerNode
	}
	m.Raft = m.Raft.With(n)
	m.Nodes = m.Nodes.With(n)
	if rec != nil {
		m.recordAddition(r, n, was, addsToProvider, rec)
	}
	r.recordPeerAdded(n, rec)
}

// removeOMNodeFromPeers is OzoneManager.removeOMNodeFromPeers, which follows a decommission.
func (m *Members) removeOMNodeFromPeers(r *Rules, n int8, rec *engine.Recorder) {
	m.Provider = m.Provider.Without(n)
	m.Raft = m.Raft.Without(n)
	m.Nodes = m.Nodes.Without(n)
	r.recordPeerRemoved(n, rec)
}

// Mirrored reports whether the three maps of OM self agree. An OM without peers needs no provider.
func (m *Members) Mirrored(self int8) bool {
	providerAgrees := m.HasProvider && m.Provider == m.Nodes
	return m.Nodes == m.Raft.Without(self) && (providerAgrees || m.Nodes == 0)
}
