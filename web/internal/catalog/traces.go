package catalog

import (
	"regexp"
	"strconv"

	"interleave/engine"
	"interleave/engine/traceinfo"
)

// traceID matches the ID of a further trace of an upload.
var traceID = regexp.MustCompile(fileID.String() + `-(\d+)`)

// linkedTrace returns the trace of an upload that a link names. If the upload has no such trace,
// it returns the first one, which the link then does not match.
func linkedTrace(first *engine.Scenario, link string) *engine.Scenario {
	m := traceID.FindStringSubmatch(link)
	if m == nil {
		return first
	}
	if n, _ := strconv.Atoi(m[1]); n > 1 && n <= len(traceinfo.Of(first).Traces) {
		if s, err := traceinfo.Of(first).Traces[n-1].Open(); err == nil {
			return s
		}
	}
	return first
}
