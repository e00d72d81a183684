//go:build browser

package main

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/gif"
	"slices"
	"testing"
	"time"
)

// TestAnimate checks that the frames, drawn over each other, give the pictures again.
func TestAnimate(t *testing.T) {
	bounds := image.Rect(0, 0, 3, 1)
	var movie []frame
	for x := range bounds.Dx() {
		picture := image.NewRGBA(bounds)
		draw.Draw(picture, bounds, image.White, image.Point{}, draw.Src)
		picture.Set(x, 0, color.RGBA{R: 200, A: 255})
		movie = append(movie, frame{picture, time.Second})
	}
	var file bytes.Buffer
	if err := gif.EncodeAll(&file, buildGIF(movie)); err != nil {
		t.Fatal(err)
	}
	got, err := gif.DecodeAll(&file)
	if err != nil || !slices.Equal(got.Delay, []int{100, 100, 100}) {
		t.Fatalf("got %+v, %v; want three frames of a second", got, err)
	}
	screen := image.NewRGBA(bounds)
	for i, f := range got.Image {
		draw.Draw(screen, bounds, f, image.Point{}, draw.Over)
		if want := movie[i].picture.(*image.RGBA); !bytes.Equal(screen.Pix, want.Pix) {
			t.Errorf("frame %d shows %v, want %v", i, screen.Pix, want.Pix)
		}
	}
}

func TestPaletteKeepsARareDistinctColour(t *testing.T) {
	const greys = 256
	picture := image.NewRGBA(image.Rect(0, 0, greys, 10))
	eachPixel(picture, func(x, y int, _ color.RGBA) { picture.Set(x, y, color.Gray{Y: uint8(x)}) })
	amber := color.RGBA{R: 220, G: 150, A: 255}
	picture.Set(0, 0, amber)
	small := newPalette([]image.Image{picture}).toPaletted(picture)
	if got := small.At(0, 0); got != amber {
		t.Errorf("the one amber pixel among %d greys became %v, want %v", greys, got, amber)
	}
}
