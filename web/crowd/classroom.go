package crowd

//lint:file-ignore SA1019 the module that web/internal/live uses, and says why

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"interleave/web/internal/live"
)

const (
	deliveryTimeout = 30 * time.Second      // for the slowest student
	minStepInterval = 50 * time.Millisecond // from one step to the next: a server makes quicker presenters wait
)

// These errors end a measurement before it begins.
var (
	ErrElsewhere = errors.New("it is not on this machine, and no other is tried")
	ErrFull      = errors.New("the server keeps no more live pages")
)

// classroom is one class on the server under test. Its first visitor is the presenter.
type classroom struct {
	server          *url.URL
	presenterNumber int    // number of the presenter among all visitors
	path            string // path of the classroom's page
	cookie          string // the presenter's cookie
	students        []student
	reading         *errgroup.Group

	currentStep     atomic.Pointer[presentedStep]
	waitingStudents atomic.Int64  // students who have not received the current step
	allReceived     chan struct{} // gets a value when the last one has received it
	steps           int
}

// presentedStep records when the presenter went to a step, and how to recognize its messages.
type presentedStep struct {
	since time.Time
	mark  []byte // occurs in the first line of the step's messages
}

// student records the delays and the bytes of the steps that one student has received.
type student struct {
	delays []time.Duration
	bytes  int64
}

// loopbackDialer returns the dialer of a visitor, which connects only to this machine. A server limits what each IP
// address may do, so on Linux each group of 30 visitors gets its own IPv4 loopback address.
func loopbackDialer(server *url.URL, visitor int) *net.Dialer {
	d := &net.Dialer{Control: func(_, to string, _ syscall.RawConn) error {
		if a, err := netip.ParseAddrPort(to); err != nil || !a.Addr().Unmap().IsLoopback() {
			return ErrElsewhere
		}
		return nil
	}}
	if runtime.GOOS == "linux" && !strings.Contains(server.Hostname(), ":") {
		host := visitor / 30
		d.LocalAddr = &net.TCPAddr{IP: net.IPv4(127, 1, byte(host/250), byte(1+host%250))}
	}
	return d
}

// visitorClient returns the client of a visitor.
func visitorClient(server *url.URL, visitor int) *http.Client {
	return &http.Client{
		Transport:     &http.Transport{DialContext: loopbackDialer(server, visitor).DialContext, DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
}

// newClassroom creates a classroom on the server by posting the form of the Share menu.
func newClassroom(p Plan, first int, reading *errgroup.Group) (*classroom, error) {
	server, err := url.Parse(p.Server)
	if err != nil || server.Scheme != "http" || server.Host == "" {
		return nil, fmt.Errorf("%q is no address of a server, like http://127.0.0.1:8080", p.Server)
	}
	a, err := visitorClient(server, first).PostForm(server.JoinPath("room").String(), url.Values{"link": {p.Steps[0]}})
	const windowsRefused = syscall.Errno(10061)
	if errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, windowsRefused) {
		return nil, fmt.Errorf("no server answers at %s: start one, or give the address of another", strings.TrimRight(p.Server, "/"))
	}
	if err != nil {
		return nil, fmt.Errorf("no room was made at %s: %w", server, err)
	}
	defer a.Body.Close()
	if a.StatusCode != http.StatusSeeOther || len(a.Cookies()) == 0 {
		return nil, fmt.Errorf("no room was made: %s answers %s", server, a.Status)
	}
	c := a.Cookies()[0]
	return &classroom{
		server:          server,
		presenterNumber: first,
		path:            a.Header.Get("Location"),
		cookie:          c.Name + "=" + c.Value,
		students:        make([]student, p.Students),
		reading:         reading,
		allReceived:     make(chan struct{}, 1),
	}, nil
}

// openSocket opens the socket of a page, and reads it in the background until the measurement ends. If f is nil, it
// opens the presenter's socket.
func (room *classroom) openSocket(ctx context.Context, visitor int, f *student) (*live.Conn, error) {
	at := *room.server
	at.Path = room.path + "/ws"
	at.RawQuery = "seen=1"
	header := http.Header{}
	if f == nil {
		header.Set("Cookie", room.cookie)
	}
	c, a, err := live.Dial(ctx, at.String(), visitorClient(room.server, room.presenterNumber+visitor), header)
	if a != nil && a.StatusCode == http.StatusServiceUnavailable {
		return nil, ErrFull
	}
	if err != nil {
		return nil, fmt.Errorf("nobody can enter a room: %w", err)
	}
	room.reading.Go(func() error {
		defer c.CloseNow()
		begin := make([]byte, 1024)
		var counted *presentedStep // the server sends a step again when its search has ended; count it once
		for {
			_, message, err := c.Reader(ctx)
			if err != nil && (f == nil || ctx.Err() != nil) { // a presenter gets the error with its next step
				return nil
			}
			if err != nil {
				return fmt.Errorf("a follower of %s is out: %w", room.path, err)
			}
			n, _ := io.ReadFull(message, begin)
			rest, err := io.Copy(io.Discard, message)
			now := room.currentStep.Load()
			isNewForStudent := err == nil && f != nil && now != counted
			if isNewForStudent && bytes.Contains(begin[:n], now.mark) {
				counted = now
				f.delays = append(f.delays, time.Since(now.since))
				f.bytes += int64(n) + rest
				if room.waitingStudents.Add(-1) == 0 {
					room.allReceived <- struct{}{}
				}
			}
		}
	})
	return c, nil
}

// presentUntil steps through the plan's addresses until the given time.
func (room *classroom) presentUntil(ctx context.Context, p Plan, until time.Time) error {
	c, err := room.openSocket(ctx, 0, nil)
	if err != nil {
		return err
	}
	// On a busy machine, opening the socket can take all the time. There must still be a step to measure.
	for revision := 1; revision == 1 || time.Now().Before(until); revision++ {
		next := time.After(max(p.Every, minStepInterval))
		if err := room.showStepAndWait(ctx, c, revision, p.Steps[revision%len(p.Steps)]); err != nil {
			return err
		}
		select {
		case <-next:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

// showStepAndWait sends an address as the presenter, and waits until every student has received
// it.
func (room *classroom) showStepAndWait(ctx context.Context, c *live.Conn, revision int, address string) error {
	room.waitingStudents.Store(int64(len(room.students)))
	room.currentStep.Store(&presentedStep{time.Now(), fmt.Appendf(nil, `"room":{"revision":%d}`, revision+1)})
	if err := c.Write(ctx, live.Text, fmt.Appendf(nil, `{"room":{"seen":%d,"step":%q}}`, revision, address)); err != nil {
		return fmt.Errorf("the presenter of %s is out: %w", room.path, err)
	}
	select {
	case <-room.allReceived:
		room.steps++
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(deliveryTimeout):
		waiting := room.waitingStudents.Load()
		return fmt.Errorf("after %v %d of %d followers of %s do not have a step", deliveryTimeout, waiting, len(room.students), room.path)
	}
}
