package diagram_test

import (
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/engine/render/diagram"
	"interleave/engine/scene"
	"interleave/static"
)

var widthClass = regexp.MustCompile(`\b(from|below|wrap|stack)(\d+)\b`)

// shownAt returns the texts of the items that the container queries show at a width in em.
func shownAt(markup string, width int) (texts []string) {
	for _, item := range thing.FindAllStringSubmatch(markup, -1) {
		isShown := true
		for _, class := range widthClass.FindAllStringSubmatch(item[1], -1) {
			limit, _ := strconv.Atoi(class[2])
			isShown = isShown && (class[1] == "from") == (width >= limit)
		}
		if isShown {
			texts = append(texts, item[2])
		}
	}
	return texts
}

// TestQueueAtEveryWidth checks that no width loses an item from the count, or hides the failure.
func TestQueueAtEveryWidth(t *testing.T) {
	sheet := static.Content("stage.css")
	for _, length := range []int{2, 3, 11, 500} {
		queue := scene.Place{Title: "queue", Shape: scene.Queue}
		for i := range length {
			queue.Items = append(queue.Items, scene.Item{Text: "c" + strconv.Itoa(i), Flag: scene.Harm.If(i == 1)})
		}
		drawing := scene.Scene{Nodes: []scene.Node{{Key: "a", Places: []scene.Place{queue}}}}
		markup := render(t, diagram.Sample(drawing, drawing, "").Render(diagram.Options{}))
		for _, class := range widthClass.FindAllString(markup, -1) {
			if !strings.Contains(sheet, "."+class+"{") {
				t.Errorf("stage.css has no rule for %s", class)
			}
		}
		for width := 1; width < 130; width++ {
			shown := shownAt(markup, width)
			total := 0
			for _, text := range shown {
				rest, _ := strconv.Atoi(strings.TrimSuffix(text, " more"))
				total += max(1, rest)
			}
			line := " " + strings.Join(shown, " ") + " "
			hasEnds := strings.HasPrefix(line, " c0 ") && strings.HasSuffix(line, " c"+strconv.Itoa(length-1)+" ")
			if total != length {
				t.Fatalf("a queue of %d shows %q at %d em, which accounts for %d items, want all", length, shown, width, total)
			}
			if !strings.Contains(line, " c1 ") {
				t.Fatalf("a queue of %d shows %q at %d em, want the flagged item c1 among them", length, shown, width)
			}
			if width >= 16 && !hasEnds {
				t.Fatalf("a queue of %d shows %q at %d em, want its first and last items", length, shown, width)
			}
		}
	}
}
