package ha

import (
	"strings"

	"interleave/engine"
	"interleave/engine/ozone/raft"
)

// The functions here record which lines of the pseudocode of HDDS-16832 have run.

// recordAddition records a call of addOMNodeToPeers for n, which has changed the peers from was to m.
func (m *Members) recordAddition(r *Rules, n int8, was Members, addsToProvider bool, rec *engine.Recorder) {
	call := rec.Call(r.Name(), "addOMNodeToPeers")
	call.Argument = r.nodeID(n)
	if call.Tested("create", !was.HasProvider) {
		call.Ran("create", "provider = %s", r.formatPeers(was.Nodes))
		call.Decisive = "create"
	}
	if addsToProvider {
		line := "else"
		if r.Version.AddsAlways {
			line = "always"
		}
		call.Ran(line, "provider = %s", r.formatPeers(m.Provider))
		if !was.HasProvider {
			call.Decisive = line
		}
	}
	call.Ran("peers", "peers = %s", r.formatPeers(m.Nodes))
}

// recordNullCheck records a call of downloadSnapshot in the version that checks for null.
func (r *Rules) recordNullCheck(leader int8, isKnown bool, rec *engine.Recorder) {
	call := rec.Call(r.Name(), "downloadSnapshot")
	call.Argument = r.nodeID(leader)
	if call.Tested("null", !isKnown) {
		call.Ran("get", "null")
		call.Decisive = "null"
		return
	}
	call.Ran("get", "%s", call.Argument)
	call.Ran("download", "")
}

func (r *Rules) formatPeers(peers raft.Peers) string {
	var names []string
	for n := range int8(len(r.Names)) {
		if peers.Has(n) {
			names = append(names, r.nodeID(n))
		}
	}
	return "{" + strings.Join(names, ", ") + "}"
}
