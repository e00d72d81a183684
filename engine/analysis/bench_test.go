package analysis_test

import (
	"math/rand/v2"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
)

// BenchmarkForecast measures both levels for a patched run of the greatest length, and for the largest
// report. predict includes replays from the start, which a server has cached.
func BenchmarkForecast(b *testing.B) {
	long, _ := engine.Find(reports(), "hdds-17458").Setup("patched pause=on crash=on install=on")
	large, report, _ := engine.Find(reports(), "hdds-16804").Preset(engine.ReportPresetName)
	for name, run := range map[string]address.Address{
		"long":  {Setup: long, Schedule: randomRun(rand.New(rand.NewPCG(45, 4)), long.Machine(), nil, address.MaxEvents)},
		"large": {Setup: large, Schedule: report},
	} {
		f := analysis.Predict(nil, run.Setup, run.Schedule)
		b.Run(name+"/replay", func(b *testing.B) {
			for b.Loop() {
				engine.Replay(run.Setup.Machine(), run.Schedule)
			}
		})
		b.Run(name+"/predict", func(b *testing.B) {
			for b.Loop() {
				analysis.Predict(nil, run.Setup, run.Schedule)
			}
		})
		b.Run(name+"/search", func(b *testing.B) {
			for b.Loop() {
				f.Searched()
			}
		})
	}
}
