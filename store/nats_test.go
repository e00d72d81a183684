//go:build long

package store_test

import (
	"errors"
	"log/slog"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"interleave/store"
	"interleave/store/storetest"
)

// TestAddressOfTheManual uses the line of deployment.md with a cluster that asks for a password.
// In the second round the first server of the address refuses connections.
func TestAddressOfTheManual(t *testing.T) {
	manual, err := os.ReadFile("../docs/deployment.md")
	must(t, err)
	line := regexp.MustCompile(`VIZ_STORE='(.*)'`).FindSubmatch(manual)
	if line == nil {
		t.Fatal("the manual has no address")
	}
	cluster := storetest.ClusterWithLogin(t, 3, "viz", "PASSWORD")
	host := func(i int) string { return strings.TrimPrefix(cluster[i].URL, "nats://") }
	for _, first := range []string{host(0), storetest.Refusing(t)} {
		address := strings.NewReplacer("nats-1:4222", first, "nats-2:4222", host(1), "nats-3:4222", host(2)).Replace(string(line[1]))
		if strings.Count(address, "127.0.0.1:") != strings.Count(address, ",")+1 {
			t.Fatalf("%s has a server that is not of this test", address)
		}
		s := connect(t, address)
		l := store.Link{Address: "/s/hdds-17458"}
		wantLink(t, s, put(t, s, l), l, nil)
	}
}

func TestNoErrorHasASecret(t *testing.T) {
	guarded := strings.TrimPrefix(storetest.StartWith(t, `authorization { token: "right" }`).URL, "nats://")
	connect(t, "nats://right@"+guarded)
	for _, host := range []string{storetest.Refusing(t), guarded} {
		for _, login := range []string{
			"s3cret",
			"s3cret:",
			"me:s3cret",
			"me:s3cret%zz",
			"s3cret,s3cret",
			"s3cret?s3cret",
			"s3cret/s3cret",
			"s3cret#s3cret",
			"me:s3cret s3cret",
		} {
			_, err := store.Connect("nats://"+login+"@"+host+","+host, slog.New(slog.DiscardHandler))
			if err == nil || strings.Contains(err.Error(), "s3cret") {
				t.Errorf("with the login %s the error is %v, want an error without the secret", login, err)
			}
		}
	}
}

func TestNamesTheSpaceThatNATSNeeds(t *testing.T) {
	var log strings.Builder
	s, err := store.Connect(storetest.StartWith(t, "jetstream { max_file_store: 1GB }").URL, slog.New(slog.NewTextHandler(&log, nil)))
	must(t, err)
	defer s.Close()
	err = s.SaveFiles(t.Context(), someID, someFiles)
	if !errors.Is(err, store.ErrNoSpace) || !errors.Is(s.Trouble(), store.ErrNoSpace) || !strings.Contains(log.String(), "1344 MiB") {
		t.Errorf("the error is %v, the trouble %v, and the log has %q; want %v twice, and 1344 MiB in the log",
			err, s.Trouble(), &log, store.ErrNoSpace)
	}
	put(t, s, store.Link{Address: "/s/hdds-17458"})
	wantSaved(t, connect(t, storetest.StartWith(t, "jetstream { max_file_store: 1344MB }").URL), someID, someFiles)
	tooSmall := storetest.StartWith(t, "jetstream { max_file_store: 100MB }")
	if _, err := store.Connect(tooSmall.URL, slog.New(slog.DiscardHandler)); !errors.Is(err, store.ErrNoSpace) {
		t.Errorf("without room for links the error is %v, want %v", err, store.ErrNoSpace)
	}
}

// jetStream returns a client of its own, with which a test acts as the operator of NATS.
func jetStream(t *testing.T, url string) jetstream.JetStream {
	t.Helper()
	conn, err := nats.Connect(url)
	must(t, err)
	t.Cleanup(conn.Close)
	js, err := jetstream.New(conn)
	must(t, err)
	return js
}

// fileStream returns the stream that has the opened files of a server.
func fileStream(t *testing.T, url string) (jetstream.JetStream, jetstream.Stream) {
	t.Helper()
	js := jetStream(t, url)
	stream, err := js.Stream(t.Context(), "OBJ_interleave-files")
	must(t, err)
	return js, stream
}

const allChunks = "$O.interleave-files.C.>"

func TestSweepsOldChunksWithoutObject(t *testing.T) {
	server := storetest.Start(t)
	s := connect(t, server.URL)
	wantSaved(t, s, "aaaaaaaa", someFiles)
	js, stream := fileStream(t, server.URL)
	_, err := js.Publish(t.Context(), "$O.interleave-files.C.orphan", []byte("of the slower of two uploads"))
	must(t, err)
	wantCopies := func(want int) {
		t.Helper()
		info, err := stream.Info(t.Context(), jetstream.WithSubjectFilter(allChunks))
		must(t, err)
		if len(info.State.Subjects) != want {
			t.Errorf("the chunks are %v, want those of %d files", info.State.Subjects, want)
		}
	}
	wantSaved(t, s, "bbbbbbbb", someFiles)
	wantCopies(3) // young chunks may be of an upload under way
	s.SweepAtOnce()
	must(t, s.RemoveFiles("bbbbbbbb"))
	wantCopies(1)
	if _, err := s.Files(t.Context(), "aaaaaaaa"); err != nil {
		t.Error(err)
	}
}

func TestRepairsLostChunks(t *testing.T) {
	server := storetest.Start(t)
	s := connect(t, server.URL)
	wantSaved(t, s, someID, someFiles)
	put(t, s, store.Link{Address: "/s/file-" + someID})
	_, stream := fileStream(t, server.URL)
	must(t, stream.Purge(t.Context(), jetstream.WithPurgeSubject(allChunks)))
	if r, err := s.CheckShared(); err != nil || r != (store.Report{Whole: 1, DamagedFiles: 1}) {
		t.Errorf("CheckShared reports %+v, %v; want 1 whole link, 1 damaged file and nothing else", r, err)
	}
	wantSaved(t, s, someID, someFiles)
}

// TestOutlivesRefusedLogins lets the server refuse the login five times before it accepts it again.
// No refusal is a warning twice.
func TestOutlivesRefusedLogins(t *testing.T) {
	server := storetest.StartWith(t, `authorization { token: "right" }`)
	refusals := make(chan string, 100)
	log := slog.New(slog.NewTextHandler(writerFunc(func(line []byte) {
		if strings.Contains(strings.ToLower(string(line)), "authorization") {
			select {
			case refusals <- string(line):
			default:
			}
		}
	}), &slog.HandlerOptions{Level: slog.LevelDebug}))
	s, err := store.Connect(strings.Replace(server.URL, "//", "//right@", 1), log)
	must(t, err)
	defer s.Close()
	server.Reconfigure(`authorization { token: "other" }`)
	warned := map[string]bool{}
	for range 5 {
		select {
		case line := <-refusals:
			_, warning, isWarning := strings.Cut(line, "level=WARN")
			if isWarning && warned[warning] {
				t.Errorf("the log repeats a warning, want each only once: %s", warning)
			}
			warned[warning] = true
		case <-time.After(time.Minute):
			t.Fatal("the store has given up")
		}
	}
	server.Reconfigure(`authorization { token: "right" }`)
	for end := time.Now().Add(time.Minute); s.Err() != nil; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatal("the store does not come back")
		}
	}
}

type writerFunc func([]byte)

func (f writerFunc) Write(b []byte) (int, error) {
	f(b)
	return len(b), nil
}
