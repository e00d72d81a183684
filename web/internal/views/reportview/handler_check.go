package reportview

import (
	"context"
	"net/http"
	"slices"
	"sync"

	"github.com/a-h/templ"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/analysis"
	"interleave/engine/report/checktable"
	"interleave/engine/sentences"
	"interleave/engine/verdict/patch"
	"interleave/web/internal/httpx"
	"interleave/web/internal/page"
	"interleave/web/internal/replays"
	"interleave/web/internal/searches"
)

// CheckHandler serves the check page and its form.
type CheckHandler struct {
	*httpx.Env
	Pool     *searches.Pool
	Snapshot func(*engine.Scenario) *searches.Snapshot // is called once for each page
	Answers  *Answers
	Replays  *replays.Cache

	columns         propertyTitles
	replayedTickets searches.ReportCache[ticketRuns]
	searchedTickets sync.Map // from a scenario to its ticket runs, once none is pending
}

// CheckPage returns the handler of the page that shows what is known of a setup's search.
func (h *CheckHandler) CheckPage() http.HandlerFunc {
	return httpx.PageHandler(h.Env, httpx.Page[engine.Setup]{
		Parse: func(r *http.Request) (engine.Setup, error) {
			a, err := h.ParseAddress(r, r.URL.RawQuery)
			return a.Setup, err
		},
		Canonical: h.Check,
		LeadsBack: true,
		Document:  func(r *http.Request, u engine.Setup) templ.Component { return h.newView(r, u).Document() },
		Fragment:  func(r *http.Request, u engine.Setup) templ.Component { return h.newView(r, u).Fragment() },
	})
}

func (h *CheckHandler) newView(r *http.Request, setup engine.Setup) checkView {
	sc := setup.Scenario()
	snap := h.Snapshot(sc)
	report := h.Answers.of(sc, snap)
	table := patch.Of(sc).Table
	v := checkView{
		Frame: h.Frame(sc.Issue+", does the patch fix it? · Interleave", "pages.css"),
		URLs:  h.URLs, Addressed: setup, Setup: setup, Search: snap.Search, Answer: report,
		Table: table, Simulation: snap.WatchSimulation(setup),
		FaultToggles: h.Replays.FaultToggles,
		OnPanic:      h.PanicLog.Record,
	}
	snap.Watch(setup)
	if detailed := v.detailedSetup(); detailed != setup {
		v.Setup = detailed
		v.Simulation = snap.WatchSimulation(detailed)
	}
	v.needed = v.neededSetups()
	for _, u := range slices.Backward(v.needed) { // the last one is searched first
		snap.Watch(u)
	}
	snap.Watch(v.Setup)
	v.Columns = h.columns.columnsOf(v)
	v.MayStall = sync.OnceValue(func() bool { return h.mayStall(r.Context(), v.Setup) })
	v.containFailure(func() { v.TicketRuns = h.ticketRuns(r.Context(), sc, table) })
	v.Back = page.ReturnFrom(r.Context())
	advice := ""
	if report.HasPatch() {
		v.containFailure(func() {
			v.gridView = v.newGridView()
			advice = v.patchAdvice().String()
		})
	}
	v.Share = report.share(h.Env, r, h.Check(setup), advice)
	v.Here = h.PrintedURL(r, h.Check(setup))
	return v
}

// ticketSearch is the key of the searches that the ticket runs of a report need.
type ticketSearch struct{ scenario *engine.Scenario }

