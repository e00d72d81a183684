// Package ha models how an Ozone Manager keeps track of its peers. An OM lists them in three maps, which must
// stay in step when the ring changes: peerNodesMap in OzoneManager, raftPeerMap in OzoneManagerRatisServer, and a
// copy of peerNodesMap in OmRatisSnapshotProvider. The package also models the download of a checkpoint, which
// looks the leader up in that copy.
//
// Members and Install are comparable values. The rules were read from Ozone's
// master of 2026-08-23.
package ha
