package page

import "context"

// notesKey is the context key of the warnings about a URL.
type notesKey struct{}

type urlWarnings struct {
	canonical string
	all       []string
}

// WithNotes returns a context with the warnings about a URL and its canonical form.
func WithNotes(ctx context.Context, canonical string, all []string) context.Context {
	return context.WithValue(ctx, notesKey{}, urlWarnings{canonical, all})
}

// NotesFrom returns the warnings that WithNotes has stored.
func NotesFrom(ctx context.Context) []string {
	n, _ := ctx.Value(notesKey{}).(urlWarnings)
	return n.all
}

func canonicalURLFrom(ctx context.Context) string {
	n, _ := ctx.Value(notesKey{}).(urlWarnings)
	return n.canonical
}
