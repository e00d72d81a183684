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
	"interleave/engine/quote"
	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/web/internal/httpx"
)

// Limits of the logs that are matched for a page. A visitor who may upload files may send as much as to open a file.
const (
	smallLogsBytes = 1 << 20          // of all logs of any other visitor, packed or not
	smallTextBytes = 64 << 20         // of the text in one of those
	largeTextBytes = 1 << 30          // of the text in a file or an archive of a visitor who may upload
	maxKnownLines  = 25_000           // only they stay in memory, where they take about 100 MiB
	matchTimeout   = 10 * time.Second // for the search
	maxSkew        = 86400            // seconds
)

// readTimeout frees the slot of a visitor whose logs are still being read. The time that reading takes depends on the
// server's load, so only the limits above are reasons to refuse logs.
const readTimeout = time.Minute

var matchLimits = match.Limits{States: 60_000, Places: 250_000}

// MatchHandler serves the page that matches the logs of a cluster.
type MatchHandler struct {
	*httpx.Env
	uploads *Handler
	queue   matchQueue
}

// NewMatchHandler returns a MatchHandler with an empty queue. Its large forms count among those of uploads.
func NewMatchHandler(uploads *Handler) *MatchHandler {
	return &MatchHandler{Env: uploads.Env, uploads: uploads, queue: matchQueue{slots: semaphore.NewWeighted(maxSearches)}}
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
		URLs:     h.URLs,
		Scenario: sc,
	}
	v.Script = h.Path(h.Assets().Path("matched.js"))
	v.DropScript = h.Path(h.Assets().Path("drop.js"))
	v.MaxSize, v.Limit = h.logsLimit(r)
	v.MaxText = min(httpx.MaxPastedText, v.Limit.bytes)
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

// logsLimit returns the size of the logs that a visitor may send, in words and as a limit.
func (h *MatchHandler) logsLimit(r *http.Request) (string, sizeLimit) {
	const refusal = "These logs are more than %s; cut out the time that matters, or use viz match on the command line."
	if h.AcceptsFiles(r) {
		size := fmt.Sprintf("%d MiB in one file, or %d MiB together", recorded.MaxText>>20, maxFilesForm>>20)
		return size, sizeLimit{maxFilesForm, fmt.Sprintf(refusal, size)}
	}
	size := fmt.Sprintf("%d MiB together", smallLogsBytes>>20)
	return size, sizeLimit{smallLogsBytes + formOverhead, fmt.Sprintf(refusal, size)}
}

// fillResult adds to v the run that fits the posted logs, or what is wrong with the form.
func (h *MatchHandler) fillResult(w http.ResponseWriter, r *http.Request, v *matchView) (status int) {
	files, done, err := h.uploads.receiveForm(w, r, v.Limit)
	defer done()
	if err == nil && files == nil {
		err = errUnreadableForm
	}
	if err != nil {
		httpx.SuggestRetry(w, err)
		problem := httpx.FileError(err)
		v.Problem = problem.Error()
		return problem.Status()
	}
	v.Form = r.Form
	v.Earlier = fieldsOfKind(r.Form, earlierField) // for the form after a refusal
	hasFiles := len(files) > 0
	hasNewLogs := hasFiles || len(fieldsOfKind(r.Form, "text")) > 0
	if hasNewLogs && !r.Form.Has(addsField) {
		forgetEarlierSearch(r.Form)
	}
	v.Result, err = h.matchLogs(r, files, v.Scenario)
	if v.Result != nil {
		v.Earlier = linesToCarry(r.Form, hasFiles, v.Result)
	}
	switch {
	case err == nil:
		return http.StatusOK
	case errors.Is(err, errBusy):
		w.Header().Set("Retry-After", "10")
		status = http.StatusServiceUnavailable
	case httpx.IsDiskError(err):
		err = h.TempFileError(err)
		status = http.StatusInternalServerError
	default:
		status = http.StatusBadRequest
	}
	v.Problem = refusalSentence(err.Error(), files.all())
	if advice, ok := errors.AsType[*match.AdviceError](err); ok {
		v.Problem = refusalSentence(advice.Problem, files.all()) + " Give each file under “One log for each component”."
		v.Unfolded = ownersDetailsID
	}
	return status
}

// matchLogs reads the form and searches. The page's script only asks whether the logs are refused, so for its request
// there is no search and no result.
func (h *MatchHandler) matchLogs(r *http.Request, files formFiles, sc *engine.Scenario) (*matchResult, error) {
	skew, err := strconv.ParseFloat(r.Form.Get("skew"), 64)
	if err != nil || !(skew >= 0 && skew <= maxSkew) {
		return nil, fmt.Errorf("the clocks differ by a number of seconds from 0 to %d", maxSkew)
	}
	setups := match.Setups(sc)
	if name := r.Form.Get("setup"); name != "" {
		u, ok := sc.Named(name)
		if !ok {
			return nil, fmt.Errorf("%s has no setup %s: choose one of the list", sc.ID, quote.Input(name))
		}
		setups = []engine.Setup{u}
	}
	timeout := h.ScaleTimeout(matchTimeout)
	leave, err := h.queue.awaitSlot(r.Context()) // before the logs are unpacked
	if err != nil {
		return nil, err
	}
	defer leave()
	reading, stopReading := context.WithTimeout(r.Context(), readTimeout)
	defer stopReading()
	lines, unused, err := h.readLines(r.WithContext(reading), files, sc, int64(math.Round(skew*1000)))
	if reading.Err() != nil { // whatever the reader made of it, the logs are not at fault
		return nil, errBusy
	}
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
