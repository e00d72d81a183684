package browser

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"syscall/js"

	"interleave/cmd/viz/internal/stored"
)

// searchedResults returns the results of the searches that viz site ran for scenarios without current stored
// results. They are passed in the worker's settings, because the arguments of a program are limited to a few
// kilobytes.
func searchedResults() (all map[string]stored.Results) {
	if site := js.Global().Get("site"); site.Truthy() && site.Get("searched").Truthy() {
		text := js.Global().Get("JSON").Call("stringify", site.Get("searched")).String()
		_ = json.Unmarshal([]byte(text), &all) // without them, pages say "not checked"
	}
	return all
}

// serve answers the requests of static/js/site/worker.js until ctx ends.
func serve(ctx context.Context, site http.Handler) {
	js.Global().Call("engineStarted", js.FuncOf(func(_ js.Value, args []js.Value) any {
		go serveExchange(ctx, site, args[0]) // a callback must not block
		return nil
	}))
	<-ctx.Done()
}

// serveExchange answers one Exchange of static/js/site/workerscope.js.
func serveExchange(ctx context.Context, site http.Handler, exchange js.Value) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	abort := js.FuncOf(func(js.Value, []js.Value) any { cancel(); return nil })
	defer abort.Release()
	signal := exchange.Get("signal")
	signal.Set("onabort", abort)
	defer signal.Set("onabort", nil)
	if signal.Get("aborted").Bool() {
		cancel()
	}
	w := &exchangeWriter{exchange: exchange, header: http.Header{}}
	if r, err := readExchange(ctx, exchange); err != nil {
		http.Error(w, "This address cannot be read: "+err.Error(), http.StatusBadRequest)
	} else {
		site.ServeHTTP(w, r)
	}
	w.WriteHeader(http.StatusOK)
	exchange.Call("end")
}

func readExchange(ctx context.Context, exchange js.Value) (*http.Request, error) {
	body := make([]byte, exchange.Get("body").Length())
	js.CopyBytesToGo(body, exchange.Get("body"))
	target, _, _ := strings.Cut(exchange.Get("url").String(), "#")
	r, err := http.NewRequestWithContext(ctx, exchange.Get("method").String(), target, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	// A server gets only the path and the query of a URL.
	r.RequestURI = r.URL.RequestURI()
	r.URL.Scheme, r.URL.Host = "", ""
	var headers map[string]string
	err = json.Unmarshal([]byte(exchange.Get("headers").String()), &headers)
	for name, value := range headers {
		r.Header.Set(name, value)
	}
	return r, err
}

// exchangeWriter is the [http.ResponseWriter] of an exchange. It has no buffer.
type exchangeWriter struct {
	exchange   js.Value
	header     http.Header
	headerSent bool
}

func (w *exchangeWriter) Header() http.Header { return w.header }

func (w *exchangeWriter) WriteHeader(status int) {
	if w.headerSent {
		return
	}
	w.headerSent = true
	headers := map[string]string{}
	for name, values := range w.header {
		headers[name] = strings.Join(values, ", ")
	}
	text, _ := json.Marshal(headers) // strings can always be encoded
	w.exchange.Call("head", status, string(text))
}

func (w *exchangeWriter) Write(b []byte) (int, error) {
	w.WriteHeader(http.StatusOK)
	chunk := js.Global().Get("Uint8Array").New(len(b))
	js.CopyBytesToJS(chunk, b)
	w.exchange.Call("write", chunk)
	return len(b), nil
}

// Flush implements [http.Flusher].
func (w *exchangeWriter) Flush() { w.WriteHeader(http.StatusOK) }