// ticketRuns returns the report's run with the versions of each row. Concurrent first requests share one
// computation. If the server is too busy to search, some runs stay pending.
func (h *CheckHandler) ticketRuns(ctx context.Context, sc *engine.Scenario, table *checktable.Table) ticketRuns {
	replayed := h.replayedTickets.Get(sc, func(sc *engine.Scenario) ticketRuns { return replayTicket(h.URLs, sc, table) })
	if !replayed.isPending() {
		return replayed
	}
	if known, ok := h.searchedTickets.Load(sc); ok {
		return known.(ticketRuns)
	}
	searched, err := searches.Do(ctx, h.Replays.Queue, searches.Now, ticketSearch{sc}, func(ctx context.Context) (ticketRuns, error) {
		runs := replayed.decidedBy(h.Replays.Searching(ctx, searches.Now))
		if runs.isPending() {
			return runs, nil
		}
		first, _ := h.searchedTickets.LoadOrStore(sc, runs)
		return first.(ticketRuns), nil
	})
	if err != nil {
		return replayed.decidedBy(h.Replays.CachedOnly())
	}
	return searched
}

// mayStall reports whether the first step page of a setup tells of a stall. If the model declares
// stalls and the server is too busy to look for one, it returns true.
func (h *CheckHandler) mayStall(ctx context.Context, setup engine.Setup) bool {
	sc := setup.Scenario()
	if sc.Ending == nil || sc.Ending(setup).Stalled == nil {
		return false
	}
	o := analysis.Analyze(h.Replays.Searching(ctx, searches.Now), address.Of(sc, setup, nil)).Outlook()
	return o != nil && (o.IsPending || o.Conclusion.Caveat == analysis.Stalls)
}

// HandleSearchForm starts or cancels searches, and redirects back to the page.
func (h *CheckHandler) HandleSearchForm(w http.ResponseWriter, r *http.Request) {
	const largest = 16 << 10 // bytes of a form
	r.Body = http.MaxBytesReader(w, r.Body, largest)
	if err := r.ParseForm(); err != nil {
		h.RenderProblem(w, r, http.StatusBadRequest, "This form cannot be read", "Reload the page and try again.")
		return
	}
	query := ""
	if v := r.PostForm.Get("v"); v != "" {
		query = "v=" + v
	}
	a, err := h.ParseAddress(r, query)
	if err != nil {
		h.Fail(w, r, err)
		return
	}
	var back page.Return
	if r.PostForm.Has(page.ReturnKey) {
		back = h.ParseReturn(r, r.PostForm.Get(page.ReturnKey))
	}
	taken := true
	switch r.PostForm.Get("do") {
	case "choose":
		if a.Setup, err = chooseSetup(a.Setup, patch.Of(a.Scenario).Table, r.PostForm); err != nil {
			h.RenderProblem(w, r, http.StatusBadRequest, "These settings do not fit together", sentences.Sentence(err.Error()),
				page.NavLink{Label: "Back to the check page", Href: back.Carry(h.Check(a.Scenario.Default())) + "#settings"})
			return
		}
		if !h.Snapshot(a.Scenario).Search(a.Setup).HasResult {
			taken = h.Pool.Start(searches.FullKey(a.Setup))
		}
	case "search":
		taken = h.Pool.Start(searches.FullKey(a.Setup))
	case "simulate":
		taken = a.Scenario.FromFile() || h.Pool.Start(searches.SimulationKey(a.Setup)) // a file has no transition rules
	case "cancel":
		h.Pool.Cancel(searches.SimulationKey(a.Setup))
		h.Pool.Cancel(searches.FullKey(a.Setup))
		for _, n := range a.Scenario.Setups {
			setup, _ := a.Scenario.Named(n.Name)
			h.Pool.Cancel(searches.FullKey(setup))
		}
	case "all":
		for _, setup := range (checkView{Setup: a.Setup, Table: patch.Of(a.Scenario).Table}).listedCases() {
			taken = h.Pool.Start(searches.FullKey(setup)) && taken
		}
	}
	if !taken {
		w.Header().Set("Retry-After", "10")
		h.RenderProblem(w, r, http.StatusServiceUnavailable, "Too many searches wait", "Try again in a minute.",
			page.NavLink{Label: "Back to the check page", Href: back.Carry(h.Check(a.Setup))})
		return
	}
	http.Redirect(w, r, back.Carry(h.Check(a.Setup)), http.StatusSeeOther)
}
