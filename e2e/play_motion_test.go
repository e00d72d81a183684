//go:build browser

package e2e_test

import (
	"fmt"
	"strings"
	"testing"
)

// boxesTouch is a script for a function that reports whether two boxes overlap by more than a slack.
const boxesTouch = `(a, b, slack = 0) => {
	const shareColumns = a.left + slack < b.right && b.left < a.right - slack;
	const shareRows = a.top + slack < b.bottom && b.top < a.bottom - slack;
	return shareColumns && shareRows;
}`

// freezeMotion pauses every animation as it begins, and gives the page functions that look at chosen times.
const freezeMotion = `(() => {
	const animate = Element.prototype.animate;
	Element.prototype.animate = function (...args) { const a = animate.apply(this, args); a.pause(); return a; };
	const all = (selector) => [...document.querySelectorAll(selector)];
	const isSeen = (e) => e.checkVisibility({opacityProperty: true, visibilityProperty: true});
	const touch = ` + boxesTouch + `;
	self.frozen = () => document.getAnimations().filter((a) => a.playState === "paused");
	self.seek = (ms) => (self.film ??= frozen()).forEach((a) => (a.currentTime = ms));
	self.landing = () => Math.max(0,
		...frozen().filter((a) => a.effect.target.matches(".trip-token")).map((a) => a.effect.getComputedTiming().endTime));
	const moments = () => (self.times ??= Array.from({length: Math.ceil(landing() / 25) + 2}, (_, i) => 25 * i));

	// story lists what comes into sight, in its order. What comes at the same time is joined by "+".
	self.story = (signs) => {
		const seen = new Set(), told = [];
		for (const ms of moments()) {
			seek(ms);
			const shows = (selector, text) => all(selector).some((e) => isSeen(e) && e.textContent.includes(text));
			const fresh = signs.filter(([name, selector, text]) => !seen.has(name) && shows(selector, text));
			for (const [name] of fresh) seen.add(name);
			if (fresh.length) told.push(fresh.map(([name]) => name).join("+"));
		}
		return told.join(", ");
	};
	// trespass returns the first part that a token or a message's words ever cover.
	self.trespass = (selector) => {
		for (const ms of moments()) {
			seek(ms);
			const boxes = all(".trip-token, .message").filter(isSeen).map((e) => e.getBoundingClientRect());
			const covered = all(selector).find((e) => isSeen(e) && boxes.some((box) => touch(box, e.getBoundingClientRect())));
			if (covered) return covered.textContent;
		}
		return "";
	};
	return true;
})()`

// frozenStep opens a step, takes the next one, and returns the tab with its motion frozen. prepare runs before the click.
func frozenStep(tb *tab, address, prepare string) *tab {
	tb.t.Helper()
	tb.size(1440, 780)
	return frozenStepAtOwnSize(tb, address, prepare)
}

func frozenStepAtOwnSize(tb *tab, address, prepare string) *tab {
	tb.t.Helper()
	tb.motion(true)
	openLive(tb, common(tb.t)+address)
	eval[bool](tb, freezeMotion)
	eval[bool](tb, "(() => {"+prepare+"; return true})()")
	step := tb.attr("#view", "data-step")
	eval[bool](tb, `(document.getElementById("go-forward").click(), true)`)
	tb.wait(fmt.Sprintf(`#view:not([data-step="%s"])`, step))
	return tb
}

const (
	beforePurge   = "/s/hdds-17458?k=2&p=report"
	beforeRefusal = "/s/hdds-17458?k=14&p=report"
)

