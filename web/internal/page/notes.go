package page

import "context"

// noted is the key of what a request has the page say about its address.
type noted struct{}

type notes struct {
	canonical string
	all       []string
}

// WithNotes has the page say what its address is shown without, and name the address
// that shows the same.
func WithNotes(ctx context.Context, canonical string, all []string) context.Context {
	return context.WithValue(ctx, noted{}, notes{canonical, all})
}

// NotesOf are the sentences of WithNotes.
func NotesOf(ctx context.Context) []string {
	n, _ := ctx.Value(noted{}).(notes)
	return n.all
}

func canonicalOf(ctx context.Context) string {
	n, _ := ctx.Value(noted{}).(notes)
	return n.canonical
}
