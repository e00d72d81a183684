package ha

import "interleave/engine"

// BlocksBegin is the former name of BlocksNotified.
//
// Deprecated: use BlocksNotified.
func (i *Install) BlocksBegin() engine.Reason { return i.BlocksNotified() }

// Refuse ends an install whose checkpoint is not ahead of what is applied.
//
// Deprecated: no model has such a checkpoint.
func (i *Install) Refuse(r *Rules, rec *engine.Recorder) {
	rec.Log(r.Name(), engine.Warn, "OzoneManager", "Cannot proceed with InstallSnapshot as OM is at TermIndex … and checkpoint has lower TermIndex …. Reloading old state of OM.")
	i.endUnavailable()
	if rec != nil {
		r.addToTallies(rec, "attempts")
	}
}

// Code returns an empty Source.
//
// Deprecated: no source is read any more.
func Code() engine.Source { return engine.Source{} }
