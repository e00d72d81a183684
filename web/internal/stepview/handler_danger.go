package stepview

import (
	"encoding/json"
	"net/http"

	"interleave/engine/analysis"
	"interleave/engine/sentences"
	"interleave/web/internal/queue"
)

// dangerJSON is the outlook of a step, as /danger returns it.
type dangerJSON struct {
	Here   string                     `json:"here"`   // the outlook; empty once harm is done
	Note   string                     `json:"note"`   // how the model has failed, if it has
	Events map[string]eventDangerJSON `json:"events"` // by code, of those that can happen
}

// eventDangerJSON is the label of an event.
type eventDangerJSON struct {
	Text string `json:"text"`
	Tone string `json:"tone"` // "near", "none-left" or empty
}

var dangerTones = map[analysis.Label]string{
	analysis.DoesHarm: "near", analysis.DecidesHarm: "near", analysis.BeginsWay: "near",
	analysis.PreventsHarm: "none-left", analysis.EndsWell: "none-left",
}

// HandleDanger responds with one line of JSON that says whether harm can still happen after the
// requested step, and what each possible event decides, such as "does the harm". For an opened file
// the body is empty.
func (h *Handler) HandleDanger(w http.ResponseWriter, r *http.Request) error {
	a, err := h.ParseAddress(r, r.URL.RawQuery)
	if err != nil {
		return err
	}
	var line []byte
	if !a.Scenario.FromFile() {
		source := h.Replays.Searching(r.Context(), queue.Wait)
		run := h.newRun(source, a.InTail(0).At(a.Step))
		run.loadAccount()
		if line, err = json.Marshal(newDangerJSON(run)); err != nil {
			return err
		}
		if err := source.Err(); err != nil {
			return err
		}
		line = append(line, '\n')
	}
	w.Header().Set("Cache-Control", "no-cache")
	h.Send(w, r, http.StatusOK, "application/x-ndjson", line)
	return nil
}

func newDangerJSON(r *Run) dangerJSON {
	d := dangerJSON{Events: map[string]eventDangerJSON{}}
	if o := r.outlook(); o != nil && o.Text != "" {
		if d.Here = sentences.Sentence(o.Text); o.Failure != nil {
			d.Note = o.Failure.Error() + "."
		}
	}
	can, _ := r.trace.Next(r.addr.Step)
	for _, c := range can {
		label := r.eventHarmLabel(c.Event.Event)
		d.Events[c.Event.Code] = eventDangerJSON{label.String(), dangerTones[label]}
	}
	return d
}
