package main

import (
	"fmt"
	"image"
	"strconv"
	"time"
)

const (
	report = "/s/hdds-17458"
	live   = "html[data-live] #view"

	raftTrace = "engine/recorded/testdata/drawn/raft-handwritten.out"
)

// How long the animated picture shows a frame.
const (
	slideTime = 70 * time.Millisecond
	stepTime  = 450 * time.Millisecond
	readTime  = 2500 * time.Millisecond
)

// frame is a picture of an animation.
type frame struct {
	picture image.Image
	lasts   time.Duration
}

// holdAnimations pauses what the page animates, so that seek can show any moment of it.
const holdAnimations = `(() => {
	const animate = Element.prototype.animate;
	Element.prototype.animate = function (...args) { const a = animate.apply(this, args); a.pause(); return a; };
	window.seek = (ms) => document.getAnimations().forEach((a) => (ms < Infinity ? (a.pause(), (a.currentTime = ms)) : a.finish()));
})()`

// recordRun steps to the bug, presses the ending with the patch, and steps on until the replicas agree.
func recordRun(t tab) []frame {
	var movie []frame
	show := func(lasts time.Duration) {
		t.text("seek(Infinity)")
		movie = append(movie, frame{t.screenshot(), lasts})
	}
	number := func(name string) int {
		n, _ := strconv.Atoi(t.text("document.getElementById('view').dataset." + name))
		return n
	}
	stepTo := func(last int) {
		for step := number("step") + 1; step <= last; step++ {
			t.click("#go-forward")
			t.wait(fmt.Sprintf(`#view[data-step="%d"]`, step))
			for _, ms := range []int{25, 70} {
				t.text(fmt.Sprintf("seek(%d)", ms))
				movie = append(movie, frame{t.screenshot(), slideTime})
			}
			show(stepTime)
		}
	}
	t.open(report+"?k=0&p=report", live)
	t.text(holdAnimations)
	show(2 * stepTime)
	const failure = 15
	stepTo(failure)
	t.wait(".stage .harm")
	show(readTime)

	t.text(query("#ending-second") + ".focus({focusVisible: true})")
	show(2 * stepTime)
	t.click("#ending-second")
	t.wait("#ending-second[aria-current]")
	show(readTime)

	stepTo(number("length") + number("tail"))
	t.until(query("#verdict") + ".textContent.includes('✓')")
	show(2 * readTime)
	return movie
}

// takeStills returns the pictures of the manual by their names.
func takeStills(b *browser) map[string]image.Image {
	stills := map[string]image.Image{}
	t := b.newTab()
	take := func(name string) {
		t.text("document.getAnimations().forEach((a) => a.finish())")
		stills[name] = t.screenshot()
	}
	t.open("/", "#demo-play:not([hidden])")
	t.wait("#demo:not(:has(.harm))")
	t.wait("#demo .harm")
	take("start-page")
	t.open(report+"?k=15&p=report", live)
	take("step-page")
	t.open(report+"?k=15&w=patched&p=report", live)
	take("two-versions")
	const question = "/walk/om2-asked"
	t.open(report+question, live)
	take("chapter")
	writeNotes(t)
	take("notes")
	t.open(t.upload(raftTrace), live)
	take("opened-trace")

	t.open("/teach", ".teach button")
	t.click(`.teach button[value^="` + report + `/"]`)
	t.wait("html[data-live] #room")
	t.click(`#chapters a[href$="` + question + `"]`)
	t.wait("#orders")
	votes := []string{"#rival", "#rival", "#move"}
	for _, choice := range votes {
		follower := b.newTab()
		follower.open(t.text("location.pathname"), live+" #orders")
		follower.click(choice)
	}
	t.until(fmt.Sprintf("%s.textContent.startsWith('%d of')", query("#present-now"), len(votes)))
	t.click("#move")
	t.wait("#tally .votes")
	take("class")
	return stills
}
