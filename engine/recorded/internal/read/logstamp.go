package read

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// A stampForm says how a log has written a stamp.
type stampForm struct {
	kind      clockKind
	perSecond int64 // the units of the stamp in a second; 0 unless it is a plausible time since 1970
	lacksZone bool  // it is a date without an offset from UTC, and is taken as UTC
	offset    int32 // of a date, in minutes

	hasParts     bool // it is one time in several numbers
	hasOddOffset bool // its offset lacks the minutes, or follows UTC or GMT
}

// The times since 1970 that a log plausibly has, in seconds.
const (
	year2001 = 1e9
	year2096 = 4e9
	oneYear  = 366 * 24 * 60 * 60
)

// unitsPerSecond tells the unit of a time since 1970 by its size. It returns 0 for any other number.
func unitsPerSecond(n int64) int64 {
	for unit := int64(1); unit <= 1e9; unit *= 1000 {
		if year2001*unit <= n && n < year2096*unit {
			return unit
		}
	}
	return 0
}

// parseStamp reads a date, a number, a time in several parts or a vector clock.
func parseStamp(v value.Value) (s stamp, form stampForm, ok bool) {
	switch {
	case v.HasMembers():
		return parseCompoundStamp(v)
	case strings.Contains(v.Text, ":"):
		return parseDate(v.Text)
	}
	s, ok = parseNumericStamp(v.Text)
	return s, formOfNumber(s.whole), ok
}

func formOfNumber(n int64) stampForm {
	if n < year2001 {
		return stampForm{kind: smallTime}
	}
	return stampForm{kind: wallTime, perSecond: unitsPerSecond(n)}
}

// parseNumericStamp parses a number as a stamp. It keeps all digits of a time in nanoseconds, which
// a float64 would round.
func parseNumericStamp(text string) (s stamp, ok bool) {
	whole, fraction, _ := strings.Cut(text, ".")
	var err, fractionErr error
	s.whole, err = strconv.ParseInt(whole, 10, 64)
	s.fraction, fractionErr = strconv.ParseFloat("0."+fraction, 64)
	if err != nil || fractionErr != nil || strings.ContainsAny(text, "-eE") {
		f, err := strconv.ParseFloat(text, 64)
		if err != nil || !(math.Abs(f) < math.MaxInt64) {
			return s, false
		}
		s = stamp{int64(math.Floor(f)), f - math.Floor(f)}
	}
	return s, true
}

// dateTime matches a time of day with its fraction, and its date and zone if it has them.
var dateTime = regexp.MustCompile(`(?:(\d{4})[-/](\d\d)[-/](\d\d)[T _])?(\d\d:\d\d:\d\d(?:[.,]\d+)?)` +
	` ?(?:(Z|UTC|GMT)\b)?(?:([+-])(\d\d|\d\b)(?::?(\d\d)|\b))?`)

func parseDate(text string) (s stamp, form stampForm, ok bool) {
	t, err := time.Parse(time.RFC3339Nano, text)
	if err != nil {
		m := dateTime.FindStringSubmatch(trace.TruncateLineForMatching(text))
		if m == nil || m[1] == "" && !strings.HasPrefix(text, m[0]) {
			return s, form, false
		}
		date := cmp.Or(m[1], "1970") + "-" + cmp.Or(m[2], "01") + "-" + cmp.Or(m[3], "01")
		zoneName, sign, hours, minutes := m[5], m[6], m[7], m[8]
		if len(hours) == 1 && zoneName != "" {
			hours = "0" + hours
		}
		zone := "Z"
		if len(hours) == 2 {
			zone = sign + hours + ":" + cmp.Or(minutes, "00")
			form.hasOddOffset = zoneName != "" || minutes == ""
		} else {
			form.lacksZone = zoneName == ""
		}
		t, err = time.Parse(time.RFC3339Nano, date+"T"+m[4]+zone)
	}
	_, offset := t.Zone()
	form.offset = int32(offset / 60)
	if unitsPerSecond(t.Unix()) == 1 {
		form.perSecond = 1
	}
	return stampOfTime(t), form, err == nil
}

