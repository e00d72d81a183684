// Package live answers addresses on a WebSocket with what GET of them answers.
//
// It imports nhooyr.io/websocket, the module that this project was asked to
// use. The module lives on as github.com/coder/websocket with the same API, so
// a change is this one line; nothing else in the program knows of it.
package live

//lint:file-ignore SA1019 the deprecated path is chosen on purpose, see above

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/klauspost/compress/flate"
	"golang.org/x/time/rate"
	"nhooyr.io/websocket"
)

// Usual is how many sockets a server keeps, unless somebody says that it has to have more.
const Usual = 2000

// Limits of a socket.
const (
	maxMessage = 16 << 10 // bytes; an address has at most 12,000 characters
	perSecond  = 20       // messages that are answered; more have to wait
	burst      = 40
	wholeStep  = 16 << 10 // bytes of a compressed step that are sent in one piece
)

// limits are those that a test makes small.
type limits struct {
	all                        int // sockets; a host may have a quarter of them
	write, ping, pong, goodbye time.Duration
}

func usual() limits {
	return limits{all: Usual, write: 5 * time.Second, ping: 20 * time.Second, pong: 10 * time.Second, goodbye: time.Second}
}

// Answer is what an address gives.
type Answer struct {
	Status int    // as of GET
	URL    string // where redirects have led
	HTML   []byte // the fragment; nil when the address gives no step page
}

// Answerer gives what an address answers to the page that has made the request
// for the socket.
type Answerer func(ctx context.Context, page *http.Request, address string) Answer

// Sockets answers on any number of sockets until Shutdown.
type Sockets struct {
	answer  Answerer
	build   string // tells the server from others; empty: nobody asks
	origins []string
	log     *slog.Logger
	limits  limits
	packer  Packer

	ctx    context.Context
	cancel context.CancelFunc
	mu     sync.Mutex
	open   map[string]int // by the visitor's host
	all    int
	wg     sync.WaitGroup
}

// New makes Sockets that answers with a function. build is told to each page, first
// and with each answer: one that another build has made knows that it is out of date.
// origins are the hosts of pages that may open a socket, beside the one that is asked.
// most is how many there may be; a quarter of them from one host, since a class may sit
// behind one address.
func New(answer Answerer, build string, origins []string, most int, log *slog.Logger) *Sockets {
	ctx, cancel := context.WithCancel(context.Background())
	s := &Sockets{answer: answer, build: build, origins: origins, log: log, limits: usual(), ctx: ctx, cancel: cancel, open: map[string]int{}}
	s.limits.all = most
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

// Aside is what a socket has to do beside answering addresses: it sends what is put into
// the mailboxes, each a Message, and has what a page says in "room" heard. The zero
// value is nothing.
type Aside struct {
	Steps, Tallies Mailbox
	Hear           func(said json.RawMessage)
}

// Conn is the socket of a page, for a program that visits a room. It writes Text.
type Conn = websocket.Conn

// Text is the kind of message that a page sends.
const Text = websocket.MessageText

// Dial opens a socket. If the server refuses it, answer says why.
func Dial(ctx context.Context, address string, client *http.Client, header http.Header) (c *Conn, answer *http.Response, err error) {
	if c, answer, err = websocket.Dial(ctx, address, &websocket.DialOptions{HTTPClient: client, HTTPHeader: header}); err == nil {
		c.SetReadLimit(-1)
	}
	return c, answer, err
}

// ServeHTTP takes a socket and stays until it is closed.
func (s *Sockets) ServeHTTP(w http.ResponseWriter, r *http.Request) { s.Serve(w, r, Aside{}) }

// socket is that of one page.
type socket struct {
	http.ResponseWriter
	aside  Aside
	page   *http.Request // with which the page asked for the socket
	conn   net.Conn
	framed *websocket.Conn
	kind   websocket.MessageType
	encode func(head any, html []byte) []byte
	own    Mailbox // answers to the page
}

// Hijack is that of http.Hijacker. In a room a step is sent in one piece. With the usual buffer
// of 4 KB it is two or three, and each costs as much.
func (p *socket) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	c, b, err := http.NewResponseController(p.ResponseWriter).Hijack()
	if err == nil && p.aside.Steps != nil {
		b.Writer = bufio.NewWriterSize(c, wholeStep)
	}
	p.conn = c
	return c, b, err
}

