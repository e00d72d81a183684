//go:build browser

package main

import (
	"fmt"
	"image"
	"strconv"
	"time"
)

const (
	reportPath       = "/s/hdds-17458"
	liveViewSelector = "html[data-live] #view"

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
	picture  image.Image
	duration time.Duration
}

// holdAnimations pauses what the page animates, so that seek can show any moment of it.
const holdAnimations = `(() => {
	const animate = Element.prototype.animate;
	Element.prototype.animate = function (...args) { const a = animate.apply(this, args); a.pause(); return a; };
	window.seek = (ms) => document.getAnimations().forEach((a) => (ms < Infinity ? (a.pause(), (a.currentTime = ms)) : a.finish()));
})()`

// filmBugAndPatch returns the frames of the animated picture. It steps to the failure, goes back with
// the patch, and steps on until the cell that was red is green.
func filmBugAndPatch(t tab) []frame {
	var movie []frame
	show := func(lasts time.Duration) {
		t.evalString("seek(Infinity)")
		movie = append(movie, frame{t.screenshot(), lasts})
	}
	number := func(name string) int {
		n, _ := strconv.Atoi(t.evalString("document.getElementById('view').dataset." + name))
		return n
	}
	stepTo := func(last int) {
		for step := number("step"); step < last && t.err == nil; step = number("step") {
			t.click("#go-forward")
			t.waitForElement(fmt.Sprintf(`#view:not([data-step="%d"])`, step))
			for _, ms := range momentsOfStep(t) {
				t.evalString(fmt.Sprintf("seek(%d)", ms))
				movie = append(movie, frame{t.screenshot(), slideTime})
			}
			show(stepTime)
		}
	}
	t.openPage(reportPath+"?k=0&p=report", liveViewSelector)
	t.evalString(holdAnimations)
	show(2 * stepTime)
	const failure = 15
	stepTo(failure)
	t.waitForElement(".stage .harm")
	show(readTime)

	withPatch := querySelectorJS("#with-patch")
	t.evalString(withPatch + ".focus({focusVisible: true})")
	show(2 * stepTime)
	last, _ := strconv.Atoi(t.evalString(withPatch + ".dataset.playsTo"))
	t.openPage(t.evalString(withPatch+".getAttribute('href')"), liveViewSelector) // a click would play by the clock
	t.evalString(holdAnimations)
	show(2 * stepTime)
	stepTo(failure)
	show(readTime)

	stepTo(last)
	t.waitForElement(".stage .cured")
	show(2 * readTime)
	return movie
}

// momentsOfStep returns the milliseconds at which to film the step that has just begun. The animation of a key
// event takes much longer than that of a routine step.
func momentsOfStep(t tab) []int {
	if t.evalString("!!"+querySelectorJS("#view .trip-from")) != "true" {
		return []int{25, 70}
	}
	if t.evalString("!!"+querySelectorJS("#view .decides")) == "true" { // the animation is a question, which travels there and back
		return []int{110, 220, 330, 440, 560, 660, 770, 880, 990}
	}
	return []int{70, 170, 260, 340, 420, 500, 580, 670, 780}
}

// takeScreenshots returns the pictures of the manual by their names.
func takeScreenshots(b *browser) map[string]image.Image {
	stills := map[string]image.Image{}
	t := b.newTab()
	take := func(name string) {
		t.evalString("document.getAnimations().forEach((a) => a.finish())")
		stills[name] = t.screenshot()
	}
	t.openPage("/", "#demo-play:not([hidden])")
	t.waitForElement("#demo:not(:has(.harm))")
	t.waitForElement("#demo .cured")
	take("start-page")
	t.openPage(reportPath+"?k=15&p=report", liveViewSelector)
	take("step-page")
	t.openPage(reportPath+"?k=15&w=patched&p=report", liveViewSelector)
	take("two-versions")
	t.openPage("/s/hdds-16832?k=52&p=report&g=applied", liveViewSelector)
	take("history")
	t.openPage("/s/hdds-16810/check", ".outcomes")
	take("check")
	const question = "/walk/timing"
	t.openPage(reportPath+"/walk/fixes?answer=trustearly", liveViewSelector)
	take("chapter")
	writeNotes(t)
	take("notes")
	t.openPage(t.uploadFile(raftTrace), liveViewSelector)
	take("opened-trace")

	t.openPage("/teach", ".teach button")
	t.click(`.teach button[value="` + reportPath + `/walk/is-back"]`)
	t.waitForElement("html[data-live] #room")
	t.click(`#chapters a[href$="` + question + `"]`)
	t.waitForElement("#marking")
	marks := []string{"#mark-oldearly", "#mark-oldearly", "#mark-oldflushed"}
	for _, mark := range marks {
		student := b.newTab()
		student.openPage(t.evalString("location.pathname"), liveViewSelector+" #marking")
		student.click(mark)
	}
	t.waitUntilTrue(fmt.Sprintf("%s.textContent.startsWith('%d of')", querySelectorJS("#present-now"), len(marks)))
	t.click("#try-oldflushed")
	t.waitForElement("#try-oldflushed.bad")
	t.waitForElement(".predict .votes")
	take("class")
	return stills
}
