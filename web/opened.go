package web

import (
	"errors"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"interleave/engine"
	"interleave/engine/recorded"
	"interleave/store"
	"interleave/web/internal/page"
)

// Limits of the runs that are held ready.
const (
	mostOpened = 32               // at once
	idleOpened = 30 * time.Minute // after which a run is read anew when somebody looks
)

// opened are the runs that people have opened from files. A scenario is made when its
// address is asked for, and forgotten when nobody looks.
type opened struct {
	store *store.Store // nil: files stay in memory, and their links end with this server
	now   func() time.Time

	mu   sync.Mutex
	runs map[string]*openedRun
}

type openedRun struct {
	read   func() (*engine.Scenario, error) // reads the files once
	isHeld bool                             // it stays as long as the server runs
	seen   time.Time
}

// keep makes a scenario available that has been read.
func (o *opened) keep(s *engine.Scenario, isHeld bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.runs[s.ID] = &openedRun{read: func() (*engine.Scenario, error) { return s, nil }, isHeld: isHeld, seen: o.now()}
	o.forget()
}

// fileID is the id of a scenario that is made of files.
var fileID = regexp.MustCompile(recorded.Prefix + `[0-9a-f]{20}`)

// errForgotten: this server does not have the file of an address.
var errForgotten = errors.New("this server does not have the file")

// add opens files and keeps them.
func (o *opened) add(files []recorded.File) (*engine.Scenario, error) {
	s, err := recorded.Open(files)
	if err == nil && o.store != nil {
		err = o.store.SaveFiles(recorded.Hash(files), stored(files))
	}
	if err != nil {
		return nil, err
	}
	o.keep(s, false)
	return s, nil
}

func stored(files []recorded.File) []store.File {
	all := make([]store.File, len(files))
	for i, f := range files {
		all[i] = store.File(f)
	}
	return all
}

// find returns the scenario of an id, or errForgotten if there is no such file here.
func (o *opened) find(id string) (*engine.Scenario, error) {
	o.mu.Lock()
	run := o.runs[id]
	if run == nil && o.store == nil {
		o.mu.Unlock()
		return nil, errForgotten
	}
	if run == nil {
		run = &openedRun{read: sync.OnceValues(func() (*engine.Scenario, error) { return o.read(id) })}
		o.runs[id] = run
	}
	run.seen = o.now()
	o.forget()
	o.mu.Unlock()
	s, err := run.read()
	if err != nil {
		o.mu.Lock()
		defer o.mu.Unlock()
		if o.runs[id] == run {
			delete(o.runs, id) // another try may find it
		}
	}
	return s, err
}

func (o *opened) read(id string) (*engine.Scenario, error) {
	files, err := o.store.Files(id[len(recorded.Prefix):])
	if errors.Is(err, store.ErrNotFound) {
		return nil, errForgotten
	}
	if err != nil {
		return nil, err
	}
	all := make([]recorded.File, len(files))
	for i, f := range files {
		all[i] = recorded.File(f)
	}
	return recorded.Open(all)
}

// forget removes runs that nobody looks at. Without a store only the oldest go, and only when
// there are too many: there is no other place for them.
func (o *opened) forget() {
	for {
		oldest := ""
		for id, run := range o.runs {
			if !run.isHeld && (oldest == "" || run.seen.Before(o.runs[oldest].seen)) {
				oldest = id
			}
		}
		if oldest == "" || len(o.runs) <= mostOpened && (o.store == nil || o.now().Sub(o.runs[oldest].seen) <= idleOpened) {
			return
		}
		delete(o.runs, oldest)
	}
}

// scenariosFor returns the scenarios that a link can name: the reports, and the opened file whose ID
// is in the text.
func (s *site) scenariosFor(text string) []*engine.Scenario {
	id := fileID.FindString(text)
	if id == "" {
		return s.Scenarios
	}
	run, err := s.opened.find(id)
	if err != nil {
		if !errors.Is(err, errForgotten) {
			s.Log.Error("a kept file cannot be opened", "id", id, "err", err)
		}
		return s.Scenarios
	}
	return append(slices.Clip(s.Scenarios), run)
}

// lacksFile answers a link to a run whose file is not here, and offers to take it.
func (s *site) lacksFile(w http.ResponseWriter, r *http.Request) {
	then := s.prefix + "/" + strings.TrimPrefix(strings.TrimPrefix(r.URL.RequestURI(), s.prefix), "/")
	sentence, ways := "The link is right, and the file of its run is on another server.", []page.Way(nil)
	if s.TakesFiles {
		sentence = "The link is right. Open the file here, and you see the same step."
		ways = append(ways, page.Way{Label: "Open the file", Href: s.Path("/import?" + url.Values{"then": {then}}.Encode())})
	}
	s.problem(w, r, http.StatusNotFound, "This server does not have the file", sentence, ways...)
}
