//lint:file-ignore SA1019 a deprecated name is promised, too

package compat

import (
	"context"
	"log/slog"
	"time"

	"interleave/store"
)

const (
	_ int = store.MaxNote
	_ int = store.MaxTitle
)

var (
	_ func(string, string) (store.Report, error)       = store.Backup
	_ func(string) (store.Report, error)               = store.Check
	_ func(string, *slog.Logger) (*store.Store, error) = store.Connect
	_ error                                            = store.ErrAway
	_ error                                            = store.ErrChanged
	_ error                                            = store.ErrExpired
	_ error                                            = store.ErrFull
	_ error                                            = store.ErrInUse
	_ error                                            = store.ErrMalformed
	_ error                                            = store.ErrNoRoom
	_ error                                            = store.ErrNotFound
	_ error                                            = store.ErrRoomEnded
	_ func(string, string) (store.Link, error)         = store.Look
	_ func(string, *slog.Logger) (*store.Store, error) = store.Open
)

var (
	_                            = store.Invalid(is[string]((string)(zero[store.Invalid]())))
	_ func(store.Invalid) string = store.Invalid.Error
)

func _(v *store.Link) store.Link {
	return store.Link{
		Address: is[string](v.Address),
		Title:   is[string](v.Title),
		Note:    is[string](v.Note),
		Expires: is[time.Time](v.Expires),
	}
}

var (
	_ = equal[store.Link]
)

func _(v *store.Report) store.Report {
	return store.Report{
		Whole:      is[int](v.Whole),
		Expired:    is[int](v.Expired),
		Damaged:    is[int](v.Damaged),
		Unfinished: is[int64](v.Unfinished),
		Lost:       is[bool](v.Lost),
	}
}

var (
	_ = equal[store.Report]
)

func _(v *store.Room) store.Room {
	return store.Room{
		Revision:  is[int](v.Revision),
		Address:   is[string](v.Address),
		Secret:    is[string](v.Secret),
		Ends:      is[time.Time](v.Ends),
		Offer:     is[string](v.Offer),
		OfferEnds: is[time.Time](v.OfferEnds),
	}
}

var (
	_                                         = equal[store.Room]
	_ func(store.Room, store.Room) bool       = store.Room.Newer
	_ func(store.Room, store.Room) store.Room = store.Room.Onto
)

var (
	_ store.Store
	_ func(*store.Store) error                                        = (*store.Store).Close
	_ func(*store.Store) error                                        = (*store.Store).Err
	_ func(*store.Store) error                                        = (*store.Store).ForgetRooms
	_ func(*store.Store, string, func(text []byte)) func()            = (*store.Store).HearRoom
	_ func(*store.Store, string) (store.Link, error)                  = (*store.Store).Link
	_ func(*store.Store, context.Context, store.Link) (string, error) = (*store.Store).PutLink
	_ func(*store.Store, string, store.Room) (store.Room, error)      = (*store.Store).PutRoom
	_ func(*store.Store, string) (store.Room, error)                  = (*store.Store).Room
	_ func(*store.Store) bool                                         = (*store.Store).Shared
	_ func(*store.Store, string, []byte) error                        = (*store.Store).TellRoom
	_ func(*store.Store, string, func(store.Room)) func()             = (*store.Store).WatchRoom
)
