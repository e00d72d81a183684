package httpx

import (
	"fmt"
	"net/http"
	"testing"
	"time"
)

func TestManyHostsDoNotResetALimit(t *testing.T) {
	limiter := NewRateLimiter(2, time.Hour)
	exhausted := &http.Request{RemoteAddr: "192.0.2.1:1"}
	limiter.Take(exhausted)
	limiter.Take(exhausted)
	for n := range maxHosts + 10 {
		limiter.Take(&http.Request{RemoteAddr: fmt.Sprintf("[2001:db8:%x::1]:1", n)})
	}
	if limiter.Delay(exhausted) == 0 {
		t.Errorf("after %d other hosts, an exhausted host has a token again", maxHosts+10)
	}
	if got := len(limiter.limits); got > maxHosts {
		t.Errorf("the limiter tracks %d hosts, want at most %d", got, maxHosts)
	}
}
