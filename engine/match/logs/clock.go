package logs

import "time"

// FormatTime returns a value of [Entry.At] as Ozone writes it, so that one can search a log for it.
func FormatTime(at int64) string { return time.UnixMilli(at).UTC().Format("2006-01-02 15:04:05,000") }
