package httpx

import (
	"net/http"
	"runtime/debug"
	"strings"

	"github.com/go-chi/chi/v5"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/sentences"
	"interleave/web/internal/page"
	"interleave/web/internal/searches"
)

// Recover turns a panic into an error page, and logs its cause.
func (e *Env) Recover(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			cause := recover()
			if cause == nil {
				return
			}
			if cause == http.ErrAbortHandler {
				panic(cause)
			}
			f, ok := cause.(*engine.Panic)
			if !ok || f.What == "" {
				e.Log.Error("a page failed", "at", LogTarget(r), "cause", cause, "stack", string(debug.Stack()))
				e.RenderProblem(w, r, http.StatusInternalServerError, "This page cannot be shown",
					"This is a mistake in Interleave. The log of the server says more.")
				return
			}
			var links []page.NavLink
			if sc := e.RouteScenario(r); sc != nil {
				f.In(sc.ID)
				links = e.restartLinks(sc)
			}
			e.PanicLog.Record(f)
			sentence := sentences.Sentence(f.Error()) + " This is a mistake in the model. The log of the server says more."
			e.RenderProblem(w, r, http.StatusInternalServerError, "This state cannot be shown", sentence, links...)
		}()
		next.ServeHTTP(w, r)
	})
}

// DecodePath lets the router see the decoded path. If a URL escapes more than it must, as in
// hdds%2D17458, chi routes by that spelling and does not decode the parameters. A path with an
// escaped slash is left alone, because decoding would turn that slash into a separator.
func DecodePath(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.RawPath != "" && !strings.Contains(strings.ToLower(r.URL.RawPath), "%2f") {
			chi.RouteContext(r.Context()).RoutePath = r.URL.Path
		}
		next.ServeHTTP(w, r)
	})
}

// IdentifyVisitor records the sender's host in the request's context, so that searches count against its limits.
func IdentifyVisitor(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(searches.WithVisitor(r.Context(), remoteHost(r))))
	})
}

// RepairEncoding redirects URLs that another program has encoded twice, with %3F for ?, &amp; for
// & or %3D for =.
func (e *Env) RepairEncoding(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path := r.URL.EscapedPath()
		query := r.URL.RawQuery
		if at := strings.Index(strings.ToLower(path), "%3f"); at >= 0 {
			rest := strings.NewReplacer("%3D", "=", "%26", "&").Replace(path[at+len("%3f"):])
			path = path[:at]
			query = strings.TrimSuffix(rest+"&"+query, "&")
		}
		query = address.Decoded(strings.NewReplacer("&amp;", "&", "&amp%3B", "&").Replace(query))
		foreign := strings.HasPrefix(path, "//") // a browser takes //host for another site
		isRead := r.Method == http.MethodGet || r.Method == http.MethodHead
		isUnchanged := path == r.URL.EscapedPath() && query == r.URL.RawQuery
		if !isRead || foreign || isUnchanged {
			next.ServeHTTP(w, r)
			return
		}
		Redirect(w, r, e.Path(address.With(path, query)))
	})
}

// redirectToLink redirects to the valid link inside a URL, and reports whether there was one. Chats and documents
// often make the text after a link, such as a full stop, part of the link.
func (e *Env) redirectToLink(w http.ResponseWriter, r *http.Request) bool {
	at := r.URL.RequestURI()
	if r.Method != http.MethodGet && r.Method != http.MethodHead || len(at) > address.MaxLength {
		return false
	}
	release, err := e.HoldUpload(r, at)
	if err != nil {
		return false
	}
	defer release()
	all := e.Catalog.Candidates(at)
	link, ok := address.Paste(all, at)
	to := address.With(link.Path, link.Query)
	if !ok || to == at || !link.Reads(all) {
		return false
	}
	Redirect(w, r, e.Path(to))
	return true
}
