package httpx

import (
	"cmp"
	"maps"
	"math"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"interleave/engine/sentences"
)

//check:race Requests share the limiters of this package.

// maxHosts is how many hosts a RateLimiter tracks.
const maxHosts = 10_000

// RateLimiter keeps a token bucket for each host.
type RateLimiter struct {
	burst    int
	interval time.Duration

	mu     sync.Mutex
	limits map[netip.Prefix]*rate.Limiter
}

// NewRateLimiter allows each host burst actions at once, and then one in each interval.
func NewRateLimiter(burst int, interval time.Duration) *RateLimiter {
	return &RateLimiter{burst: burst, interval: interval, limits: map[netip.Prefix]*rate.Limiter{}}
}

// Take takes a token for the host of r and returns 0. If there is none, it returns the time until
// the next one.
func (rl *RateLimiter) Take(r *http.Request) time.Duration {
	rl.mu.Lock()
	defer rl.mu.Unlock()
	l := rl.limiterFor(remoteHost(r))
	if l.Allow() {
		return 0
	}
	return max(1, rl.untilNextToken(l))
}

// Delay returns the time until the host of r has a token, without taking one.
func (rl *RateLimiter) Delay(r *http.Request) time.Duration {
	rl.mu.Lock()
	defer rl.mu.Unlock()
	return rl.untilNextToken(rl.limiterFor(remoteHost(r)))
}

func (rl *RateLimiter) untilNextToken(l *rate.Limiter) time.Duration {
	return time.Duration(max(0, 1-l.Tokens()) * float64(rl.interval))
}

// limiterFor returns the bucket of a host.
func (rl *RateLimiter) limiterFor(host netip.Prefix) *rate.Limiter {
	l, ok := rl.limits[host]
	if !ok {
		if len(rl.limits) >= maxHosts {
			rl.forgetFullest()
		}
		l = rate.NewLimiter(rate.Every(rl.interval), rl.burst)
		rl.limits[host] = l
	}
	return l
}

// forgetFullest forgets the tenth of the hosts that have the most tokens left, and so gain the least by it.
func (rl *RateLimiter) forgetFullest() {
	now := time.Now()
	hosts := slices.SortedFunc(maps.Keys(rl.limits), func(a, b netip.Prefix) int {
		return cmp.Compare(rl.limits[b].TokensAt(now), rl.limits[a].TokensAt(now))
	})
	for _, host := range hosts[:len(hosts)/10] {
		delete(rl.limits, host)
	}
}

// remoteHost returns the host that sent a request. For IPv6 it returns the /64 prefix, because one host has a whole
// network.
func remoteHost(r *http.Request) netip.Prefix {
	a, err := netip.ParseAddrPort(r.RemoteAddr)
	if err != nil {
		return netip.Prefix{}
	}
	host := a.Addr().Unmap().WithZone("")
	p, _ := host.Prefix(min(host.BitLen(), 64)) // the prefix length is valid
	return p
}

// RetryAfter sets the Retry-After header, and returns the delay in words.
func RetryAfter(w http.ResponseWriter, delay time.Duration) string {
	seconds := max(1, int(math.Ceil(delay.Seconds())))
	w.Header().Set("Retry-After", strconv.Itoa(seconds))
	return sentences.Count(seconds, "second", "seconds")
}

// TooManyGuesses returns the error for a host that has tried too many unknown codes. A code is all that protects a
// class or a short link. So callers must refuse valid codes from that host too. Otherwise the response would reveal
// which codes are valid.
func (e *Env) TooManyGuesses(w http.ResponseWriter, r *http.Request) error {
	return NewError(http.StatusTooManyRequests, "Too many wrong codes",
		"Compare your code with the one that you got. You can try again in "+RetryAfter(w, e.Guesses(r).Delay(r))+".")
}
