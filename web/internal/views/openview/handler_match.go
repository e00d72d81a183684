package openview

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"time"

	"golang.org/x/sync/semaphore"

	"interleave/engine"
	"interleave/engine/match"
	"interleave/engine/sentences"
	"interleave/web/internal/httpx"
)

// Limits of a log that is matched for a page.
const (
	maxLogBytes  = 1 << 20  // bytes of all logs together, packed or not
	maxTextBytes = 64 << 20 // bytes of the text in one of them
	matchTimeout = 10 * time.Second
	maxSkew      = 86400 // seconds
)

var matchLimits = match.Limits{States: 60_000, Places: 250_000}

// MatchHandler serves the page that matches the logs of a cluster.
type MatchHandler struct {
	*httpx.Env
	queue matchQueue
}

// NewMatchHandler returns a MatchHandler with an empty queue.
func NewMatchHandler(env *httpx.Env) *MatchHandler {
	return &MatchHandler{Env: env, queue: matchQueue{slots: semaphore.NewWeighted(maxSearches)}}
}

// HandleMatch shows the form for the logs, and after a POST their result. It stores nothing.
func (h *MatchHandler) HandleMatch(w http.ResponseWriter, r *http.Request) {
	sc := h.RouteScenario(r)
	if sc == nil {
		h.NotFound(w, r)
		return
	}
	if err := match.CanMatch(sc); err != nil {
		h.RenderProblem(w, r, http.StatusNotFound, "There is nothing to match", sentences.Sentence(err.Error()))
		return
	}
	v := matchView{
		Frame:    h.Frame("Match a log · "+sc.Issue+" · Interleave", "pages.css"),
		Places:   h.Places,
		Scenario: sc,
		MaxSize:  fmt.Sprintf("%d MiB", maxLogBytes>>20),
	}
	v.Script = h.Path(h.Assets().Path("matched.js"))
	v.DropScript = h.Path(h.Assets().Path("drop.js"))
	v.Limit = sizeLimit{
		bytes:   maxLogBytes + formOverhead,
		refusal: fmt.Sprintf("These logs are more than %s; cut out the time that matters, or use viz match on the command line.", v.MaxSize),
	}
	status := http.StatusOK
	if r.Method == http.MethodPost {
		status = h.fillResult(w, r, &v)
	}
	if r.Method == http.MethodPost && isFromScript(r) {
		h.SendJSON(w, r, status, scriptAnswer{Error: v.Problem, Unfold: v.Unfolded}, nil)
		return
	}
	h.Render(w, r, status, v.Document())
}

// fillResult adds to v the run that fits the posted logs, or what is wrong with the form.
func (h *MatchHandler) fillResult(w http.ResponseWriter, r *http.Request, v *matchView) (status int) {
	err := httpx.ParseUpload(w, r, v.Limit.bytes, v.Limit.bytes)
	if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
		v.Problem = v.Limit.refusal
		return http.StatusRequestEntityTooLarge
	}
	if errors.Is(err, httpx.ErrStalled) {
		v.Problem = err.Error()
		return http.StatusRequestTimeout
	}
	if err != nil || r.MultipartForm == nil {
		v.Problem = "This form cannot be read. Try again."
		return http.StatusBadRequest
	}
	hasFiles := len(r.MultipartForm.File) > 0
	addsFiles := hasFiles && r.Form.Has(addsField)
	if hasFiles && !addsFiles {
		dropEarlierValues(r.Form)
	}
	v.Form = r.Form
	v.Result, err = h.matchLogs(r, v.Scenario)
	if addsFiles && v.keepsLines() {
		dropTexts(v.Form) // they lack the added lines, so the result refills them
	}
	switch {
	case err == nil:
		return http.StatusOK
	case errors.Is(err, errBusy):
		w.Header().Set("Retry-After", "10")
		status = http.StatusServiceUnavailable
	default:
		status = http.StatusBadRequest
	}
	v.Problem = refusalSentence(err.Error(), r.MultipartForm)
	if advice, ok := errors.AsType[*match.AdviceError](err); ok {
		v.Problem = refusalSentence(advice.Problem, r.MultipartForm) + " Give each file under “One log for each component”."
		v.Unfolded = ownersDetailsID
	}
	return status
}

// matchLogs reads the form and searches. The page's script only asks whether the logs are refused, so for its request
// there is no search and no result.
func (h *MatchHandler) matchLogs(r *http.Request, sc *engine.Scenario) (*matchResult, error) {
	skew, err := strconv.ParseFloat(r.FormValue("skew"), 64)
	if err != nil || !(skew >= 0 && skew <= maxSkew) {
		return nil, fmt.Errorf("the clocks differ by a number of seconds from 0 to %d", maxSkew)
	}
	setups := match.Setups(sc)
	if name := r.FormValue("setup"); name != "" {
		u, ok := sc.Named(name)
		if !ok {
			return nil, fmt.Errorf("%s has no setup %s: choose one of the list", sc.ID, engine.Quote(name))
		}
		setups = []engine.Setup{u}
	}
	timeout := h.ScaleTimeout(matchTimeout)
	leave, err := h.queue.awaitSlot(r.Context()) // before the logs are unpacked
	if err != nil {
		return nil, err
	}
	defer leave()
	lines, unused, err := readLines(r, sc, int64(math.Round(skew*1000)))
	if err != nil {
		return nil, err
	}
	if isFromScript(r) {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(r.Context(), 2*timeout) // includes the time spent waiting for other searches
	defer cancel()
	searching, stopSearch := context.WithCancel(ctx)
	defer stopSearch()
	turn := h.queue.awaitTurn(timeout*4/5, stopSearch)
	defer turn.leave()
	lines.Yield = turn.yield
	found := &matchResult{Lines: lines, Found: lines.Best(searching, setups, matchLimits), Setups: len(setups), Unused: unused}
	if found.Found.Fit != nil { // leave time to search for what can follow
		after, end := context.WithTimeout(ctx, timeout/5)
		defer end()
		found.Ahead = found.Found.Fit.Follow(after)
	}
	return found, nil
}
