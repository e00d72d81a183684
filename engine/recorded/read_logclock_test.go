package recorded_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/engine/recorded"
)

// A timeWriter returns a time as a field of JSON.
type timeWriter func(time.Time) string

const trueOrder = "accept(api) lock(db) timeout(api) commit(db) retry(api) undo(db)"

// raceLogs returns the logs of two processes whose events alternate as in trueOrder, across a full minute.
func raceLogs(api, db timeWriter) []recorded.File {
	start := time.Date(2026, 3, 4, 9, 59, 57, 0, time.UTC)
	log := func(node string, write timeWriter, events []string, milliseconds ...time.Duration) recorded.File {
		text := repeat(len(events), "\n", func(i int) string {
			return fmt.Sprintf(`{%s, "node": %q, "event": %q}`, write(start.Add(milliseconds[i]*time.Millisecond)), node, events[i])
		})
		return recorded.File{Name: node + ".ndjson", Content: []byte(text)}
	}
	return []recorded.File{
		log("api", api, []string{"accept", "timeout", "retry"}, 900, 2100, 4000),
		log("db", db, []string{"lock", "commit", "undo"}, 1050, 3950, 5010),
	}
}

func inSeconds(t time.Time) string { return fmt.Sprintf(`"ts": %.3f`, float64(t.UnixMilli())/1000) }
func inMillis(t time.Time) string  { return fmt.Sprintf(`"ts": %d`, t.UnixMilli()) }

func asDate(layout string, hoursAhead int) timeWriter {
	return func(t time.Time) string {
		return fmt.Sprintf(`"ts": %q`, t.In(time.FixedZone("", hoursAhead*3600)).Format(layout))
	}
}

// inParts takes a format for the seconds, and for the rest in a unit.
func inParts(format string, unit time.Duration) timeWriter {
	return func(t time.Time) string { return fmt.Sprintf(format, t.Unix(), time.Duration(t.Nanosecond())/unit) }
}

func stepSentences(t *testing.T, files ...recorded.File) (steps string, warnings []string) {
	t.Helper()
	s := mustOpen(t, files...)
	run := replayed(s)
	return repeat(run.Len(), " ", func(i int) string { return run.Words(i + 1).Sentence }), s.Warnings
}

func TestLogsMergeInTheOrderOfTime(t *testing.T) {
	protobuf := inParts(`"ts": {"seconds": %d, "nanos": %d}`, time.Nanosecond)
	log4j := inParts(`"instant": {"epochSecond": %d, "nanoOfSecond": %d}`, time.Nanosecond)
	hybrid := inParts(`"hlc": {"wall": %d, "logical": %d}`, time.Millisecond)
	pair := inParts(`"ts": [%d, %d]`, time.Nanosecond)
	calendar := func(t time.Time) string {
		return fmt.Sprintf(`"ts": [%s, %d]`, t.Format("2006, 1, 2, ")+fmt.Sprintf("%d, %d, %d", t.Hour(), t.Minute(), t.Second()), t.Nanosecond())
	}
	// This clock passes 1e11 and 1e12 nanoseconds, but never changes its unit.
	sinceBoot := func(t time.Time) string { return fmt.Sprintf(`"ts": %d`, (t.UnixMilli()-1772618397897)*1e9) }
	for name, writers := range map[string][2]timeWriter{
		"seconds and milliseconds": {inSeconds, inMillis},
		"microseconds and nanoseconds": {
			func(t time.Time) string { return fmt.Sprintf(`"ts": %d`, t.UnixNano()) },
			func(t time.Time) string { return fmt.Sprintf(`"ts": "%d"`, t.UnixMicro()) },
		},
		"a date and milliseconds":    {asDate(time.RFC3339Nano, 0), inMillis},
		"an offset without minutes":  {asDate("2006-01-02 15:04:05.000-07", 2), asDate(time.RFC3339Nano, 0)},
		"an offset after GMT":        {asDate("2006-01-02 15:04:05.000 GMT-07:00", -5), inSeconds},
		"protobuf":                   {protobuf, protobuf},
		"protobuf and milliseconds":  {protobuf, inMillis},
		"Rust and timeval":           {inParts(`"ts": {"secs_since_epoch": %d, "nanos_since_epoch": %d}`, 1), inParts(`"ts": {"tv_sec": %d, "tv_usec": %d}`, time.Microsecond)},
		"Log4j 2":                    {log4j, log4j},
		"fields with other names":    {log4j, inMillis},
		"a hybrid logical clock":     {hybrid, hybrid},
		"a pair of numbers":          {pair, pair},
		"an offset of one digit":     {asDate("2006-01-02 15:04:05.000 UTC+9", 9), inSeconds},
		"a date as an array":         {calendar, calendar},
		"nanoseconds since the boot": {sinceBoot, sinceBoot},
	} {
		files := raceLogs(writers[0], writers[1])
		if got, warnings := stepSentences(t, files...); got != trueOrder || warnings != nil {
			t.Errorf("%s: got %s with the warnings %q, want %s and none", name, got, warnings, trueOrder)
		}
		joined := recorded.File{Content: slices.Concat(files[0].Content, []byte("\n"), files[1].Content)}
		if got, _ := stepSentences(t, joined); got != trueOrder {
			t.Errorf("%s, in one file: got %s, want %s", name, got, trueOrder)
		}
	}
	forced := append(raceLogs(protobuf, protobuf), recorded.Fields{Time: "ts"}.File())
	if got, warnings := stepSentences(t, forced...); got != trueOrder || warnings != nil {
		t.Errorf("with --time: got %s with the warnings %q, want %s and none", got, warnings, trueOrder)
	}
}

func TestTimesThatCannotBeComparedGetAWarning(t *testing.T) {
	const local = "2006-01-02 15:04:05.000"
	yearsLater := func(t time.Time) string { return asDate(time.RFC3339Nano, 0)(t.AddDate(3, 0, 0)) }
	hourLater := func(t time.Time) string { return inMillis(t.Add(time.Hour)) }
	for _, c := range []struct {
		name    string
		api, db timeWriter
		warns   bool
	}{
		{name: "seconds since the start", api: func(t time.Time) string { return fmt.Sprintf(`"ts": %d`, t.Unix()%1000) }, db: inMillis, warns: true},
		{name: "a time without a day", api: asDate("15:04:05.000", 0), db: inSeconds, warns: true},
		{name: "a local time without a zone", api: asDate(local, 2), db: inMillis, warns: true},
		{name: "years apart", api: asDate(time.RFC3339Nano, 0), db: yearsLater, warns: true},
		{name: "no zone in either", api: asDate(local, 2), db: asDate(local, 2)},
		{name: "an hour apart", api: inSeconds, db: hourLater},
	} {
		_, warnings := stepSentences(t, raceLogs(c.api, c.db)...)
		if got := strings.Contains(strings.Join(warnings, " "), "api and db"); got != c.warns {
			t.Errorf("%s: the warnings are %q, want one about api and db: %t", c.name, warnings, c.warns)
		}
	}
}