// Serve is ServeHTTP for a page that is in a room. There each fragment is deflated once for all
// pages. Elsewhere the socket compresses each answer by itself: to remember those before it
// would cost 1.2 MB for every open socket.
func (s *Sockets) Serve(w http.ResponseWriter, r *http.Request, a Aside) {
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	if !s.enter(host) {
		w.Header().Set("Retry-After", "15")
		http.Error(w, "This server has too many live pages. The page works without being live.", http.StatusServiceUnavailable)
		return
	}
	defer s.leave(host)
	p := &socket{ResponseWriter: w, aside: a, page: r, kind: websocket.MessageText, encode: Message, own: NewMailbox()}
	compression := websocket.CompressionNoContextTakeover
	if a.Steps != nil {
		p.kind, compression = websocket.MessageBinary, websocket.CompressionDisabled
		p.encode = func(head any, html []byte) []byte { return Message(head, s.packer.Deflate(html)) }
	}
	var err error
	if p.framed, err = websocket.Accept(p, r, &websocket.AcceptOptions{OriginPatterns: s.origins, CompressionMode: compression}); err != nil {
		s.log.Debug("no socket", "err", err) // Accept has answered
		return
	}
	defer p.framed.CloseNow()
	p.framed.SetReadLimit(maxMessage)
	// Not a child of s.ctx: a read whose context ends hangs up without a word.
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	if s.build != "" {
		p.own.Put(p.encode(head{Build: s.build}, nil))
	}
	var writer sync.WaitGroup
	writer.Go(func() {
		defer cancel()
		s.write(ctx, p)
	})
	s.read(ctx, p)
	cancel()
	writer.Wait()
}

func (s *Sockets) enter(host string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ctx.Err() != nil || s.all >= s.limits.all || s.open[host] >= max(1, s.limits.all/4) {
		return false
	}
	s.all++
	s.open[host]++
	s.wg.Add(1)
	return true
}

// Open returns the number of open sockets.
func (s *Sockets) Open() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.all
}

func (s *Sockets) leave(host string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.all--
	if s.open[host]--; s.open[host] == 0 {
		delete(s.open, host)
	}
	s.wg.Done()
}

// request is a message of a page: an address, and a number that comes back.
type request struct {
	ID  int64  `json:"id"`
	URL string `json:"url"`
	// Room is said to the room that the page is in; such a message has no address.
	Room json.RawMessage `json:"room"`
}

// head is the first line of an answer; the fragment follows.
type head struct {
	ID     int64  `json:"id"`
	URL    string `json:"url"`
	Status int    `json:"status"`
	Build  string `json:"build,omitempty"` // of the server
}

// read answers the messages in their order until the socket is closed.
func (s *Sockets) read(ctx context.Context, p *socket) {
	limit := rate.NewLimiter(perSecond, burst)
	for {
		kind, text, err := p.framed.Read(ctx)
		if err != nil {
			return
		}
		var q request
		if kind != websocket.MessageText || json.Unmarshal(text, &q) != nil || q.URL == "" && (q.Room == nil || p.aside.Hear == nil) {
			p.framed.Close(websocket.StatusUnsupportedData, `a message is {"id":1,"url":"/s/…"}`)
			return
		}
		if limit.Wait(ctx) != nil {
			return
		}
		if q.URL == "" {
			p.aside.Hear(q.Room)
			continue
		}
		a := s.answer(ctx, p.page, q.URL)
		p.own.Put(p.encode(head{q.ID, a.URL, a.Status, s.build}, a.HTML))
	}
}

// write sends what is in the mailboxes, and pings, until ctx ends. A reader that is slow or
// gone is dropped.
func (s *Sockets) write(ctx context.Context, p *socket) {
	ping := time.NewTicker(s.limits.ping)
	defer ping.Stop()
	// One timer for all messages: a context for each took a tenth of what it takes to send one.
	// It closes the connection, since closing the socket waits for the page.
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
			p.framed.Close(websocket.StatusGoingAway, "the server ends; come back")
			return
		case b = <-p.own:
		case b = <-p.aside.Steps:
		case b = <-p.aside.Tallies:
		case <-ping.C:
			late.Reset(s.limits.pong)
			if p.framed.Ping(ctx) != nil {
				return
			}
			if p.aside.Steps == nil {
				continue
			}
			b = []byte(`{"room":{}}` + "\n") // who only listens cannot tell silence from a lost connection
		}
		late.Reset(s.limits.write)
		if p.framed.Write(ctx, p.kind, b) != nil {
			return
		}
	}
}

// Mailbox holds the newest message for a page that reads slowly: each is a whole
// state, so an older one is not missed.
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

// Message is what a socket sends: a head as JSON on a line of its own, and a fragment; in a
// room that is deflated.
func Message(head any, html []byte) []byte {
	first, err := json.Marshal(head)
	if err != nil {
		panic(err) // heads hold numbers and strings
	}
	return append(append(first, '\n'), html...)
}

// Packer deflates fragments for pages in a room. A socket would compress a message for each
// page that gets it; this is done once for all of them. The zero value is ready.
type Packer struct {
	writers sync.Pool // a new one takes ten times as long as a fragment
}

// Deflate makes a fragment smaller; nothing stays nothing.
func (p *Packer) Deflate(html []byte) []byte {
	if len(html) == 0 {
		return nil
	}
	w, _ := p.writers.Get().(*flate.Writer)
	if w == nil {
		w, _ = flate.NewWriter(nil, flate.DefaultCompression) // there is this level
	}
	defer p.writers.Put(w)
	var b bytes.Buffer
	w.Reset(&b)
	_, _ = w.Write(html) // a Buffer takes all
	_ = w.Close()
	return b.Bytes()
}
