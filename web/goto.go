package web

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"interleave/engine"
	"interleave/engine/address"
	"interleave/engine/compare"
	"interleave/web/internal/room"
	"interleave/web/internal/stepview"
)

// open leads to a pasted link, whatever host it names, or to the class with the given code.
// The page says what was taken off the link.
func (s *site) open(w http.ResponseWriter, r *http.Request) error {
	text := r.URL.Query().Get("link")
	if code, ok := room.Code(text); ok {
		http.Redirect(w, r, s.roomPath(code), http.StatusFound)
		return nil
	}
	link, err := s.pasted(text)
	if err == nil {
		redirect(w, r, s.Path(address.With(link.path(), address.Told(link.taken))))
	}
	return err
}

// pasted is a link that somebody has given.
type pasted struct {
	state   address.Address // where it leads to a state
	chapter address.Chapter // or to a chapter of a walkthrough
	other   string          // or to another page, or to a state with something to say of its address
	taken   []address.Taken // what stood around it
}

// path is the address in its one form.
func (p pasted) path() string {
	switch {
	case p.other != "":
		return p.other
	case p.chapter.Is():
		return p.chapter.String()
	}
	return p.state.String()
}

// isState reports whether a link leads to a state or a chapter, and there is nothing to
// say of its address.
func (p pasted) isState() bool { return p.other == "" }

// pasted reads a link in any of the forms in which people have it.
func (s *site) pasted(text string) (to pasted, err error) {
	if len(text) > address.MaxPasted {
		return to, &address.Fault{Kind: address.TooLong, Sentence: fmt.Sprintf("This has %d characters. A link has at most %d.", len(text), address.MaxLength)}
	}
	p, ok := address.Paste(s.scenariosFor(text), text)
	if !ok {
		return to, &address.Fault{Kind: address.Malformed, Sentence: "This is no link of Interleave. A link looks like /s/hdds-17458?p=report or /l/4k0w2m9."}
	}
	to.taken = p.Taken
	page, isScenario := strings.CutPrefix(p.Path, "/s/")
	_, name, _ := strings.Cut(page, "/")
	switch {
	case !isScenario: // a short link or a room
		to.other = p.Path
		return to, nil
	case strings.HasPrefix(name, "walk/"):
		if to.chapter, err = address.ParseChapter(s.scenariosFor(p.Path), p.Path, p.Query); err != nil {
			return to, err
		}
		found, err := s.resolved(to.chapter)
		if err == nil && found.note == "" { // otherwise the page of the older link has the note
			to.chapter = found.at
		}
		return to, err
	}
	to.state, err = p.State(s.scenariosFor(p.Path))
	switch a := to.state; {
	case err != nil:
	case name != "" && a.Play.Name == "":
		to.other = address.With(p.Path, p.Query)
	case a.Unknown != nil || a.Lost != "" || a.Notes != nil || a.LeftOut() != nil:
		to.other = address.With(a.Page(), p.Query)
	}
	if to.other != "" && p.Fragment != "" {
		to.other += "#" + p.Fragment
	}
	return to, err
}

// redirect leads to another address. Browsers ask again the next time.
func redirect(w http.ResponseWriter, r *http.Request, to string) {
	w.Header().Set("Cache-Control", "no-cache")
	http.Redirect(w, r, to, http.StatusFound)
}

// formAddress reads the address in the fields of a form, and leaves out its other fields.
func (s *site) formAddress(r *http.Request) (address.Address, error) {
	ours, _, _ := address.Strip(r.URL.RawQuery)
	return s.state(r, ours)
}

// follow answers the form of a long run or of its versions. It has the address in its fields,
// and in the field "to" where to go from there.
func (s *site) follow(w http.ResponseWriter, r *http.Request) error {
	form, note := r.URL.Query(), ""
	a, err := s.formAddress(r)
	verb, rest, _ := strings.Cut(form.Get("to"), ".")
	switch {
	case err != nil:
	case verb == "ask":
		a = s.ask(r.Context(), a, rest, form)
	case form.Get("to") == "walk":
		a, note, err = draw(a, form)
	case form.Get("to") == "until":
		a, err = until(a, form.Get("cell"))
	default:
		a, err = moved(a, form)
	}
	if err == nil {
		redirect(w, r, address.With(s.Href(a), note))
	}
	return err
}

