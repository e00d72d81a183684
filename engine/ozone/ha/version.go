package ha

// Version has the mechanisms in which versions of an OM differ. The zero value is the unpatched code.
type Version struct {
	// AddsAlways is the patch. OzoneManager.addOMNodeToPeers calls
	// OmRatisSnapshotProvider.addNewPeerNode even if it has just created the provider.
	AddsAlways bool
	// PutsFirst means that addOMNodeToPeers puts the new node into peerNodesMap before it creates
	// the provider, whose copy then has it.
	PutsFirst bool
	// ChecksNull means that downloadSnapshot throws an IOException that names the leader
	// when the provider does not have it.
	ChecksNull bool
	// CatchesAll means that installSnapshotFromLeader catches any exception of the download
	// and not only IOException.
	CatchesAll bool
}

// Rules holds what stays the same while an OM runs.
type Rules struct {
	Self    int8
	Names   []string // of all OMs, by number
	IDs     []string // of all OMs in log lines, by number; nil: Names
	Version Version
	// Hasty makes an OM forget an unavailable checkpoint at once, instead of reporting it in the answer to the
	// next notification. No version of Ozone does that, and no report sets this field.
	Hasty bool
}

// Name returns the OM's own name.
func (r *Rules) Name() string { return r.Names[r.Self] }
