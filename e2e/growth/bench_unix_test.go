//go:build long && unix

package growth

import (
	"runtime"
	"syscall"
	"testing"
	"time"

	"interleave/engine"
	"interleave/engine/export"
)

// BenchmarkExport exports a small input and one that is ten times larger. cpu-ratio is how much more processor time
// the larger one takes, and size-ratio how much larger its output is. The terminal's time includes reading the file.
func BenchmarkExport(b *testing.B) {
	for _, s := range allShapes() {
		b.Run(s.name, func(b *testing.B) {
			small := s.build(s.small)
			large := s.build(10 * s.small)
			for _, format := range formatsOf(small) {
				b.Run(format+"/terminal", func(b *testing.B) { compare(b, throughTerminal, format, small, large) })
				b.Run(format+"/server", func(b *testing.B) { compare(b, throughServer, format, small, large) })
			}
		})
	}
}

func formatsOf(in input) (names []string) {
	formats := export.Formats()
	if in.notes != nil {
		formats = export.NoteFormats(engine.Find(reports(), reportID))
		formats = formats[:len(formats)-1] // the terminal writes no walk.txt
	} else {
		names = append(names, "png")
	}
	for _, f := range formats {
		names = append(names, f.Name)
	}
	return names
}

func compare(b *testing.B, prepare way, format string, small, large input) {
	var smallTime, largeTime time.Duration
	var smallSize, largeSize int
	for range b.N {
		smallSize = measure(b, prepare, format, small, &smallTime)
		largeSize = measure(b, prepare, format, large, &largeTime)
	}
	b.ReportMetric(0, "ns/op") // it would include the preparation
	b.ReportMetric(float64(largeTime)/float64(smallTime), "cpu-ratio")
	b.ReportMetric(float64(largeSize)/float64(smallSize), "size-ratio")
	b.ReportMetric(largeTime.Seconds()/float64(b.N), "large-cpu-s")
	b.ReportMetric(float64(largeSize)/1e6, "large-MB")
}

// measure exports an input, adds the processor time to total, and returns the size of the output.
func measure(b *testing.B, prepare way, format string, in input, total *time.Duration) int {
	write := prepare(b, in)
	runtime.GC()
	start := processorTime(b)
	r := write(format)
	*total += processorTime(b) - start
	if r.refusal != "" {
		b.Logf("refused: %.200s", r.refusal)
	}
	return r.size
}

func processorTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
