package recorded

import "context"

// WithMemoryCheck returns a context from which [OpenContext] takes [Options.CheckMemory].
//
// Deprecated: Use [OpenWith].
func WithMemoryCheck(ctx context.Context, check func(more Memory) error) context.Context {
	return context.WithValue(ctx, memoryCheckKey{}, check)
}