// moved returns where the field "to" leads from an address. These lead to other versions, and
// with "w." before them to those of the second run:
//
//	v.KEY.CHOICE  u.SETUP  all.VERSION  set (the choices are in fields of their own)
//	pair.VERSION (beside the run; without VERSION it is the patch)
func moved(a address.Address, form url.Values) (address.Address, error) {
	verb, value, _ := strings.Cut(form.Get("to"), ".")
	second := a.Look.Run == "b"
	if verb == "w" && a.Compares() {
		second = true
		verb, value, _ = strings.Cut(value, ".")
	}
	setup, err := a.Given(second), error(nil)
	switch verb {
	case "v":
		key, choice, _ := strings.Cut(value, ".")
		setup, err = setup.With(engine.Assignment{Key: key, Choice: choice})
	case "u":
		setup, err = a.Scenario.Setup(value)
	case "set":
		setup, err = chosen(setup, form)
	case "all", "pair":
		setup, err = version(setup, value)
	default:
		to, ok := stepped(a, verb, value)
		if !ok {
			return a, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario,
				Sentence: fmt.Sprintf("to is where a form leads, such as k.3 or e.a1, not %s.", engine.Quote(form.Get("to")))}
		}
		return to, nil
	}
	switch {
	case err != nil:
		return a, &address.Fault{Kind: address.Malformed, Scenario: a.Scenario, Sentence: fmt.Sprintf("These settings cannot be read: %s.", err)}
	case verb == "pair":
		return a.Alone(second).Beside(setup), nil
	}
	return a.With(second, setup), nil
}

// stepped returns where these lead. ok is false if they lead nowhere from here.
//
//	k.STEP  e.EVENT  drop (what is ahead)  mute, earlier, later (the step shown)
//	b.BRANCH  forget.BRANCH
//	x.VIEW (of two runs)  alone.RUN  key.NAME  diagram  board
func stepped(a address.Address, verb, value string) (to address.Address, ok bool) {
	look := a.Look
	n, err := strconv.Atoi(value)
	isNumber := err == nil && n >= 0
	switch verb {
	case "k":
		return a.At(n), isNumber && n <= len(a.Schedule)
	case "e":
		events, unknown := a.Scenario.Schedule(value)
		if unknown != nil || len(events) != 1 {
			return a, false
		}
		return a.Then(events[0]), true
	case "drop":
		return a.Dropped(), true
	case "mute", "earlier", "later":
		return stepview.Edited(a, verb)
	case "b", "forget":
		switch {
		case !isNumber || n >= len(a.Branches):
			return a, false
		case verb == "b":
			return a.Turn(a.Branches[n]), true
		}
		return a.Without(a.Branches[n]), true
	case "alone":
		return a.Alone(value == "b"), a.Compares()
	case "x":
		look.Run, ok = value, a.Compares() && (value == "" || slices.Contains(address.Looks, value))
	case "key":
		look.Key, ok = value, value == "" || slices.Contains(stepview.Names(a), value)
	case "diagram", "board":
		look.Diagram, ok = verb == "diagram", true
	}
	return a.Looking(look), ok
}

// version returns a setup in which every component runs a version. Without a key it is the
// patch.
func version(setup engine.Setup, key string) (engine.Setup, error) {
	if key == "" {
		if other := compare.Counterpart(setup); other.Exists() {
			return other.Setup, nil
		}
	}
	for _, v := range compare.Every(setup) {
		if v.Key == key {
			return setup.With(v.Set...)
		}
	}
	return setup, fmt.Errorf("it has no other version %s", engine.Quote(key))
}

// chosen returns a setup with the choices of a form. A component that the new setup leaves out
// goes back to its default.
func chosen(setup engine.Setup, form url.Values) (engine.Setup, error) {
	var all []engine.Assignment
	for _, sw := range setup.Scenario().Choosable() {
		if choice, ok := form["set."+sw.Key]; ok {
			all = append(all, engine.Assignment{Key: sw.Key, Choice: choice[0]})
		}
	}
	to, err := setup.With(all...)
	if err == nil {
		return to, nil
	}
	for _, sw := range setup.Scenario().Choosable() {
		if sw.Absent != nil && sw.Absent(to) != "" {
			all = append(all, engine.Assignment{Key: sw.Key, Choice: sw.Choices[0].Key})
		}
	}
	return setup.With(all...)
}
