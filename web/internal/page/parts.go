package page

import (
	"context"
	"slices"
)

type closedKey struct{}

// WithClosed names the parts that the reader's page has, but does not show: closed tabs and menus.
// They are left out, and the page's script asks again when one of them opens.
func WithClosed(ctx context.Context, ids []string) context.Context {
	return context.WithValue(ctx, closedKey{}, ids)
}

// ClosedFrom returns the IDs of the parts that are left out.
func ClosedFrom(ctx context.Context) []string {
	ids, _ := ctx.Value(closedKey{}).([]string)
	return ids
}

// isClosed reports whether a part is left out.
func isClosed(ctx context.Context, id string) bool { return slices.Contains(ClosedFrom(ctx), id) }