func TestCauseComesBeforeEffect(t *testing.T) {
	t.Parallel()
	viewer := newTab(t, scriptOn)
	type sign struct{ name, selector, text string }
	for _, c := range []struct {
		name, address string
		signs         []sign
		story         string
		offLimits     string // nothing may travel over these
	}{
		{
			name: "a delivery", address: beforePurge,
			signs: []sign{
				{"old", ".past .thing", "awaits purge"},
				{"token", ".trip-token", "delete marker"},
				{"new", ".trip-to", "delete marker"},
			},
			story:     "old+token, new",
			offLimits: "[data-node=om2] .thing, .event-slot",
		},
		{
			name: "a question", address: beforeRefusal,
			signs: []sign{
				{"question", ".trip-token", "?"}, {"cause", ".decides", ""}, {"answer", ".trip-token", "delete marker"},
				{"refusal", ".trip-from", "CONTAINS"}, {"diverged", ".sign", "diverged"},
			},
			story:     "question, cause+answer, refusal+diverged",
			offLimits: "[data-node=om1] .thing, .event-slot",
		},
		{
			name: "a question about a count that the step has raised", address: "/s/hdds-17579?k=11&p=lesson",
			signs:     []sign{{"count", ".decides", "counts 3"}, {"question", ".trip-token", "?"}, {"result", ".trip-from", "READY"}},
			story:     "count+question, result",
			offLimits: "[data-node=om1] .thing, .event-slot",
		},
		{
			name: "a request and its reply", address: "/s/hdds-17579?k=12&p=lesson",
			signs: []sign{
				{"request", ".message", "read w1"}, {"question", ".trip-token", "?"}, {"answer", ".trip-token", "no"},
				{"reply", ".message", "KEY_NOT_FOUND"}, {"result", ".trip-from", "KEY_NOT_FOUND"},
			},
			story:     "request, question, answer, reply, result",
			offLimits: "[data-node=om1] .thing, .node[data-node=om1], .event-slot",
		},
		{
			name: "an effect beside the cell that is asked", address: "/s/hdds-17458?k=10&p=report",
			signs:     []sign{{"answer", ".trip-token", "no row"}, {"effect", ".changed", "until"}, {"result", ".trip-from", "OK"}},
			story:     "answer, effect+result",
			offLimits: "[data-node=om2] .thing, .event-slot",
		},
		{
			name: "a reply to a write", address: "/s/hdds-17579?k=6&p=report",
			signs:     []sign{{"written", "[data-node=om1] .changed", "disk"}, {"reply", ".message", "w1 OK"}, {"result", ".trip-to", "OK"}},
			story:     "written, reply, result",
			offLimits: "[data-node=om2] .thing, .event-slot",
		},
		{
			name: "a message", address: "/s/hdds-16810?k=3&p=report",
			signs:     []sign{{"message", ".message", "chunk 3"}, {"copy", "[data-node=d2] .trip-to", ""}, {"token", ".trip-token", ""}},
			story:     "token, message, copy",
			offLimits: "[data-node=d3] .thing, .event-slot",
		},
		{
			name: "a lookup before a download", address: "/s/hdds-16832?k=51&p=patched",
			signs: []sign{
				{"question", ".trip-token", "?"}, {"answer", ".trip-token", "om2"},
				{"checkpoint", ".message", "checkpoint"}, {"result", ".trip-from", ""},
			},
			story:     "question, answer, checkpoint, result",
			offLimits: "[data-node=c] .thing, .event-slot",
		},
		{
			name: "a node that reconnects and asks", address: "/s/hdds-16832?k=49&p=patched",
			signs:     []sign{{"reconnected", "[data-node=a] .head", "FOLLOWER"}, {"question", ".trip-token", ""}},
			story:     "reconnected+question",
			offLimits: "[data-node=c] .thing",
		},
		{
			name: "a new leader", address: "/s/hdds-17579?k=17&p=report",
			signs:     []sign{{"token", ".trip-token", ""}, {"leader", "[data-node=om2] .leads", ""}, {"gap", "[data-node=om1] .place", "missing"}},
			story:     "token, leader+gap",
			offLimits: ".thing",
		},
		{
			name: "an eviction", address: "/s/hdds-17458?k=9&p=report",
			signs:     []sign{{"cross", ".trip-token", "✕"}, {"arrow", ".trip-arrow", ""}, {"gone", ".vanishes", ""}},
			story:     "cross, gone",
			offLimits: "[data-node=om2] .thing, .vanishes > b",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			var signs []string
			for _, s := range c.signs {
				signs = append(signs, fmt.Sprintf("[%s, %s, %s]", quote(s.name), quote(s.selector), quote(s.text)))
			}
			tb := frozenStep(viewer.of(t), c.address, "")
			want(t, "the order", eval[string](tb, "story(["+strings.Join(signs, ",")+"])"), c.story)
			want(t, "what is covered on the way", eval[string](tb, "trespass("+quote(c.offLimits)+")"), "")
		})
	}
}

