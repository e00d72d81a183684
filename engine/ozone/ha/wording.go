package ha

import "interleave/engine"

// The functions here record Ozone's and Ratis' log lines. rec is nil during a search.

// nodeID returns the name of OM n in log lines.
func (r *Rules) nodeID(n int8) string {
	if r.IDs != nil {
		return r.IDs[n]
	}
	return r.Names[n]
}

func (r *Rules) recordNewProvider(rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Info, "OmRatisSnapshotProvider", "Initializing OM Snapshot Provider")
	}
}

func (r *Rules) recordUnknownNode(n int8, rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Error, "OzoneManager", "There is no OM configuration for node ID %s in ozone-site.xml.", r.nodeID(n))
	}
}

func (r *Rules) recordPeerAdded(n int8, rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Info, "OzoneManager", "Added OM %s: … to the Peer list.", r.nodeID(n))
	}
}

func (r *Rules) recordPeerRemoved(n int8, rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Info, "OzoneManager", "Removed OM %s from OM Peer Nodes.", r.nodeID(n))
	}
}

func (r *Rules) recordDownload(leader int8, rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Info, "OmRatisSnapshotProvider", "Downloading latest checkpoint from Leader OM %s. Checkpoint: … URL: …", r.nodeID(leader))
	}
}

func (r *Rules) recordNoProvider(rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Error, "OzoneManager", "OM Snapshot Provider is not configured as there are no peer nodes.")
		r.addToTallies(rec, "error-lines", "attempts")
	}
}

func (r *Rules) recordFailedDownload(leader int8, rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Error, "OzoneManager", "Failed to download snapshot from Leader %s.", r.nodeID(leader))
		r.addToTallies(rec, "error-lines", "attempts")
	}
}

func (r *Rules) recordUnavailable(rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Info, "SnapshotInstallationHandler", "%s@…: InstallSnapshot notification result: SNAPSHOT_UNAVAILABLE", r.nodeID(r.Self))
	}
}

func (r *Rules) recordException(rec *engine.Recorder) {
	if rec != nil {
		rec.Log(r.Name(), engine.Error, "SnapshotInstallationHandler", "%s@…: Failed to notify StateMachine to InstallSnapshot. Exception: java.lang.NullPointerException", r.nodeID(r.Self))
		r.addToTallies(rec, "attempts", "error-lines")
	}
}

// addToTallies adds one to some tallies of the OM.
func (r *Rules) addToTallies(rec *engine.Recorder, tallies ...string) {
	for _, tally := range tallies {
		rec.Count(r.Name()+"/"+tally, 1)
	}
}
