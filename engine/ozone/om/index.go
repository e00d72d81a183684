package om

// IndexRule says when a flush moves the state machine's applied index onto a
// CONF entry that is ahead of the flushed transaction.
type IndexRule int8

// The rules.
const (
	IndexHead  IndexRule = iota // HDDS-10798: when the flushed index reaches the last one that was skipped
	Index10546                  // HDDS-10546 as committed: when the applied index had reached it before the flush
	IndexNone                   // never
)

// notifyTermIndexUpdated tells the state machine of the CONF entry i
// (OzoneManagerStateMachine.notifyTermIndexUpdated). The applied index moves to that entry at once if
// it stands right before it.
func (p *Pipeline) notifyTermIndexUpdated(i int8) {
	if i-p.Notified > 1 {
		p.Skipped = i - 1
	}
	p.Notified = i
	if i-p.Applied == 1 {
		p.Applied = i
	}
}

// appliedAfterFlush returns the applied index after the flush of a batch that ends at the transaction
// flushed.
func (r IndexRule) appliedAfterFlush(p *Pipeline, flushed int8) int8 {
	reached := flushed
	switch r {
	case Index10546:
		reached = p.Applied
	case IndexNone:
		return flushed
	}
	if flushed < p.Notified && reached >= p.Skipped {
		return p.Notified
	}
	return flushed
}
