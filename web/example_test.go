package web_test

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"net/http/httptest"

	"interleave/engine"
	"interleave/scenarios/hdds17458"
	"interleave/web"
)

// A site is an http.Handler, which a program would pass to http.ListenAndServe. This example asks it
// for the ticket's run of HDDS-17458, first as a page and then as JSON.
func ExampleNew() {
	site := web.New(web.Config{Scenarios: []*engine.Scenario{hdds17458.Scenario()}})
	defer site.Shutdown(context.Background())

	// The link holds the whole run, so the site needs no store.
	get := func(mediaType string) *httptest.ResponseRecorder {
		request := httptest.NewRequest(http.MethodGet, "/s/hdds-17458?k=15&p=report", nil)
		request.Header.Set("Accept", mediaType)
		response := httptest.NewRecorder()
		site.ServeHTTP(response, request)
		return response
	}

	page := get("text/html")
	fmt.Println(page.Code, page.Header().Get("Content-Type"))

	var run struct {
		Status string `json:"status"`
	}
	if err := json.NewDecoder(get("application/json").Body).Decode(&run); err != nil {
		log.Fatal(err)
	}
	fmt.Println("status of the run:", run.Status)
	// Output:
	// 200 text/html; charset=utf-8
	// status of the run: violated
}
