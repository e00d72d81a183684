//go:build long

package store_test

import (
	"errors"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"interleave/store"
	"interleave/store/storetest"
)

// TestBusyKey checks that each kind of write waits for a busy key, and that a real conflict is still refused.
func TestBusyKey(t *testing.T) {
	url := storetest.Start(t).URL
	s := connect(t, url)
	answerBusy(t, url, func(write int) bool { return write%3 != 0 })

	first, err := s.PutClassroom("abcdefgh", store.Classroom{Address: "/s/1", Ends: time.Now().Add(time.Hour)})
	if err != nil {
		t.Fatalf("creating a classroom: %v", err)
	}
	if _, err := s.PutClassroom("abcdefgh", first); err != nil {
		t.Fatalf("replacing the current version: %v", err)
	}
	if _, err := s.PutClassroom("abcdefgh", first); !errors.Is(err, store.ErrChanged) {
		t.Errorf("replacing an old version: %v, want %v", err, store.ErrChanged)
	}
	s.SetNow(func() time.Time { return first.Ends.AddDate(1, 0, 0) })
	must(t, s.ForgetClassrooms())
	if left := s.Keys("r/"); len(left) != 0 {
		t.Errorf("a year after the classroom has ended, the store has %v, want no key of a classroom", left)
	}
}

// TestKeyStaysBusy checks that a write times out, and does not report a conflict.
func TestKeyStaysBusy(t *testing.T) {
	url := storetest.Start(t).URL
	s := connect(t, url)
	s.AnswerWithin(200 * time.Millisecond)
	answerBusy(t, url, func(int) bool { return true })
	if _, err := s.PutClassroom("abcdefgh", store.Classroom{Address: "/s/1"}); !errors.Is(err, store.ErrAway) {
		t.Errorf("got %v, want %v", err, store.ErrAway)
	}
}

// answerBusy intercepts the bucket's writes, and counts them from 1. If isBusy selects a write, it answers as a
// cluster does while an earlier write of the key is in flight. It forwards the other writes to the bucket.
func answerBusy(t *testing.T, url string, isBusy func(write int) bool) {
	t.Helper()
	const (
		writes    = "$KV.interleave.>"
		forwarded = "forwarded."
		busy      = `{"error":{"code":400,"err_code":10164,"description":"wrong last sequence"}}`
	)
	js := jetStream(t, url)
	config := streamConfig(t, js, "interleave")
	config.Subjects = []string{forwarded + writes}
	config.SubjectTransform = &jetstream.SubjectTransformConfig{Source: forwarded + writes, Destination: writes}
	_, err := js.UpdateStream(t.Context(), config)
	must(t, err)

	count := 0
	_, err = js.Conn().Subscribe(writes, func(m *nats.Msg) {
		count++
		if isBusy(count) {
			_ = m.Respond([]byte(busy))
			return
		}
		m.Subject = forwarded + m.Subject
		_ = js.Conn().PublishMsg(m)
	})
	must(t, err)
	must(t, js.Conn().Flush())
}
