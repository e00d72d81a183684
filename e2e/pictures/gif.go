//go:build browser

package main

import (
	"cmp"
	"image"
	"image/color"
	"image/gif"
	"maps"
	"slices"
	"time"
)

// palette has the main colours of some pictures. Pages have few, so nothing is dithered.
type palette struct {
	colours color.Palette // the last one is transparent
	nearest map[color.RGBA]uint8
}

// newPalette adds one colour at a time: the one whose pixels the palette so far would change the most. The most
// frequent colours alone would not do, because the many greys of text would push out a thin amber border.
func newPalette(pictures []image.Image) palette {
	const size = 255
	counts := map[color.RGBA]int{}
	for _, picture := range pictures {
		eachPixel(picture, func(_, _ int, c color.RGBA) { counts[c]++ })
	}
	packed := func(c color.RGBA) int { return int(c.R)<<16 | int(c.G)<<8 | int(c.B) }
	all := slices.SortedFunc(maps.Keys(counts), func(a, b color.RGBA) int { return cmp.Compare(packed(a), packed(b)) })
	losses := make([]int, len(all)) // for each colour, its pixels times its distance from the palette
	for i, c := range all {
		losses[i] = counts[c] * distance(color.RGBA{}, color.RGBA{R: 255, G: 255, B: 255})
	}
	p := palette{nearest: map[color.RGBA]uint8{}}
	for range min(size, len(all)) {
		added := all[slices.Index(losses, slices.Max(losses))]
		p.colours = append(p.colours, added)
		for i, c := range all {
			losses[i] = min(losses[i], counts[c]*distance(c, added))
		}
	}
	for _, c := range all {
		p.nearest[c] = uint8(p.colours.Index(c))
	}
	p.colours = append(p.colours, color.Transparent)
	return p
}

// distance returns the squared distance between two colours.
func distance(a, b color.RGBA) int {
	red := int(a.R) - int(b.R)
	green := int(a.G) - int(b.G)
	blue := int(a.B) - int(b.B)
	return red*red + green*green + blue*blue
}

func eachPixel(picture image.Image, visit func(x, y int, c color.RGBA)) {
	b := picture.Bounds()
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for x := b.Min.X; x < b.Max.X; x++ {
			visit(x, y, color.RGBAModel.Convert(picture.At(x, y)).(color.RGBA))
		}
	}
}

// toPaletted reduces a picture to the palette's colours. The picture must be among the pictures that the
// palette was made from.
func (p palette) toPaletted(picture image.Image) *image.Paletted {
	converted := image.NewPaletted(picture.Bounds(), p.colours)
	eachPixel(picture, func(x, y int, c color.RGBA) { converted.SetColorIndex(x, y, p.nearest[c]) })
	return converted
}

// buildGIF returns an endless animation. A frame has only the pixels that differ from the one
// before.
func buildGIF(movie []frame) *gif.GIF {
	var pictures []image.Image
	for _, f := range movie {
		pictures = append(pictures, f.picture)
	}
	p := newPalette(pictures)
	size := pictures[0].Bounds().Size()
	animation := &gif.GIF{Config: image.Config{ColorModel: p.colours, Width: size.X, Height: size.Y}}
	var shown []uint8
	for _, f := range movie {
		next := p.toPaletted(f.picture)
		whole := slices.Clone(next.Pix)
		for i, old := range shown {
			if next.Pix[i] == old {
				next.Pix[i] = uint8(len(p.colours) - 1)
			}
		}
		shown = whole
		animation.Image = append(animation.Image, next)
		animation.Delay = append(animation.Delay, int(f.duration/(10*time.Millisecond)))
		animation.Disposal = append(animation.Disposal, gif.DisposalNone)
	}
	return animation
}
