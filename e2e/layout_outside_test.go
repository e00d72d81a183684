//go:build browser

package e2e_test

import (
	"fmt"
	"testing"

	"interleave/engine"
	"interleave/engine/scene"
	"interleave/scenarios/testdata/clustertest"
)

// outsideEnds is a script that names the outside component nearest to the head of each arrow that ends above the
// other nodes. It adds a complaint if the pieces of such an arrow do not join.
const outsideEnds = `(() => {
	const stage = [...document.querySelectorAll(".stage")].find((e) => e.checkVisibility());
	const all = (selector) => [...stage.querySelectorAll(selector)].filter((e) => e.checkVisibility());
	const boxOf = (e) => e.getBoundingClientRect();
	const heads = [
		...all(".wire.upward.arrives").map((e) => ({x: boxOf(e).right, y: boxOf(e).top})),
		...all(".wires path").map((e) => ({x: (boxOf(e).left + boxOf(e).right) / 2, y: boxOf(e).top})),
	];
	const distance = ({x, y}, box) => Math.max(box.left - x, x - box.right, box.top - y, y - box.bottom, 0);
	const ends = heads
		.flatMap((head) => all(".node.outside").filter((node) => distance(head, boxOf(node)) <= 3))
		.map((node) => node.dataset.node);
	for (const lane of [".lane0", ".lane1"]) {
		const pieces = all(".wire.upward" + lane).map(boxOf);
		const joins = (upper, lower) => Math.abs(upper.left - lower.left) < 1 && upper.bottom > lower.top - 1;
		if (pieces.slice(1).some((piece, i) => !joins(pieces[i], piece))) ends.push("a broken line");
	}
	return ends.join();
})()`

// messagesToOutside has the steps of the test model at which a message reaches an outside component.
var messagesToOutside = map[int]string{3: "meta", 6: "app"}

// With two outside components, an arrow ends on the one that it names. A phone has only the words of a message.
func TestArrowEndsOnItsComponent(t *testing.T) {
	t.Parallel()
	base := startScenarios(t, []*engine.Scenario{clustertest.Scenario(clustertest.Options{})})
	report := base + "/s/" + clustertest.ID
	tb := newTab(t, scriptOn)
	tb.motion(false)
	for step, receiver := range messagesToOutside {
		wantEnd := func(page string) {
			tb.atEachSize(screens, func(size [2]int) {
				end := receiver
				if !visible(tb, ".dock .wire") {
					end = ""
				}
				want(t, fmt.Sprint("the arrow's end at step ", step, " on ", page, " at ", size), eval[string](tb, outsideEnds), end)
			})
			tb.size(1440, 780)
			want(t, "whether a laptop has arrows on "+page, visible(tb, ".dock .wire"), true)
		}
		query := fmt.Sprintf("k=%d&p=report", step)
		tb.open(report + "?" + query)
		wantEnd("Run")
		tb.open(base + tb.attr("#side-by-side", "href"))
		wantEnd("Compare")
		tb.open(fileURL(t, download(t, report+"/export?format=html&"+query)))
		wantEnd("a saved page")
	}
}

// The token of a message lands on the component that the message names.
func TestTokenLandsOnItsComponent(t *testing.T) {
	t.Parallel()
	const landsOn = `(() => {
		seek(landing() - 1);
		const token = [...document.querySelectorAll(".trip-token")].at(-1).getBoundingClientRect();
		const touch = ` + boxesTouch + `;
		return [...document.querySelectorAll(".stage:not(.past) > .strip > .node")]
			.filter((node) => touch(token, node.getBoundingClientRect())).map((node) => node.dataset.node).join();
	})()`
	base := startScenarios(t, []*engine.Scenario{clustertest.Scenario(clustertest.Options{})})
	tb := newTab(t, scriptOn)
	tb.size(1440, 780)
	tb.motion(true)
	for step, receiver := range messagesToOutside {
		openLive(tb, fmt.Sprintf("%s/s/%s?k=%d&p=report", base, clustertest.ID, step-1))
		eval[bool](tb, freezeMotion)
		eval[bool](tb, `(document.getElementById("go-forward").click(), true)`)
		tb.wait(fmt.Sprintf(`#view[data-step="%d"]`, step))
		want(t, fmt.Sprint("where the token of step ", step, " lands"), eval[string](tb, landsOn), receiver)
	}
}

// withOneCard is a machine that draws only its outside components and c1, which is then a card and not a row.
type withOneCard struct{ engine.Machine }

func (m withOneCard) Scene(s engine.State, c scene.Context) (part scene.Scene, ok bool) {
	type drawer interface {
		Scene(engine.State, scene.Context) (scene.Scene, bool)
	}
	whole, ok := m.Machine.(drawer).Scene(s, c)
	part.Nodes = []scene.Node{whole.Node("app"), whole.Node("meta"), whole.Node("c1")}
	return part, ok
}

func TestArrowOfACardEndsOnItsComponent(t *testing.T) {
	t.Parallel()
	sc := clustertest.Scenario(clustertest.Options{})
	build := sc.Build
	sc.Build = func(setup engine.Setup) engine.Machine { return withOneCard{build(setup)} }
	tb := newTab(t, scriptOff)
	tb.open(startScenarios(t, []*engine.Scenario{sc}) + "/s/" + sc.ID + "?k=6&p=report")
	tb.atEachSize([][2]int{{1440, 780}, {1366, 650}, {820, 1180}}, func(size [2]int) {
		want(t, fmt.Sprint("the arrow's end at ", size), eval[string](tb, outsideEnds), "app")
	})
}
