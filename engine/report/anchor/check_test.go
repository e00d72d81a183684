package anchor_test

import (
	"strings"
	"testing"
	"testing/fstest"

	"interleave/engine/report/anchor"
)

const bufferFile = "hadoop-ozone/om/src/main/java/a/Buffer.java"

const buffer = `package a;
class Buffer {
  private static final Logger LOG = LoggerFactory.getLogger(Buffer.class);
  private int size;
  void add(Entry e) { synchronized (this) { entries.add(e); size++; notify(); } }
  void add(Entry e, long index) { if (index > last) { last = index; add(e); } }
  int size() { return size; }
  static class Daemon {
    void run() { while (running) { if (swap()) { flush(); } LOG.debug("flushed {} of {}", done, size); } }
  }
  void stop() { running = false; LOG.info("stopping after " + size); thread.interrupt(); thread.join(); }
}
`

const otherFile = "hadoop-hdds/common/src/main/java/a/Other.java"

const data = `# what a test names
ozone Buffer.add
  event add

ozone Buffer.add(Entry,long)
  rule add buffer.go

ozone Buffer.size
  guard blocksSize buffer.go

ozone Buffer.Daemon.run
  event flush
  log DEBUG Buffer: flushed {} of {}

ozone Buffer.stop
  event stop
  log INFO Buffer: stopping after {}

ozone Buffer.Daemon
  rule Daemon buffer.go
`

func files(source, other string) fstest.MapFS {
	return fstest.MapFS{
		bufferFile: {Data: []byte(source)},
		otherFile:  {Data: []byte(other)},
		"hadoop-ozone/om/src/test/java/a/Copy.java": {Data: []byte(strings.ReplaceAll(buffer, "Buffer", "Copy"))},
		"hadoop-ozone/om/target/a/Copy.java":        {Data: []byte(strings.ReplaceAll(buffer, "Buffer", "Copy"))},
	}
}

func tree(t *testing.T, source, other string) *anchor.Tree {
	t.Helper()
	opened, err := anchor.Open(anchor.Repositories()[0], files(source, other))
	if err != nil {
		t.Fatal(err)
	}
	return opened
}

