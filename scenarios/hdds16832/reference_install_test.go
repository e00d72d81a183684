package hdds16832_test

import (
	"slices"
	"strings"
)

func (r *reference) doInstall(key, x string) bool {
	o := r.om[x]
	want := map[string]string{"in": "queued", "if": "failed", "rl": "downloaded"}[key]
	if o.state != "UP" || o.install != want {
		return false
	}
	switch key {
	case "in":
		r.download(x)
	case "if":
		o.install = "idle"
		o.tries++
		o.lines++
	case "rl":
		l := r.leader()
		if l == "" || l == x || !r.talks(l, x) || !r.sends(l, x) || !r.lacks(r.om[l], o) {
			return false // nobody asks for it
		}
		o.accept(r.om[l].term)
		r.reset(x, o.checkpoint)
		o.install = "SNAPSHOT_INSTALLED"
		o.checkpoint = 0
	}
	return true
}

func (r *reference) download(x string) {
	o := r.om[x]
	src := r.om[o.source]
	handled := strings.HasSuffix(r.set[x], "null-check") || r.set[x] == "catch-all"
	switch {
	case o.provider != nil && !o.provider[o.source] && !handled:
		o.install = "failed" // of a NullPointerException
	case o.provider == nil || !o.provider[o.source] || !r.talks(o.source, x) || src.role != "LEADER":
		o.install = "SNAPSHOT_UNAVAILABLE"
		o.tries++
		o.lines++
	case src.db <= o.applied:
		o.install = "SNAPSHOT_UNAVAILABLE"
		o.tries++
	default:
		o.install = "downloaded"
		o.checkpoint = src.db
		o.db = src.db
		o.applied = src.db
	}
}

// reset: the log begins after entry i.
func (r *reference) reset(x string, i int) {
	o := r.om[x]
	o.log = slices.Clone(r.newest().log[:i])
	o.commit = i
	o.snap = i
	o.purge = i
	r.sawThrough(o, i)
}

func (r *reference) sawThrough(o *refOM, i int) {
	for k := o.everConf + 1; k <= i; k++ {
		if o.log[k-1].ring != "" {
			o.everConf = k
		}
	}
}

func (r *reference) crash(x string) bool {
	o := r.om[x]
	for _, n := range r.names {
		if r.om[n].state == "DOWN" && r.set["cut"] == "off" {
			return false
		}
	}
	if o.state != "UP" || r.changing() {
		return false
	}
	o.state = "DOWN"
	o.role = "FOLLOWER"
	o.commit = 0
	o.applied = o.db
	o.install = "idle"
	o.provider = nil
	o.peers = refSet()
	o.raft = refSet()
	return true
}

func (r *reference) restart(x string) {
	o := r.om[x]
	r.start(x, false)
	if refShared(o, r.newest()) < o.db {
		r.reset(x, o.db)
	}
	o.commit = o.db
	o.applied = o.db
	r.sawThrough(o, o.db)
}