// TestInputFinishesMotion goes back while the server does not answer, so only the input itself can have ended the motion.
func TestInputFinishesMotion(t *testing.T) {
	t.Parallel()
	tb := frozenStep(newTab(t, scriptOn), beforeRefusal, "")
	want(t, "whether old values are held, unknown to screen readers", tb.exists(".motion[inert][aria-hidden=true] > .past"), true)
	want(t, "whether the markup is final", tb.exists(".stage:not(.past) .harm.trip-from"), true)
	const leftOver = `(document.getElementById("go-back").click(), frozen().length + document.querySelectorAll(".motion").length)`
	want(t, "the animations and layers right after the click", eval[int](tb, leftOver), 0)
}

func TestMotionFollowsThePace(t *testing.T) {
	t.Parallel()
	const chooseSlowest = `const pace = document.getElementById("pace"); pace.value = Math.max(...[...pace.options].map((o) => o.value))`
	const setStay = `addEventListener("click", () => (document.documentElement.dataset.stepTime = 300))`
	viewer := newTab(t, scriptOn)
	for _, c := range []struct {
		name, prepare string
		lands         int
		holds         bool
	}{
		{name: "normal speed", lands: 700, holds: true},
		{name: "half speed", prepare: chooseSlowest, lands: 1400, holds: true},
		{name: "a short step", prepare: setStay, lands: 300},
	} {
		t.Run(c.name, func(t *testing.T) {
			tb := frozenStep(viewer.of(t), beforePurge, c.prepare)
			want(t, "when the token lands", eval[int](tb, "landing()"), c.lands)
			want(t, "whether old values are held", tb.exists(".past"), c.holds)
		})
	}
}

func TestThingsSlideOnlyInsideTheirNode(t *testing.T) {
	t.Parallel()
	const slides = `frozen().some(({effect}) => effect.target.matches(".thing.changed") && effect.getKeyframes()[0].translate)`
	tb := frozenStep(newTab(t, scriptOn), "/s/hdds-16804?k=12&p=report", "")
	want(t, "whether a command slides to the next queue of its datanode", eval[bool](tb, slides), true)
	tb.size(820, 1180) // a tablet has the buffers in the fold
	frozenStepAtOwnSize(tb, "/s/hdds-17458?k=0&p=report", `document.getElementById("unfold").checked = true`)
	want(t, "whether an entry slides over om2 to om1's buffer in the fold", eval[bool](tb, slides), false)
}

func TestButtonsStayWhileTheirNodeHops(t *testing.T) {
	t.Parallel()
	const hopping = `frozen().filter(({effect}) => effect.composite === "add").map(({effect}) => effect.target)`
	tb := frozenStep(newTab(t, scriptOn), "/s/hdds-16804?k=32&p=report", "")
	want(t, "whether something hops", eval[bool](tb, hopping+`.length > 0`), true)
	want(t, "whether a button hops", eval[bool](tb, hopping+`.some((part) => part.querySelector(".events"))`), false)
}

// openStillArrow opens a step with reduced motion, and waits for its arrow.
func openStillArrow(tb *tab, address string) {
	tb.t.Helper()
	tb.motion(false)
	openLive(tb, common(tb.t)+address)
	tb.wait(".trip-arrow > .tip")
	want(tb.t, "whether the arrow shows at "+address, eval[bool](tb, `document.querySelector(".trip-arrow > .tip").checkVisibility()`), true)
}

