package read

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// convertMixedUnits converts the times since 1970 to seconds if they have several units, and reports whether it did.
//
// A clock that counts nanoseconds since the boot also passes through the sizes of such times. Converted, its stamps
// would be decades apart, so stamps are converted only if they then lie within a year.
func convertMixedUnits(stamps []stamp, forms []stampForm) bool {
	units := map[int64]bool{}
	earliest, latest := int64(math.MaxInt64), int64(0)
	for i, form := range forms {
		if form.perSecond > 0 {
			units[form.perSecond] = true
			earliest = min(earliest, stamps[i].whole/form.perSecond)
			latest = max(latest, stamps[i].whole/form.perSecond)
		}
	}
	if len(units) < 2 || latest-earliest > oneYear {
		return false
	}
	for i, s := range stamps {
		if unit := forms[i].perSecond; unit > 1 {
			stamps[i] = stamp{s.whole / unit, (float64(s.whole%unit) + s.fraction) / float64(unit)}
			forms[i].perSecond = 1
		}
	}
	return true
}

// A timeSpan is the time that the lines of one process cover in one file.
type timeSpan struct {
	process     string
	first, last int64
	stampForm
}

// doubtTimes returns a warning if the times of two processes may not be comparable, or nil.
func (o *logOrder) doubtTimes() []string {
	var spans []timeSpan
	for i, stream := range o.streams {
		span := timeSpan{cmp.Or(o.lines[stream[0]].process, o.lines[stream[0]].file.name), math.MaxInt64, math.MinInt64, o.clock.forms[i]}
		for _, n := range stream {
			span.first = min(span.first, o.clock.stamps[n].whole)
			span.last = max(span.last, o.clock.stamps[n].whole)
		}
		spans = append(spans, span)
	}
	warn := func(a, b timeSpan, doubt string) []string {
		return []string{fmt.Sprintf("The order of the lines may be wrong: the times of %s and %s %s.", min(a.process, b.process), max(a.process, b.process), doubt)}
	}
	slices.SortStableFunc(spans, func(a, b timeSpan) int { return cmp.Compare(a.first, b.first) })
	latest := spans[0]
	for _, span := range spans[1:] {
		if latest.isFarBefore(span) {
			return warn(latest, span, "are years apart, or count from different moments")
		}
		if span.last > latest.last {
			latest = span
		}
	}
	local := slices.IndexFunc(spans, func(s timeSpan) bool { return s.lacksZone })
	zoned := slices.IndexFunc(spans, func(s timeSpan) bool { return !s.lacksZone })
	if local >= 0 && zoned >= 0 {
		return warn(spans[local], spans[zoned], "may be in different zones, and those without a zone are taken as UTC")
	}
	return nil
}

// isFarBefore reports whether a span ends so long before another begins that they hardly have the same clock.
func (s timeSpan) isFarBefore(later timeSpan) bool {
	if s.perSecond != later.perSecond {
		return s.last < later.first/10
	}
	return s.perSecond > 0 && (later.first-s.last)/s.perSecond > oneYear
}
