package sentences_test

import (
	"testing"

	"interleave/engine/sentences"
)

// TestHeadline checks that a reason becomes a sentence, and that names keep their spelling.
func TestHeadline(t *testing.T) {
	for _, c := range []struct{ reason, want string }{
		{"om1 deleted the bucket", "om1 deleted the bucket."},
		{"the bucket is gone", "The bucket is gone."},
		{"a's install failed", "a's install failed."},
		{"the file is lost; nothing restores it.", "The file is lost; nothing restores it."},
		{"", "This property is violated: “Files stay”."},
	} {
		if got := sentences.Headline(c.reason, "Files stay"); got != c.want {
			t.Errorf("%q becomes %q, want %q", c.reason, got, c.want)
		}
	}
}
