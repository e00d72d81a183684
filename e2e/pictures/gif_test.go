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
