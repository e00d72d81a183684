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

// palette has the most frequent colours of some pictures. Pages have few, so nothing is dithered.
type palette struct {
	colours color.Palette // the last one is transparent
	nearest map[color.RGBA]uint8
}

func newPalette(pictures []image.Image) palette {
	const size = 255
	counts := map[color.RGBA]int{}
	for _, picture := range pictures {
		eachPixel(picture, func(_, _ int, c color.RGBA) { counts[c]++ })
	}
	packed := func(c color.RGBA) int { return int(c.R)<<16 | int(c.G)<<8 | int(c.B) }
	frequent := slices.SortedFunc(maps.Keys(counts), func(a, b color.RGBA) int { return cmp.Or(counts[b]-counts[a], packed(a)-packed(b)) })
	p := palette{nearest: map[color.RGBA]uint8{}}
	for _, c := range frequent[:min(size, len(frequent))] {
		p.colours = append(p.colours, c)
	}
	for _, c := range frequent {
		p.nearest[c] = uint8(p.colours.Index(c))
	}
	p.colours = append(p.colours, color.Transparent)
	return p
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
