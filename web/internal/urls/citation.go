package urls

import (
	"interleave/engine/address"
)

// A Citation is a run to which Report or Check links as evidence, with what that page says about it.
type Citation struct {
	Run    address.Address
	Preset string // the name of the preset from which the run derives, or ""

	// These fields describe a point of the verdict on the patch, or a claim. They are empty for the Report's other runs.
	Heading string    // under which it is listed, such as "Fixed" or "Claim 17"
	Anchor  string    // the ID of that heading
	Says    string    // the point or the claim, as a sentence
	Role    ClaimRole // zero for a point

	// IsOnCheck marks the counterexample of a cell on Check. Heading is then its fix, and Says its failure.
	IsOnCheck bool
	IsLatent  bool // that cell has a latent defect, and no failure

	// Only a point has these fields.
	IsInTable bool   // Check lists it, and the Report does not
	RealBuild string // the build of the real system that has made the run, or ""
	RealSteps int    // how many steps of the run that build has made
	Evidence  string // the label for all other evidence, such as "Model: search", or ""
}

// IsClaim reports whether the Report cites the run for a claim, as its evidence or as its control.
func (c Citation) IsClaim() bool { return c.Role != 0 }

// A ClaimRole says what a run does for a claim.
type ClaimRole int8

// The roles of a run.
const (
	ClaimRun   ClaimRole = iota + 1 // it shows the claim
	ControlRun                      // the claim's question has another answer in it
)
