package datanode

// A ReconcileVersion selects the reconciliation code that a datanode runs. Each field is one
// mechanism in which versions differ.
type ReconcileVersion struct {
	// RaisesPerBlock means that the container BCSID follows the block BCSID inside the
	// repair of a block, and there is no rule for a round (releases 2.1 and 2.2).
	RaisesPerBlock bool
	// TakesHolesAsPulled, with RaisesPerBlock, means that a hole and a skipped chunk count as
	// success, and nobody asks whether the block is complete (the releases' code).
	TakesHolesAsPulled bool
	// SendsBCSID means that the datanode includes its container BCSID in its answer to a peer, and reads the
	// container BCSID in a peer's answer. This is the field that the patch adds.
	SendsBCSID bool
	// NeedsBCSID means that the datanode never raises its container BCSID after a round with a peer that sent
	// none. The report rejects this version.
	NeedsBCSID bool
	// AdoptsEqual means that the datanode takes the peer's container BCSID if that is higher and the trees are
	// equal. HDDS-16011 proposes this rule.
	AdoptsEqual bool
	// AdoptsHealthyOnly limits AdoptsEqual to peers that are not UNHEALTHY.
	AdoptsHealthyOnly bool

	// ServesTreeFirst means that the datanode reads its tree before its container BCSID when a peer
	// asks for both.
	ServesTreeFirst bool
	// WritesTreeFirst means that the datanode writes its tree before it raises its container BCSID.
	WritesTreeFirst bool
}