func TestStillArrowWithReducedMotion(t *testing.T) {
	t.Parallel()
	const ends = `[".tail", ".tip"].map((end) => {
		const {left, top, width, height} = document.querySelector(".trip-arrow > " + end).getBoundingClientRect();
		const row = document.elementFromPoint(left + width / 2 - 1, top + height / 2 - 1).closest("[data-place], [data-node]");
		return row.dataset.place ?? row.dataset.node;
	}).join(" to ")`
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	for address, way := range map[string]string{
		"/s/hdds-17458?k=7&p=report":  "table-cache to rocksdb",
		"/s/hdds-17458?k=15&p=report": "deletebucket-returns to table-cache",
		"/s/hdds-17579?k=13&p=lesson": "om2 to has-writes",
	} {
		openStillArrow(tb, address)
		want(t, "the arrow at "+address, eval[string](tb, ends), way)
		want(t, "whether a token travels or a value is held", tb.exists(".trip-token, .past"), false)
	}
}

func TestStillArrowOnAPhone(t *testing.T) {
	t.Parallel()
	// A box of an arrow is shrunk by a pixel, since it may end on the edge of a cell.
	const covered = `(() => {
		const ink = [...document.querySelectorAll(".trip-arrow > i")].map((part) => part.getBoundingClientRect());
		const touch = ` + boxesTouch + `;
		const isInked = (box) => ink.some((part) => touch(part, box, 1));
		const linesOf = (word) => { const range = new Range(); range.selectNodeContents(word); return [...range.getClientRects()]; };
		const words = [...document.querySelectorAll(".stage :is(.thing > b, .column-head)")]
			.filter((word) => linesOf(word.firstChild ?? word).some(isInked));
		const cells = [...document.querySelectorAll(%s)].filter((cell) => isInked(cell.getBoundingClientRect()));
		return [...words, ...cells].map((part) => part.textContent).join();
	})()`
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	for address, others := range map[string]string{
		"/s/hdds-17458?k=3&p=report":  "[data-node=om2] .thing",
		"/s/hdds-17458?k=15&p=report": "[data-node=om1] .thing",
		"/s/hdds-16810?k=5&p=report":  "[data-node=d1] .thing, [data-node=d3] .thing",
		"/s/hdds-16810?k=9&p=report":  "[data-node=d1] .thing",        // from a node to a cell
		"/s/hdds-16810?k=14&p=report": ".thing, [data-node=d2] > .of", // from a node to a node
	} {
		openStillArrow(tb, address)
		want(t, "what the arrow covers at "+address, eval[string](tb, fmt.Sprintf(covered, quote(others))), "")
	}
}

// TestNewLeaderOnAPhone checks that no arrow stands beside "Checkpoint install", which an election does not change.
func TestNewLeaderOnAPhone(t *testing.T) {
	t.Parallel()
	tb := newTab(t, scriptOn)
	tb.size(390, 844)
	openLive(tb, common(t)+"/s/hdds-16832?k=23&p=report")
	tb.wait(".stage > .motion")
	want(t, "whether there is an arrow", tb.exists(".trip-arrow"), false)
	want(t, "who leads", tb.text(".standing"), "om2 leads in place of om1")
}

func TestCauseLinkHidesOnlyWhileItIsNew(t *testing.T) {
	t.Parallel()
	const isHidden = `frozen().some(({effect}) => effect.target.matches(".item-link"))`
	tb := newTab(t, scriptOn)
	want(t, "whether a new link waits", eval[bool](frozenStep(tb, "/s/hdds-16810?k=11&p=report", ""), isHidden), true)
	want(t, "whether an earlier link waits", eval[bool](frozenStep(tb, "/s/hdds-16810?k=13&p=report", ""), isHidden), false)
}
