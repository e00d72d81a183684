package ha

import "interleave/engine"

// A Status is the progress of an OM in the installation of a checkpoint.
type Status int8

// The statuses. Ratis calls a result that is null SNAPSHOT_UNAVAILABLE.
const (
	Idle        Status = iota
	Queued             // notified; the install thread has to run
	Downloaded         // the database is the checkpoint; the log is not reset yet
	Failed             // an exception has left installSnapshotFromLeader
	Unavailable        // the install returned null, and no notification has collected that result yet
	Installed
)

func (s Status) String() string {
	return [...]string{"idle", "in-progress", "in-progress", "failed", "SNAPSHOT_UNAVAILABLE", "SNAPSHOT_INSTALLED"}[s]
}

// Install is an OM's installation of a checkpoint.
type Install struct {
	Status Status
	From   int8 // the leader that has notified; 0 when nothing is under way
	Index  int8 // last entry of the checkpoint, once it is downloaded
}

// Busy reports whether an install is in progress. The OM then refuses every append, so it gets no
// entry and no commit index (RaftServerImpl.checkInconsistentAppendEntries). An install that has ended
// stays in progress until a notification asks for its result.
func (i *Install) Busy(r *Rules) bool {
	return i.Status == Queued || i.Status == Downloaded || i.Status == Failed || i.Collects(r)
}

// BlocksNotified returns why a notification changes nothing: there is only one install at a time.
func (i *Install) BlocksNotified() engine.Reason {
	switch i.Status {
	case Queued:
		return engine.Because("a checkpoint install from {0:om} is in progress", int(i.From))
	case Downloaded:
		return engine.Because("a downloaded checkpoint waits to be installed")
	case Failed:
		return engine.Because("Ratis has not logged the failed install yet")
	}
	return engine.Reason{}
}

// Begin marks an install as in progress and queues it.
func (i *Install) Begin(from int8) { *i = Install{Status: Queued, From: from} }

// BlocksRun returns a reason unless an install is queued.
func (i *Install) BlocksRun() engine.Reason {
	if i.Status != Queued {
		return engine.Because("no leader has asked it to install a checkpoint")
	}
	return engine.Reason{}
}

// Download is OmRatisSnapshotProvider.downloadSnapshot, which looks the leader up in the provider's
// peers. serves says whether that leader can send a checkpoint. found reports whether the download
// succeeds. Otherwise the install has ended.
func (i *Install) Download(r *Rules, m *Members, serves bool, rec *engine.Recorder) (found bool) {
	knowsLeader := m.Provider.Has(i.From)
	if rec != nil && m.HasProvider && r.Version.ChecksNull {
		r.recordNullCheck(i.From, knowsLeader, rec)
	}
	switch {
	case !m.HasProvider:
		r.recordNoProvider(rec)
		i.endUnavailable()
	case !knowsLeader && !r.Version.ChecksNull && !r.Version.CatchesAll:
		i.Status = Failed // a NullPointerException, which nothing catches
	case !knowsLeader || !serves:
		r.recordFailedDownload(i.From, rec)
		i.endUnavailable()
	default:
		r.recordDownload(i.From, rec)
		return true
	}
	return false
}

// endUnavailable ends the install with a failure that OzoneManager.installSnapshotFromLeader handles.
func (i *Install) endUnavailable() { *i = Install{Status: Unavailable} }

// Collects reports whether the next notification is answered with SNAPSHOT_UNAVAILABLE, the result of
// the last install.
func (i *Install) Collects(r *Rules) bool { return i.Status == Unavailable && !r.Hasty }

// Collect answers a notification with SNAPSHOT_UNAVAILABLE, and forgets the last install. The next notification may
// begin a new install.
func (i *Install) Collect(r *Rules, rec *engine.Recorder) {
	*i = Install{}
	r.recordUnavailable(rec)
}

// BlocksClear returns a reason unless an install has ended in an exception.
func (i *Install) BlocksClear() engine.Reason {
	if i.Status != Failed {
		return engine.Because("no checkpoint install has failed")
	}
	return engine.Reason{}
}

// Clear handles an exception as Ratis does. It logs it and forgets the install, so the leader may
// notify again.
func (i *Install) Clear(r *Rules, rec *engine.Recorder) {
	*i = Install{}
	r.recordException(rec)
}

// Take records that the checkpoint, which ends at an index, has replaced the database.
func (i *Install) Take(index int8) {
	i.Status = Downloaded
	i.Index = index
}

// BlocksFinish returns a reason unless a downloaded checkpoint waits for the notification that
// completes its install.
func (i *Install) BlocksFinish() engine.Reason {
	if i.Status != Downloaded {
		return engine.Because("it has downloaded no checkpoint")
	}
	return engine.Reason{}
}

// Finish ends an install that succeeded.
func (i *Install) Finish() { *i = Install{Status: Installed} }

// Lost forgets the install, as a crash does.
func (i *Install) Lost() { *i = Install{} }
