package httpx

import (
	"slices"
	"testing"
)

func TestOldestDownloadsMakeRoom(t *testing.T) {
	const limit = 10
	var list downloadList
	var aborted []string
	begin := func(name string, file *File) *download {
		d := &download{file: file, abort: func() { aborted = append(aborted, name) }}
		list.add(d, limit)
		return d
	}
	fileOf := func(size int) *File { return &File{Content: make([]byte, size)} }

	list.remove(begin("larger than the limit", fileOf(2*limit)))
	begin("slow", fileOf(4))
	shared := fileOf(4)
	for range 5 {
		begin("one of a class", shared)
	}
	if len(aborted) > 0 {
		t.Errorf("%q are aborted although their files fit", aborted)
	}
	begin("new", fileOf(4))
	if !slices.Equal(aborted, []string{"slow"}) {
		t.Errorf("%q are aborted, want only the oldest", aborted)
	}
}