func stampOfTime(t time.Time) stamp { return stamp{t.Unix(), float64(t.Nanosecond()) / 1e9} }

// parseCompoundStamp reads a stamp of several numbers. Only those of a vector clock may be added up.
func parseCompoundStamp(v value.Value) (s stamp, form stampForm, ok bool) {
	numbers := make([]int64, len(v.Items))
	for i, entry := range v.Items {
		var err error
		if numbers[i], err = strconv.ParseInt(entry.Text, 10, 64); err != nil {
			return s, form, false
		}
		s.whole += numbers[i]
	}
	if len(numbers) == 0 {
		return s, form, false
	}
	if parts, isDate := placeTimeParts(v, numbers); isDate {
		s = stampOfTime(time.Date(parts[0], time.Month(parts[1]), parts[2], parts[3], parts[4], parts[5], parts[6], time.UTC))
		form = formOfNumber(s.whole)
		form.lacksZone = parts[0] != 1970
		form.hasParts = true
		return s, form, true
	}
	// A large number beside a small one is a time with its fraction, or with the counter of a hybrid logical clock.
	if large, small := slices.Max(numbers), slices.Min(numbers); len(numbers) == 2 && large >= year2001 && 0 <= small && small < 1e9 {
		form = formOfNumber(large)
		form.hasParts = true
		return stamp{large, float64(small) / 1e9}, form, true
	}
	return s, stampForm{kind: vectorClock}, true
}

// timeParts has, for the name of each part of a time, its position among the arguments of [time.Date], and its factor
// there. The names are those of protobuf, Rust, Java and C, in lower case and without underscores.
var timeParts = map[string]struct{ position, factor int }{
	"year": {0, 1}, "month": {1, 1}, "day": {2, 1}, "hour": {3, 1}, "hours": {3, 1}, "minute": {4, 1}, "minutes": {4, 1},

	"second": {5, 1}, "seconds": {5, 1}, "sec": {5, 1}, "secs": {5, 1}, "tvsec": {5, 1},
	"epochsecond": {5, 1}, "secssinceepoch": {5, 1},

	"millis": {6, 1e6}, "milliseconds": {6, 1e6},
	"micros": {6, 1e3}, "microseconds": {6, 1e3}, "usec": {6, 1e3}, "tvusec": {6, 1e3},
	"nano": {6, 1}, "nanos": {6, 1}, "nanoseconds": {6, 1}, "nanosec": {6, 1}, "nsec": {6, 1}, "nsecs": {6, 1}, "tvnsec": {6, 1},
	"nanoofsecond": {6, 1}, "nanossinceepoch": {6, 1},
}

// placeTimeParts returns the numbers of a value as the arguments of [time.Date]. The value is a record whose fields
// are all [timeParts], or an array that has the parts from the year on, as Jackson writes it.
func placeTimeParts(v value.Value, numbers []int64) (parts [7]int, ok bool) {
	parts = [7]int{1970, 1, 1}
	if v.Kind == value.Sequence {
		if len(numbers) < 5 || len(numbers) > len(parts) {
			return parts, false
		}
		for i, n := range numbers {
			parts[i] = int(n)
		}
		return parts, 2001 <= parts[0] && parts[0] <= 2096 && 1 <= parts[1] && parts[1] <= 12 && 1 <= parts[2] && parts[2] <= 31
	}
	for i, key := range v.Keys {
		part, known := timeParts[strings.ToLower(strings.ReplaceAll(key.Text, "_", ""))]
		if !known {
			return parts, false
		}
		parts[part.position] = int(numbers[i]) * part.factor
	}
	return parts, true
}

// haveNewForm reports whether release 0.21 compared some of these stamps wrongly, even in one unit.
func haveNewForm(forms []stampForm) bool {
	hasParts := slices.ContainsFunc(forms, func(f stampForm) bool { return f.hasParts })
	hasOddOffset := slices.ContainsFunc(forms, func(f stampForm) bool { return f.hasOddOffset })
	offsetsDiffer := slices.ContainsFunc(forms, func(f stampForm) bool { return f != forms[0] })
	return hasParts || hasOddOffset && offsetsDiffer
}
