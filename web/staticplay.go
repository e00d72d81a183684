package web

import (
	"cmp"
	"context"
	"html"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/address"
	"interleave/web/internal/urls"
)

// This file prerenders what a page's scripts ask for at a reader's first clicks. It reads the same
// attributes as they do, so it follows whatever the pages offer.

var attribute = regexp.MustCompile(`([\w-]+)="([^"]*)"`)

// element holds the attributes of an HTML element.
type element map[string]string

// elementsWith returns the elements of one of our pages whose start tag contains text.
func elementsWith(document []byte, text string) (all []element) {
	parts := strings.Split(string(document), text)
	for i, after := range parts[1:] {
		open := strings.LastIndexAny(parts[i], "<>")
		if open < 0 || parts[i][open] != '<' {
			continue
		}
		end, _, _ := strings.Cut(after, ">")
		e := element{}
		for _, m := range attribute.FindAllStringSubmatch(parts[i][open:]+text+end, -1) {
			e[m[1]] = html.UnescapeString(m[2])
		}
		all = append(all, e)
	}
	return all
}

// firstElementWith returns the first of [elementsWith], or an element without attributes.
func firstElementWith(document []byte, text string) element {
	return append(elementsWith(document, text), nil)[0]
}

// numbers returns the numbers that an attribute lists.
func (e element) numbers(name string) (all []int) {
	for field := range strings.FieldsSeq(e[name]) {
		if n, err := strconv.Atoi(field); err == nil {
			all = append(all, n)
		}
	}
	return all
}

// number returns the number in an attribute, or 0.
func (e element) number(name string) int { return append(e.numbers(name), 0)[0] }

// linkedPage adds the page of a link, and returns it with its canonical address. The document is nil
// if the link gives no page.
func (w linkWriter) linkedPage(ctx context.Context, link string) (canonical string, document []byte) {
	w.add(ctx, link)
	canonical = cmp.Or(w.files.Redirects[link], link)
	return canonical, w.files.Linked[canonical]
}

// addWatchedRuns finds the links on a page that play a run, such as "Watch it fail". For each link, it adds the
// steps at which Play can pause.
func (w linkWriter) addWatchedRuns(ctx context.Context, document []byte) {
	for _, a := range elementsWith(document, urls.WatchFragment+`"`) {
		link, _ := w.urls.Trimmed(strings.TrimSuffix(a["href"], urls.WatchFragment))
		link, failure := w.linkedPage(ctx, link)
		goal := firstElementWith(failure, ` id="view"`).number("data-step")
		w.addPauses(ctx, playedRun{link: stepLink(link, 0, unknownLength), goal: goal, withSequels: true})
	}
}

// addReplays finds the pages so far that offer Replay, because they show their run's first failure. For each page, it
// adds the steps at which Play can pause on the way there. A site has over a hundred such runs, so their sequels are
// left to the engine.
func (w linkWriter) addReplays(ctx context.Context) {
	for _, link := range slices.Sorted(maps.Keys(w.files.Linked)) {
		document := w.files.Linked[link]
		if firstElementWith(document, " data-at-first-failure") == nil {
			continue
		}
		view := firstElementWith(document, ` id="view"`)
		start := stepLink(link, 0, view.number("data-length"))
		w.addPauses(ctx, playedRun{link: start, goal: view.number("data-step")})
	}
}

// A playedRun is what Play shows between a link and the step goal.
type playedRun struct {
	link        string
	goal        int
	withSequels bool // also follow the buttons that continue the run, such as "Now with the patch"
}

// addPauses adds the page of each step of a run at which Play can pause. It stops at the end of the tail if that comes
// before the goal.
func (w linkWriter) addPauses(ctx context.Context, run playedRun) {
	var document []byte
	run.link, document = w.linkedPage(ctx, run.link)
	if document == nil || w.isPlayed[run] {
		return
	}
	w.isPlayed[run] = true
	view := firstElementWith(document, ` id="view"`)
	shown := view.number("data-step")
	length := view.number("data-length")
	last := min(run.goal, length+view.number("data-tail"))
	stops := firstElementWith(document, ` data-stops="`).numbers("data-stops")
	failure := firstElementWith(document, ` id="play"`).number("data-breaks")
	// Recurse from each stop, because Play may skip a key event, and the link to a step of the tail depends on the
	// step that Play comes from.
	for _, step := range append(stops, failure, last) {
		if shown < step && step <= last {
			w.addPauses(ctx, playedRun{link: stepLink(run.link, step, length), goal: last, withSequels: run.withSequels})
		}
	}
	if run.withSequels {
		w.addSequels(ctx, document)
	}
}

// addSequels finds the buttons that continue from a page, such as "Now with the patch". It adds the pages that each
// of them plays.
func (w linkWriter) addSequels(ctx context.Context, document []byte) {
	for _, button := range elementsWith(document, ` data-plays-to="`) {
		if slices.Contains(strings.Fields(button["class"]), "sequel") {
			link, _ := w.urls.Trimmed(button["href"])
			w.add(ctx, link) // with reduced motion it is a plain link
			start := stepLink(link, button.number("data-plays-from"), unknownLength)
			w.addPauses(ctx, playedRun{link: start, goal: button.number("data-plays-to"), withSequels: true})
		}
	}
}

// unknownLength stands in for the length of a run when that is not known. It is greater than any real length.
const unknownLength = address.MaxEvents + 1

// stepLink returns link, changed to show another step. length is the number of events in the run. The result is
// spelled the same way as withStep in static/js/navigation/stepaddress.js spells it.
func stepLink(link string, step, length int) string {
	path, query, _ := strings.Cut(link, "?")
	values := map[string]string{}
	for part := range strings.SplitSeq(query, "&") {
		key, value, _ := strings.Cut(part, "=")
		values[key] = value
	}
	delete(values, "k")
	delete(values, "a")
	switch {
	case step < length:
		values["k"] = strconv.Itoa(step)
	case step > length:
		values["a"] = strconv.Itoa(step - length)
	}
	var parts []string
	for _, key := range address.Moving() {
		if value, ok := values[key]; ok {
			parts = append(parts, key+"="+value)
		}
	}
	return address.With(path, strings.Join(parts, "&"))
}

// moveLinks returns the addresses to which the buttons of a chapter's form lead.
func (w linkWriter) moveLinks(document []byte) (links []string) {
	action, _ := w.urls.Trimmed(firstElementWith(document, ` id="turn"`)["action"])
	if guess := firstElementWith(document, ` name="guess"`); guess != nil {
		action = address.With(action, "guess="+url.QueryEscape(guess["value"]))
	}
	for _, button := range elementsWith(document, ` form="turn"`) {
		links = append(links, address.With(action, button["name"]+"="+url.QueryEscape(button["value"])))
	}
	return links
}
