package hdds13086

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "The report speaks only of duplicate tasks in the queue. In this model two threads also reconcile one container at the same time. " +
		"What that does to the replica is not modelled."
	releases = "None. It was fixed on master before reconciliation was released, and 2.1.0 has the fix."
)
