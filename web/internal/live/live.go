// Package live serves pages over a WebSocket. A page sends an address, and gets what a GET of that address would
// return.
//
// It imports nhooyr.io/websocket on purpose, although that path is deprecated. The module lives on as
// github.com/coder/websocket with the same API, so a switch would change only imports. Apart from tests, no other
// package imports it.
package live

//lint:file-ignore SA1019 the deprecated path is chosen on purpose, see above

import (
	"bufio"
	"context"
	"encoding/json"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"
	"nhooyr.io/websocket"
)

// DefaultMaxSockets is the default limit on open sockets.
const DefaultMaxSockets = 2000

// Limits of a socket.
const (
	maxMessage        = 16 << 10 // bytes; an address has at most 12,000 characters
	messagesPerSecond = 20       // messages that are answered; more have to wait
	messageBurst      = 40
	maxQueued         = 8        // messages that may wait while one is answered; a page sends one at a time
	stepBufferSize    = 16 << 10 // bytes of a compressed step that are sent in one piece
)

// limits holds the bounds and timeouts of sockets, which tests can reduce.
type limits struct {
	maxSockets                 int // sockets; a host may have a quarter of them
	write, ping, pong, goodbye time.Duration
}

func defaultLimits() limits {
	return limits{
		maxSockets: DefaultMaxSockets,
		write:      5 * time.Second,
		ping:       20 * time.Second,
		pong:       10 * time.Second,
		goodbye:    time.Second,
	}
}

// Response is the result of requesting an address.
type Response struct {
	Status int    // the status that a GET would have
	URL    string // where redirects have led
	HTML   []byte // the fragment; nil when the address gives no step page
}

// Responder returns the response for an address. page is the request that opened the socket.
type Responder func(ctx context.Context, page *http.Request, address string) Response

// Sockets serves the WebSockets of pages until Shutdown.
type Sockets struct {
	respond  Responder
	build    string // identifies the server's build; empty: pages do not compare it
	origins  []string
	log      *slog.Logger
	limits   limits
	deflater Deflater

	ctx     context.Context
	cancel  context.CancelFunc
	mu      sync.Mutex
	perHost map[string]int // open sockets
	total   int
	wg      sync.WaitGroup
}

// New returns a server for at most limit sockets, a quarter of them from one host. Each page is
// told build, so that it can reload after an update. origins are further hosts whose pages may
// connect.
func New(answer Responder, build string, origins []string, limit int, log *slog.Logger) *Sockets {
	ctx, cancel := context.WithCancel(context.Background())
	s := &Sockets{
		respond: answer,
		build:   build,
		origins: origins,
		log:     log,
		limits:  defaultLimits(),
		ctx:     ctx,
		cancel:  cancel,
		perHost: map[string]int{},
	}
	s.limits.maxSockets = limit
	return s
}

// Shutdown tells every page to come back later, and waits until the sockets
// are closed or ctx ends.
func (s *Sockets) Shutdown(ctx context.Context) error {
	s.mu.Lock()
	s.cancel()
	s.mu.Unlock()
	done := make(chan struct{})
	go func() { // ends with the last socket, whose writes have a limit
		s.wg.Wait()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Subscription connects a socket to a classroom. The socket sends the messages in the mailboxes, and
// passes what the page sends to the classroom to OnMessage. The zero value is no classroom.
type Subscription struct {
	Steps, Tallies, Tabs, Dismissals Mailbox
	OnMessage                        func(said json.RawMessage)
}

// Conn is the socket of a page, for a program that visits a classroom. It writes Text.
type Conn = websocket.Conn

// Text is the kind of message that a page sends.
const Text = websocket.MessageText

// ServeHTTP accepts a WebSocket, and serves it until it is closed.
func (s *Sockets) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.Serve(w, r, Subscription{}) }

// socket is the connection of one page.
type socket struct {
	http.ResponseWriter
	subscription Subscription
	page         *http.Request // with which the page asked for the socket
	conn         net.Conn
	ws           *websocket.Conn
	kind         websocket.MessageType
	encode       func(head any, html []byte) []byte
	replies      Mailbox // answers to the page
}

// Hijack implements [http.Hijacker]. In a classroom it enlarges the write buffer: with the default of 4
// KB, a step takes two or three system calls.
func (s *socket) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	c, b, err := http.NewResponseController(s.ResponseWriter).Hijack()
	if err == nil && s.subscription.Steps != nil {
		b.Writer = bufio.NewWriterSize(c, stepBufferSize)
	}
	s.conn = c
	return c, b, err
}

