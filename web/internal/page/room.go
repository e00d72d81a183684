package page

import (
	"context"
	"fmt"

	"github.com/a-h/templ"
)

// Room is what a step page says of the room that it stands in.
type Room struct {
	Code     string
	Self     string // address of the room
	Revision int    // of the step shown
	At       string // address of what is shown
	Presents bool   // the page is the presenter's

	// What follows is for the presenter.
	Link  string // whole address of the room, as others reach it
	QR    string // the same as a picture, a data URL; empty: nobody else can open it
	Alone string // the command that serves others, too; empty: they reach this server
}

// roomed is the key of the room that a request asks a page for.
type roomed struct{}

// WithRoom has the page stand in a room.
func WithRoom(ctx context.Context, r *Room) context.Context {
	return context.WithValue(ctx, roomed{}, r)
}

// RoomOf is the room of WithRoom, or nil.
func RoomOf(ctx context.Context) *Room {
	r, _ := ctx.Value(roomed{}).(*Room)
	return r
}

// socket is the address of the page's socket: in a room, that of the room.
func (f Frame) socket(ctx context.Context) string {
	if r := RoomOf(ctx); r != nil {
		return fmt.Sprintf("%s/ws?seen=%d", r.Self, r.Revision)
	}
	return f.Socket
}

// rooming tells the page's module which room it stands in. The address of the page is then
// that of the room, and what it shows is said here.
func rooming(ctx context.Context) templ.Attributes {
	r := RoomOf(ctx)
	if r == nil {
		return nil
	}
	a := templ.Attributes{"data-at": r.At, "data-revision": fmt.Sprint(r.Revision)}
	if r.Presents {
		a["data-presents"] = true
	}
	return a
}