// read is the data of the test, read from the source as it is.
func read(t *testing.T) []anchor.Anchor {
	t.Helper()
	all, err := anchor.Parse(data)
	if err != nil {
		t.Fatal(err)
	}
	for i, a := range all {
		if all[i], err = tree(t, buffer, "class Other { }").Read(a, "0123456789ab"); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

// said is what a tree says of each use, one a line.
func said(t *testing.T, source, other string) string {
	t.Helper()
	var out strings.Builder
	for _, a := range read(t) {
		found, err := tree(t, source, other).Check(a)
		if err != nil {
			t.Fatal(err)
		}
		for i, u := range a.Uses {
			if found[i].State != anchor.There {
				kind, _, _ := strings.Cut(u.String(), " ")
				finding := strings.ReplaceAll(found[i].String(), "src/main/java/a/", "")
				out.WriteString(a.Name + ": " + kind + ": " + finding + "\n")
			}
		}
	}
	return out.String()
}

// change is a source with one thing done to it, which must be there to be done.
func change(t *testing.T, source, old, now string) string {
	t.Helper()
	if strings.Count(source, old) != 1 {
		t.Fatalf("the source has %q %d times, want once", old, strings.Count(source, old))
	}
	return strings.Replace(source, old, now, 1)
}

const daemonRun = `    void run() { while (running) { if (swap()) { flush(); } LOG.debug("flushed {} of {}", done, size); } }
`

func TestCheck(t *testing.T) {
	empty := "class Other { }"
	callsTell := change(t, buffer, `LOG.info("stopping after " + size);`, "tell();")
	for _, c := range []struct{ name, source, other, want string }{
		{name: "as read", source: buffer, other: empty, want: ""},
		{
			name:   "comments, space and annotations",
			source: change(t, buffer, "  void stop() {", "  /** stop } */\n  @Override\n  void  stop( ) {"),
			other:  empty,
			want:   "",
		},
		{
			name:   "renamed",
			source: change(t, buffer, "void stop()", "void halt()"),
			other:  empty,
			want:   "Buffer.stop: event: moved to hadoop-ozone/om/Buffer.java Buffer.halt\nBuffer.stop: log: moved to hadoop-ozone/om/Buffer.java Buffer.halt\n",
		},
		{
			name:   "moved to another class",
			source: change(t, buffer, daemonRun, ""),
			other:  "class Other { static final Logger LOG = LoggerFactory.getLogger(Buffer.class);\n" + daemonRun + "}",
			want:   "Buffer.Daemon.run: event: moved to hadoop-hdds/common/Other.java Other.run\nBuffer.Daemon.run: log: moved to hadoop-hdds/common/Other.java Other.run\n",
		},
		{
			name:   "moved with another logger",
			source: change(t, buffer, daemonRun, ""),
			other:  "class Other { static final Logger LOG = LoggerFactory.getLogger(Other.class);\n" + daemonRun + "}",
			want:   "Buffer.Daemon.run: event: moved to hadoop-hdds/common/Other.java Other.run\nBuffer.Daemon.run: log: gone\n",
		},
		{
			name:   "its class in another file",
			source: "class Empty { }",
			other:  buffer,
			want: strings.ReplaceAll(
				"Buffer.add: event: FILE Buffer.add\nBuffer.add(Entry,long): rule: FILE Buffer.add\nBuffer.size: guard: FILE Buffer.size\nBuffer.Daemon.run: event: FILE Buffer.Daemon.run\nBuffer.Daemon.run: log: FILE Buffer.Daemon.run\n"+
					"Buffer.stop: event: FILE Buffer.stop\nBuffer.stop: log: FILE Buffer.stop\nBuffer.Daemon: rule: FILE Buffer.Daemon\n", "FILE", "moved to hadoop-hdds/common/Other.java"),
		},
		{
			name:   "edited",
			source: change(t, buffer, "running = false;", "running = 1 > 2;"),
			other:  empty,
			want:   "Buffer.stop: event: changed since\n",
		},
		{
			name:   "one overload edited",
			source: change(t, buffer, "index > last", "index >= last"),
			other:  empty,
			want:   "Buffer.add: event: changed since\nBuffer.add(Entry,long): rule: changed since\n",
		},
		{
			name:   "the other overload edited",
			source: change(t, buffer, "size++; ", ""),
			other:  empty,
			want:   "Buffer.add: event: changed since\n",
		},
		{
			name:   "deleted",
			source: change(t, buffer, "  void stop() { running = false; LOG.info(\"stopping after \" + size); thread.interrupt(); thread.join(); }\n", ""),
			other:  empty,
			want:   "Buffer.stop: event: gone\nBuffer.stop: log: gone\n",
		},
		{
			name:   "a short one deleted, and its like elsewhere",
			source: change(t, buffer, "  int size() { return size; }\n", ""),
			other:  "class Other { int size() { return size; } }",
			want:   "Buffer.size: guard: gone\n",
		},
		{
			name:   "deleted, and its like twice",
			source: change(t, buffer, daemonRun, ""),
			other:  "class Other { " + daemonRun + " class Deep {" + daemonRun + "} }",
			want:   "Buffer.Daemon.run: event: gone\nBuffer.Daemon.run: log: gone\n",
		},
		{
			name:   "a line's words",
			source: change(t, buffer, "flushed {} of {}", "flushed {} out of {}"),
			other:  empty,
			want:   "Buffer.Daemon.run: event: changed since\nBuffer.Daemon.run: log: gone\n",
		},
		{
			name:   "a line's level",
			source: change(t, buffer, "LOG.info", "LOG.warn"),
			other:  empty,
			want:   "Buffer.stop: event: changed since\nBuffer.stop: log: gone\n",
		},
		{
			name:   "a line in a method that it calls",
			source: change(t, callsTell, "  int size()", "  void tell() { LOG.info(\"stopping after {}\", size); }\n  int size()"),
			other:  empty,
			want:   "Buffer.stop: event: changed since\nBuffer.stop: log: moved to hadoop-ozone/om/Buffer.java Buffer.tell\n",
		},
		{
			name:   "what a class extends",
			source: change(t, buffer, "static class Daemon", "static class Daemon extends Thread"),
			other:  empty,
			want:   "Buffer.Daemon: rule: changed since\n",
		},
	} {
		if got := said(t, c.source, c.other); got != c.want {
			t.Errorf("%s:\n%swant\n%s", c.name, got, c.want)
		}
	}
}

// Open refuses a folder that is not a checkout of the given repository.
func TestOpen(t *testing.T) {
	for _, r := range anchor.Repositories() {
		if _, err := anchor.Open(r, fstest.MapFS{"src/A.java": {}}); err == nil || !strings.Contains(err.Error(), "no checkout of "+r.Title) {
			t.Errorf("opening an unrelated folder: got the error %v, want one with %q", err, "no checkout of "+r.Title)
		}
	}
	if _, err := anchor.Open(anchor.Repositories()[1], files(buffer, "")); err == nil {
		t.Error("Ozone's source is taken for Ratis'")
	}
}

// Read fails if an anchor names a missing or ambiguous declaration, or a log line that the source lacks.
func TestRead(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"gone", "ozone Buffer.halt\n  event halt\n", "no place"},
		{"two of the name", "ozone run\n  event run\n", "2 places"},
		{"another line", "ozone Buffer.stop\n  log INFO Buffer: stopping before {}\n", "it is gone"},
		{"another level", "ozone Buffer.stop\n  log WARN Buffer: stopping after {}\n", "it is gone"},
		{"another class's", "ozone Buffer.stop\n  log INFO Daemon: stopping after {}\n", "it is gone"},
		{"another overload", "ozone Buffer.add(int)\n  event add\n", "no place"},
	} {
		all, err := anchor.Parse(c.text)
		if err != nil {
			t.Fatal(err)
		}
		other := "class Other { void run() { } }"
		if _, err := tree(t, buffer, other).Read(all[0], "0123456789ab"); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: Read returned the error %v, want one with %q", c.name, err, c.want)
		}
	}
}

func TestParse(t *testing.T) {
	var out strings.Builder
	for _, a := range read(t) {
		out.WriteString("\n" + a.String())
	}
	again, err := anchor.Parse(out.String())
	if err != nil {
		t.Fatal(err)
	}
	var twice strings.Builder
	for _, a := range again {
		twice.WriteString("\n" + a.String())
	}
	if out.String() != twice.String() || len(again) != 6 {
		t.Errorf("%s is read as\n%s\nwant the same text, with 6 anchors; got %d", out.String(), twice.String(), len(again))
	}
	for _, bad := range []string{
		"ozone",
		"  event early\n",
		"ozone A.b\n  event\n",
		"ozone A.b\n  guard b\n",
		"ozone A.b\n  event b c.go\n",
		"ozone A.b\n  read 12 34\n",
		"ozone A.b\n  log info A: b\n",
		"ozone A.b\n  file A.class\n",
	} {
		if _, err := anchor.Parse(bad); err == nil || !strings.HasPrefix(err.Error(), "line ") {
			t.Errorf("Parse(%q) returned the error %v, want one that begins with the line number", bad, err)
		}
	}
}
