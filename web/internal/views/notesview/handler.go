// Package notesview has the editor in which readers write notes, and packs and exports their drafts.
// The draft itself is in the reader's browser. Package walkthroughview plays it.
package notesview

import (
	"cmp"
	"errors"
	"math"
	"net/http"
	"time"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/export"
	"interleave/engine/sentences"
	"interleave/engine/teach/notes"
	"interleave/web/internal/httpx"
	"interleave/web/internal/replays"
	"interleave/web/internal/searches"
	"interleave/web/internal/setupwords"
)

// maxFormBytes is large enough for the largest draft and its address, even if every byte is percent-encoded.
const maxFormBytes = 3*notes.MaxBytes + 3*address.MaxLength

// positionLength is what the number of a note and of a step can add to a link.
const positionLength = len("note=99&&k=999999")

// Handler answers the script of the editor. It stores nothing.
type Handler struct {
	*httpx.Env
	Replays *replays.Cache
}

// review holds what the editor's script needs to know about a draft.
type review struct {
	notes.Draft
	Stops     []notePosition `json:"stops"`
	Text      string         `json:"text"` // the packed notes
	Path      string         `json:"path"` // of the walkthrough on this server
	Link      string         `json:"link"` // for others
	CharsLeft int            `json:"room"` // characters that are left in the link; negative: it is too long

	Percent int `json:"percent"` // how full the link is, rounded up
}

// notePosition locates a note in its run.
type notePosition struct {
	Step    int    `json:"step"`
	Version string `json:"version"`
	Href    string `json:"href"`
	IsOnRun bool   `json:"isOnRun"` // the note is on the run of the requesting page
}

// HandleReview packs a draft, and locates its notes on the run of the field "at".
func (h *Handler) HandleReview(w http.ResponseWriter, r *http.Request) {
	run, draft, err := h.parseForm(w, r)
	answer := review{Draft: draft}
	if err == nil {
		answer.Text, err = draft.Pack()
	}
	if err != nil {
		h.SendJSON(w, r, 0, nil, Refusal(err))
		return
	}
	answer.Path = h.Path(address.Chapter{Scenario: run.Scenario, Name: address.NoteName(1), Text: answer.Text}.String())
	own := h.FullURL(r, answer.Path)
	answer.Link = h.LinkForOthers(r, own)
	answer.CharsLeft = notes.MaxLink - positionLength - max(len(own), len(answer.Link))
	answer.Percent = 100 + int(math.Ceil(-100*float64(answer.CharsLeft)/notes.MaxLink))
	if f := analysis.Analyze(h.Replays.CachedOnly(), run).Extended; f != nil {
		run.Schedule = f.Schedule // the timeline has the tail, too
	}
	for _, s := range draft.Stops(run.Scenario) {
		version := ""
		if s.State.Setup != run.Scenario.Default() {
			version = setupwords.Whole(s.State.Setup)
		}
		answer.Stops = append(answer.Stops, notePosition{
			Step:    s.State.Step,
			Version: version,
			Href:    h.Href(s.State.AtStep(s.State.Step)),
			IsOnRun: s.Problem == "" && s.IsOn(run),
		})
	}
	h.SendJSON(w, r, http.StatusOK, answer, nil)
}

// HandleExport responds with a walkthrough as a download. Its notes need not fit into a link.
func (h *Handler) HandleExport(w http.ResponseWriter, r *http.Request) error {
	run, draft, err := h.parseForm(w, r)
	if err != nil {
		return Refusal(err)
	}
	return h.SendBuilt(w, r, run.Scenario, func(r *http.Request) (*httpx.File, error) { return h.writeExport(r, run, draft) })
}

// writeExport builds a walkthrough in the format that the field "format" names.
func (h *Handler) writeExport(r *http.Request, run address.Address, draft notes.Draft) (*httpx.File, error) {
	searching := h.Replays.Searching(r.Context(), searches.Wait)
	source := export.Source{
		At:       run,
		Searches: searching,
		Base:     h.BaseForOthers(r, run.Scenario),
		Made:     time.Now().Format(time.RFC3339),
		MaxBytes: httpx.MaxFileBytes,
	}
	format, file, err := export.WriteNotes(r.Context(), r.Form.Get("format"), draft, source)
	if errors.Is(err, export.ErrTooLarge) {
		return nil, h.ExportRefusal(err)
	}
	if err := cmp.Or(searching.Err(), r.Context().Err()); err != nil {
		return nil, err
	}
	if err != nil {
		return nil, Refusal(err)
	}
	return &httpx.File{Name: file.Name, Type: format.Type, Content: []byte(file.Content)}, nil
}

// parseForm reads a draft as JSON from the field "draft", or else packed from "text".
func (h *Handler) parseForm(w http.ResponseWriter, r *http.Request) (run address.Address, draft notes.Draft, err error) {
	r.Body = http.MaxBytesReader(w, r.Body, maxFormBytes)
	if err := r.ParseForm(); err != nil {
		if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
			return run, draft, notes.ErrTooLarge
		}
		return run, draft, errors.New("this form cannot be read")
	}
	if run, err = h.ParseAddress(r, r.Form.Get("at")); err != nil {
		return run, draft, err
	}
	if r.Form.Has("draft") {
		draft, err = notes.Decode([]byte(r.Form.Get("draft")))
	} else {
		draft, _, err = notes.Unpack(r.Form.Get("text"))
	}
	return run, draft, err
}

// Refusal returns the status and the page for an error about notes.
func Refusal(err error) error {
	if _, ok := errors.AsType[*address.ParseError](err); ok {
		return err
	}
	status := http.StatusBadRequest
	heading := "These notes cannot be used"
	sentence := sentences.Sentence(err.Error())
	switch {
	case errors.Is(err, notes.ErrTooLarge):
		status = http.StatusRequestEntityTooLarge
	case errors.Is(err, notes.ErrCut):
		heading = "This link was cut"
		sentence += " Ask its sender for the whole link, a short link or a file."
	}
	return httpx.NewError(status, heading, sentence)
}

// DraftPath returns the path at which a draft on a scenario is reviewed. Below it is "/export".
func DraftPath(s *engine.Scenario) string { return "/s/" + s.ID + "/draft" }
