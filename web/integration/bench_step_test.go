//go:build long

package integration

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"

	"interleave/engine"
	"interleave/engine/address"
)

// longest is a run of 2,000 events that all happen, with steps that violate a property.
func longest(t testing.TB) address.Address {
	t.Helper()
	s := engine.Find(listed(), "hdds-17579")
	m := s.Default().Machine()
	state := m.Start()
	var events engine.Schedule
	for len(events) < address.MaxEvents {
		var can []engine.Event
		for _, c := range m.Choices(state) {
			if c.Reason == "" {
				can = append(can, c.Event.Event)
			}
		}
		e := can[len(events)*7%len(can)]
		n, _ := m.Find(string(e))
		state, _, _ = m.Step(state, n)
		events = append(events, e)
	}
	return address.Of(s, s.Default(), events)
}

// BenchmarkStepOfReport steps through the longest run of a report.
func BenchmarkStepOfReport(b *testing.B) {
	h := serve(b, "")
	from := httptest.NewRequest(http.MethodGet, "/ws", nil)
	step := 0
	for b.Loop() {
		step = (step + 1) % 67
		socketAnswer(h, from, fmt.Sprintf("/s/hdds-16804?k=%d&p=report", step))
	}
}

// BenchmarkStep is a step on the server: the fragment of the step after the one before, and
// of the step before, and the first one, of a run that nobody has asked for.
func BenchmarkStep(b *testing.B) {
	whole := longest(b)
	from := httptest.NewRequest(http.MethodGet, "/ws", nil)
	for _, length := range []int{10, 100, 1000, 2000} {
		a := address.Of(whole.Scenario, whole.Setup, whole.Schedule[:length])
		for _, way := range []struct {
			name  string
			begin int
			by    int
		}{{"forward", 0, 1}, {"back", length, -1}} {
			b.Run(fmt.Sprintf("%d/%s", length, way.name), func(b *testing.B) {
				h := serve(b, "")
				socketAnswer(h, from, a.AtStep(way.begin).String())
				step := way.begin
				bytes := 0
				for b.Loop() {
					step = (step + way.by + length + 1) % (length + 1)
					bytes = max(bytes, len(socketAnswer(h, from, a.AtStep(step).String()).HTML))
				}
				b.ReportMetric(float64(bytes), "B")
			})
		}
		b.Run(fmt.Sprintf("%d/first", length), func(b *testing.B) {
			for b.Loop() {
				b.StopTimer()
				h := serve(b, "")
				socketAnswer(h, from, a.AtStep(0).Truncated().String()) // what is made once is made now
				b.StartTimer()
				socketAnswer(h, from, a.AtStep(length/2).String())
			}
		})
	}
}
