package draw

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"interleave/engine/recorded/internal/trace"
	"interleave/engine/value"
)

// svgNamespace is the attribute that an SVG needs to be an image of its own. TLC's module does not
// write it.
const svgNamespace = ` xmlns="http://www.w3.org/2000/svg"`

var (
	svgTag       = regexp.MustCompile(`<(/?)\w+([^<>]*)>([^<]*)`)
	svgAttribute = regexp.MustCompile(`([\w-]+)=["']([^"']*)["']`)
	translation  = regexp.MustCompile(`translate\(\s*(-?[\d.]+)[\s,]*(-?[\d.]*)`)
)

// isPicture reports whether a value is a drawing, as the community's SVG module makes it.
func isPicture(v value.Value) bool {
	return v.Kind == value.Text && strings.HasPrefix(strings.TrimSpace(v.Text), "<svg") || trace.IsSVGFragment(v)
}

// svgPicture returns the drawing of a state, or "".
func (dr *Drawer) svgPicture(vars []trace.Var) string {
	i := slices.IndexFunc(vars, func(v trace.Var) bool { return isPicture(v.Value) })
	if i < 0 {
		return ""
	}
	text := strings.TrimSpace(vars[i].Value.Text)
	if trace.IsSVGFragment(vars[i].Value) {
		return "<svg" + svgNamespace + dr.svgFrame() + ">" + text + "</svg>"
	}
	if head, _, _ := strings.Cut(text, ">"); !strings.Contains(head, "xmlns") {
		text = "<svg" + svgNamespace + text[len("<svg"):]
	}
	return text
}

// measureSVGFrame returns the attributes of a document that has room for the fragments of all
// states, so that the picture stands still.
func measureSVGFrame(t *trace.Trace) string {
	const margin, maxMeasured = 20, 4 << 20 // pixels, and bytes
	var b bounds
	measured := 0
	for i := range t.States[0].Vars {
		t.EachValue(i, func(v value.Value) {
			if measured < maxMeasured && trace.IsSVGFragment(v) {
				b.addFragment(v.Text)
				measured += len(v.Text)
			}
		})
	}
	if !b.isSet { // paths are not measured
		b.right, b.bottom = 600, 400
	}
	width := b.right - b.left + 2*margin
	height := b.bottom - b.top + 2*margin
	return fmt.Sprintf(` viewBox="%.0f %.0f %.0f %.0f" width="%.0[3]f" height="%.0[4]f"`, b.left-margin, b.top-margin, width, height)
}

// bounds is the rectangle around some points.
type bounds struct {
	left, top, right, bottom float64
	isSet                    bool
}

func (b *bounds) add(x, y float64) {
	if !b.isSet {
		*b = bounds{x, y, x, y, true}
	}
	*b = bounds{min(b.left, x), min(b.top, y), max(b.right, x), max(b.bottom, y), true}
}

// addFragment adds the positions and sizes of elements, as their groups translate them.
func (b *bounds) addFragment(text string) {
	const letterWidth = 9
	origins := [][2]float64{{}}
	for _, tag := range svgTag.FindAllStringSubmatch(text, -1) {
		if tag[1] == "/" {
			origins = origins[:max(1, len(origins)-1)]
			continue
		}
		n := map[string]float64{}
		o := origins[len(origins)-1]
		for _, attribute := range svgAttribute.FindAllStringSubmatch(tag[2], -1) {
			n[attribute[1]] = parsePixels(attribute[2])
		}
		if m := translation.FindStringSubmatch(tag[2]); m != nil {
			o = [2]float64{o[0] + parsePixels(m[1]), o[1] + parsePixels(m[2])}
		}
		x := o[0] + n["x"] + n["cx"] + n["x1"]
		y := o[1] + n["y"] + n["cy"] + n["y1"]
		radius := max(n["r"], n["rx"], n["ry"])
		width := n["width"] + letterWidth*float64(len(strings.TrimSpace(tag[3])))
		if _, isLine := n["x2"]; isLine {
			b.add(x, y)
			b.add(o[0]+n["x2"], o[1]+n["y2"])
		} else if radius+width > 0 {
			b.add(x-radius, y-radius)
			b.add(x+radius+width, y+radius+n["height"])
		}
		if !strings.HasSuffix(tag[2], "/") {
			origins = append(origins, o)
		}
	}
}

// parsePixels returns a coordinate, or 0 for any other text.
func parsePixels(text string) float64 {
	const limit = 1e5
	if n, err := strconv.ParseFloat(strings.TrimSuffix(text, "px"), 64); err == nil && n > -limit && n < limit {
		return n
	}
	return 0
}
