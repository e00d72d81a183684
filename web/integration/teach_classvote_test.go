//go:build long

package integration

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"interleave/engine/address"
)

// A vote names an event by its position in the list. So a student's page, whose run ends at the
// current step, must list the same events in the same order as the presenter's page, which has the
// whole run.
func TestClassroomOffersAlike(t *testing.T) {
	h := reading()
	from := httptest.NewRequest(http.MethodGet, "/ws", nil)
	offered := func(a address.Address) []string {
		return find(string(socketAnswer(h, from, a.String()).HTML), "#numbered [id^=ev-]").attrs("id")
	}
	s := listed()[0]
	setup, schedule, err := s.Preset("report")
	if err != nil {
		t.Fatal(err)
	}
	whole := address.Of(s, setup, schedule)
	for step := 0; step < len(schedule); step += 4 {
		presenter := offered(whole.AtStep(step))
		student := offered(whole.AtStep(step).Truncated())
		if len(presenter) == 0 || !slices.Equal(presenter, student) {
			t.Errorf("at step %d the presenter has %v, and students %v; want the same events, and at least one", step, presenter, student)
		}
	}
}