// Serve is like ServeHTTP, for a page that may be in a classroom. There, each fragment is deflated once for all
// pages. Elsewhere the socket compresses each answer separately, because keeping the context of earlier answers
// would cost 1.2 MB for every open socket.
func (s *Sockets) Serve(w http.ResponseWriter, r *http.Request, a Subscription) {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	if !s.acquireSlot(host) {
		w.Header().Set("Retry-After", "15")
		http.Error(w, "This server has too many live pages. The page works without being live.", http.StatusServiceUnavailable)
		return
	}
	defer s.releaseSlot(host)
	p := &socket{
		ResponseWriter: w,
		subscription:   a,
		page:           r,
		kind:           websocket.MessageText,
		encode:         EncodeMessage,
		replies:        NewMailbox(),
	}
	compression := websocket.CompressionNoContextTakeover
	if a.Steps != nil || isWebKit(r.UserAgent()) {
		p.kind = websocket.MessageBinary
		compression = websocket.CompressionDisabled
		p.encode = func(head any, html []byte) []byte { return EncodeMessage(head, s.deflater.Deflate(html)) }
	}
	options := &websocket.AcceptOptions{OriginPatterns: s.origins, CompressionMode: compression}
	var err error
	if p.ws, err = websocket.Accept(p, r, options); err != nil {
		s.log.Debug("no socket", "err", err) // Accept has written the error response
		return
	}
	defer p.ws.CloseNow()
	p.ws.SetReadLimit(maxMessage)
	// ctx is not derived from s.ctx, because a cancelled read closes the socket without a close message.
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	if s.build != "" {
		p.replies.Put(p.encode(responseHeader{Build: s.build}, nil))
	}
	requests := make(chan request, maxQueued)
	var loops sync.WaitGroup
	loops.Go(func() {
		defer cancel()
		s.writeLoop(ctx, p)
	})
	loops.Go(func() {
		defer close(requests)
		defer cancel()
		readLoop(ctx, p, requests)
	})
	s.answerLoop(ctx, p, requests)
	loops.Wait()
}

// isWebKit reports whether a user agent is Safari or a browser on iOS. These browsers are reported to drop a socket
// when a permessage-deflate message comes in several frames, which is how the library sends it. So they get their
// steps as pages in a classroom do: deflated by us, in one frame.
func isWebKit(userAgent string) bool {
	const chromium = "AppleWebKit/537.36" // the version that it has claimed since its fork
	return strings.Contains(userAgent, "AppleWebKit/") && !strings.Contains(userAgent, chromium)
}

func (s *Sockets) acquireSlot(host string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ctx.Err() != nil || s.total >= s.limits.maxSockets || s.perHost[host] >= max(1, s.limits.maxSockets/4) {
		return false
	}
	s.total++
	s.perHost[host]++
	s.wg.Add(1)
	return true
}

// Count returns the number of open sockets.
func (s *Sockets) Count() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.total
}

func (s *Sockets) releaseSlot(host string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.total--
	s.perHost[host]--
	if s.perHost[host] == 0 {
		delete(s.perHost, host)
	}
	s.wg.Done()
}

// request is a message from a page: an address, and an ID that the response repeats.
type request struct {
	ID  int64  `json:"id"`
	URL string `json:"url"`
	// Closed has the IDs of the tabs and menus that the answer may leave out.
	Closed []string `json:"closed"`
	// Classroom is a message to the page's classroom. A request with one has no address.
	Classroom json.RawMessage `json:"room"`
}

type closedKey struct{}

// Closed returns the IDs of the parts that a [Responder] may leave out.
func Closed(ctx context.Context) []string {
	ids, _ := ctx.Value(closedKey{}).([]string)
	return ids
}

