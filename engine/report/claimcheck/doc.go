// Package claimcheck executes the claims of a report: it replays or searches what a claim names, and
// compares the result with what the claim expects.
//
// # claims.txt
//
// A claim has two paragraphs: what somebody claims, and how the model shows it.
//
//	## 13766-03 read
//	The periodic commit stores that index, although the entry is not applied.
//
//	The disk has index 2. With the fix it has index 1.
//
//	> preset report at 9
//	? show m2/disk-index
//	m2/disk-index = 2
//	! preset patched at 9
//
// The label after the ID gives the evidence: "run", "read" from code, "argued", "model" for the
// author's own findings, or "context" for what no model can show.
//
// ">" selects a state, and "?" queries it, with the expected answer on the next line. Write "-" for
// the answer at first: go test -update fills it in. "? search PROPERTY" checks every interleaving.
// "!" selects a control state that must answer differently, which shows that the test can fail.
//
// [claim.Parse] has the details, and [engine.Scenario.Play] the commands.
package claimcheck
