package page

import "context"

// notesKey is the context key of the warnings about a URL.
type notesKey struct{}

type notes struct {
	canonical string
	all       []string
}

// WithNotes returns a context with the warnings about a URL and its canonical form.
func WithNotes(ctx context.Context, canonical string, all []string) context.Context {
	return context.WithValue(ctx, notesKey{}, notes{canonical, all})
}

// NotesFrom returns the warnings that WithNotes has stored.
func NotesFrom(ctx context.Context) []string {
	n, _ := ctx.Value(notesKey{}).(notes)
	return n.all
}

func canonicalFrom(ctx context.Context) string {
	n, _ := ctx.Value(notesKey{}).(notes)
	return n.canonical
}