// responseHeader is the first line of an answer; the fragment follows.
type responseHeader struct {
	ID     int64  `json:"id"`
	URL    string `json:"url"`
	Status int    `json:"status"`
	Build  string `json:"build,omitempty"` // of the server
}

// readLoop queues the messages of the page until the socket is closed. It leaves the answers to answerLoop so that
// it can keep reading: only a read receives a pong, or notices that the page has left.
func readLoop(ctx context.Context, p *socket, requests chan<- request) {
	limit := rate.NewLimiter(messagesPerSecond, messageBurst)
	for {
		kind, text, err := p.ws.Read(ctx)
		if err != nil {
			return
		}
		var q request
		isJSON := kind == websocket.MessageText && json.Unmarshal(text, &q) == nil
		isForClassroom := q.Classroom != nil && p.subscription.OnMessage != nil
		if !isJSON || q.URL == "" && !isForClassroom {
			p.ws.Close(websocket.StatusUnsupportedData, `a message is {"id":1,"url":"/s/…"}`)
			return
		}
		if limit.Wait(ctx) != nil {
			return
		}
		select {
		case requests <- q:
		case <-ctx.Done():
			return
		}
	}
}

// answerLoop handles the requests in their order. After ctx has ended, it only passes on what the
// page has told its classroom.
func (s *Sockets) answerLoop(ctx context.Context, p *socket, requests <-chan request) {
	for q := range requests {
		if q.URL == "" {
			p.subscription.OnMessage(q.Classroom)
		} else if ctx.Err() == nil {
			a := s.respond(context.WithValue(ctx, closedKey{}, q.Closed), p.page, q.URL)
			p.replies.Put(p.encode(responseHeader{q.ID, a.URL, a.Status, s.build}, a.HTML))
		}
	}
}

// writeLoop sends what is in the mailboxes, and pings, until ctx ends. A reader that is slow or
// gone is dropped.
func (s *Sockets) writeLoop(ctx context.Context, p *socket) {
	ping := time.NewTicker(s.limits.ping)
	defer ping.Stop()
	// One timer limits all writes, because a context for each message took a tenth of the time to send it.
	// The timer closes the network connection, because closing the WebSocket would wait for the page's answer.
	late := time.AfterFunc(s.limits.write, func() { _ = p.conn.Close() })
	defer late.Stop()
	for {
		late.Stop()
		var b []byte
		select {
		case <-ctx.Done():
			return
		case <-s.ctx.Done():
			late.Reset(s.limits.goodbye) // Close waits for the page's answer; one that is stuck gets no more time
			p.ws.Close(websocket.StatusGoingAway, "the server ends; come back")
			return
		case b = <-p.replies:
		case b = <-p.subscription.Steps:
		case b = <-p.subscription.Tallies:
		case b = <-p.subscription.Tabs:
		case b = <-p.subscription.Dismissals:
		case <-ping.C:
			late.Reset(s.limits.pong)
			if p.ws.Ping(ctx) != nil {
				return
			}
			if p.subscription.Steps == nil {
				continue
			}
			b = []byte(`{"room":{}}` + "\n") // a page that only listens needs a message to know that it is connected
		}
		late.Reset(s.limits.write)
		if p.ws.Write(ctx, p.kind, b) != nil {
			return
		}
	}
}

// Mailbox holds only the newest message for a page. Each message is a whole state, so a slow page
// can skip older ones.
type Mailbox chan []byte

// NewMailbox returns an empty mailbox. The zero value never has a message.
func NewMailbox() Mailbox { return make(Mailbox, 1) }

// Put replaces the message that waits in the mailbox. It never blocks.
func (m Mailbox) Put(b []byte) {
	for {
		select {
		case m <- b:
			return
		default:
		}
		select {
		case <-m:
		default:
		}
	}
}

// EncodeMessage returns a line with the header as JSON, followed by the fragment.
func EncodeMessage(head any, html []byte) []byte {
	first, err := json.Marshal(head)
	if err != nil {
		panic(err) // encoding numbers and strings cannot fail
	}
	return append(append(first, '\n'), html...)
}
