package curve

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// evenCurve returns a curve of all steps up to last, which are evenly spaced.
func evenCurve(last int, lines ...Line) Curve {
	x := func(step int) float64 { return float64(step) / float64(last+1) }
	return Curve{Title: "Term", Lines: lines, Step: last, Last: last, X: x, Width: 24, Height: 6}
}

func randomLine(random *rand.Rand, name string, last int) Line {
	line := Line{Name: name}
	for step := 0; step <= last; step += 1 + random.IntN(8) {
		p := Point{Step: step, IsGap: random.IntN(6) == 0}
		if !p.IsGap {
			p.Value = float64(random.IntN(12) - 3)
			p.IsFalse = random.IntN(6) == 0
		}
		line.Add(p)
	}
	return line
}

func markupOf(t *testing.T, c Curve) string {
	t.Helper()
	var markup strings.Builder
	if err := c.Render().Render(t.Context(), &markup); err != nil {
		t.Fatal(err)
	}
	return markup.String()
}

var pathCommand = regexp.MustCompile(`([M HV])(\d+)`)

// heightsAt returns the heights at which the horizontal pieces of an SVG path pass a position.
func heightsAt(path string, at int) (heights []int) {
	x, y := 0, 0
	for _, command := range pathCommand.FindAllStringSubmatch(path, -1) {
		number, _ := strconv.Atoi(command[2])
		if command[1] == "H" && x < at && at < number {
			heights = append(heights, y)
		}
		if command[1] == "M" || command[1] == "H" {
			x = number
		} else {
			y = number
		}
	}
	return heights
}

// In the middle of each step, a line has one piece at the height of its value, in the path of the right colour. It has
// none in a gap, or after the step shown.
func TestPathsFollowThePoints(t *testing.T) {
	const last = 60
	random := rand.New(rand.NewPCG(1, 2))
	for range 200 {
		c := evenCurve(last, randomLine(random, "a", last), randomLine(random, "b", last))
		c.Step = random.IntN(last + 1)
		l := c.layOut()
		for _, line := range l.lines {
			for step := range last + 1 {
				p := line.At(step)
				for _, isFalse := range []bool{false, true} {
					var want []int
					if !p.IsGap && p.IsFalse == isFalse && step <= c.Step {
						want = []int{l.scale.y(p.Value)}
					}
					path := pathOf(line.strokes, isFalse)
					if got := heightsAt(path, (l.x(step)+l.x(step+1))/2); !slices.Equal(got, want) {
						t.Fatalf("at step %d of %+v, the path %q has the heights %v, want %v", step, line.Points, path, got, want)
					}
				}
			}
		}
	}
}

func TestLongRunKeepsItsPeakInAShortPath(t *testing.T) {
	const last, peak = 100_000, 54_321
	line := Line{Name: "a"}
	for step := range last + 1 {
		line.Add(Point{Step: step, Value: float64(step % 3)})
	}
	line.Points[peak].Value = 100
	l := evenCurve(last, line).layOut()
	strokes := l.lines[0].strokes
	if most := 2 * (unitsWide/columnWidth + 1); len(strokes) > most {
		t.Errorf("the line has %d strokes, want at most %d", len(strokes), most)
	}
	i := slices.IndexFunc(strokes, func(s stroke) bool { return min(s.y1, s.y2) == 0 })
	if i < 0 {
		t.Fatal("no stroke reaches the top, want one at the peak")
	}
	if distance := l.x(peak) - strokes[i].x1; distance < 0 || distance > columnWidth {
		t.Errorf("the peak is drawn at %d, want it near %d", strokes[i].x1, l.x(peak))
	}
}

func TestEveryLineHasItsName(t *testing.T) {
	const last = 40
	random := rand.New(rand.NewPCG(3, 4))
	for range 100 {
		var lines []Line
		for i := range 1 + random.IntN(MaxLines) {
			lines = append(lines, randomLine(random, fmt.Sprint("node", i), last))
		}
		markup := markupOf(t, evenCurve(last, lines...))
		for _, line := range lines {
			if name := regexp.MustCompile(`<tspan[^>]*>[^<]*` + line.Name); !name.MatchString(markup) {
				t.Fatalf("no label names %s in %s", line.Name, markup)
			}
		}
	}
}

// a and b share their first half, and c is always like b.
func TestNameStandsWhereItsLineIsAlone(t *testing.T) {
	flat := []Point{{Step: 0, Value: 1}}
	c := evenCurve(19, Line{Name: "a", Points: append(flat, Point{Step: 10, Value: 5})}, Line{Name: "b", Points: flat}, Line{Name: "c", Points: flat})
	labels := c.layOut().labels()
	if len(labels) != 2 {
		t.Fatalf("got the labels %+v, want one for a, and one for b and c", labels)
	}
	for _, b := range labels {
		if b.x < unitsWide/2 {
			t.Errorf("%v stands at %d, where the lines have not parted", b.words, b.x)
		}
	}
}

func TestGrowingCurveKeepsItsFrame(t *testing.T) {
	const last, joined = 19, 15
	c := evenCurve(last,
		Line{Name: "a", Points: []Point{{Step: 0, Value: 1}, {Step: 5, Value: 40}}},
		Line{Name: "b", Points: []Point{{Step: 0, Value: 1}, {Step: joined, Value: 40}}},
	)
	c.Joined = &Level{From: joined, Value: 40, Label: []string{"all"}}
	c.Dashed = &Level{From: joined, Value: 1, Label: []string{"without the fix"}}
	frame := regexp.MustCompile(`<svg class="curve-room"[^>]*>|<text class="tick".*?</text>`)
	want := frame.FindAllString(markupOf(t, c), -1)
	if len(want) != 4 {
		t.Fatalf("the frame is %q, want two margins and two ticks", want)
	}
	for c.Step = range last + 1 {
		markup := markupOf(t, c)
		if got := frame.FindAllString(markup, -1); !slices.Equal(got, want) {
			t.Errorf("at step %d the frame is %q, want %q", c.Step, got, want)
		}
		for _, class := range []string{`class="joined"`, `class="dashed"`} {
			if got := strings.Contains(markup, class); got != (c.Step >= joined) {
				t.Errorf("at step %d, %s is drawn: %v, want it from step %d", c.Step, class, got, joined)
			}
		}
	}
}

func TestNameStaysText(t *testing.T) {
	markup := markupOf(t, evenCurve(3, Line{Name: `"><b>`, Points: []Point{{Value: 1}}}))
	if strings.Contains(markup, "<b>") || !strings.Contains(markup, "&lt;b&gt;") {
		t.Errorf("got %s, want the name escaped", markup)
	}
}

func TestParse(t *testing.T) {
	for text, want := range map[string]float64{"0": 0, "-3": -3, "2.5": 2.5, "1e3": 1000, "1700000000000": 1.7e12} {
		if got, ok := Parse(text); !ok || got != want {
			t.Errorf("Parse(%q) = %v, %v, want %v", text, got, ok, want)
		}
	}
	for _, text := range []string{"", "-", "e", "NaN", "inf", "0x1p4", "1_000", "1e999", "1.2.3", "1 2", "9007199254740993"} {
		if got, ok := Parse(text); ok {
			t.Errorf("Parse(%q) = %v, want no number", text, got)
		}
	}
}
