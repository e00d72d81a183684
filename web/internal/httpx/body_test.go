package httpx

import (
	"errors"
	"fmt"
	"net/http"
	"testing"

	"interleave/web/internal/catalog"
)

func TestUploadGate(t *testing.T) {
	var gate UploadGate
	enter := func(host int, size int64) (func(), error) {
		return gate.Enter(&http.Request{RemoteAddr: fmt.Sprintf("192.0.2.%d:1", host), ContentLength: size})
	}
	var leave func()
	for host := range maxUploads / maxUploadsPerHost {
		for range maxUploadsPerHost {
			var err error
			if leave, err = enter(host, -1); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := enter(host, SmallUpload+1); !errors.Is(err, catalog.ErrBusy) {
			t.Errorf("one more from the same host: %v", err)
		}
	}
	if _, err := enter(99, -1); FileError(err).Status() != http.StatusServiceUnavailable {
		t.Errorf("one more than the server takes: %v", err)
	}
	if _, err := enter(0, SmallUpload); err != nil {
		t.Errorf("a small upload: %v", err)
	}
	leave()
	if _, err := enter(99, -1); err != nil {
		t.Errorf("after another has left: %v", err)
	}
}
