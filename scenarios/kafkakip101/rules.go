package kafkakip101

import "interleave/engine"

var rules = []engine.Property[state]{
	engine.Always("durable", "The leader has every acknowledged record", func(s *state) engine.Reason {
		return lacks(s, s.Shared.leader, "the leader b{0} lacks m{1}, which was acknowledged @ b{0}/log/{2}")
	}),
	engine.Always("in-sync", "Each broker of the ISR has every acknowledged record", func(s *state) (why engine.Reason) {
		for _, i := range s.Shared.inSync.Members() {
			if why.Well() {
				why = lacks(s, i, "b{0} is in the ISR, but lacks the acknowledged m{1} @ b{0}/log/{2}")
			}
		}
		return why
	}),
	engine.Always("agreement", "The logs agree below their high watermarks", diverged),
	engine.AlwaysEventually("converges", "All logs become equal in the end", differs),
}

// lacks returns a reason if a broker lacks an acknowledged record. Its numbers are the broker, the
// record and its offset.
func lacks(s *state, i int8, reason string) engine.Reason {
	for _, a := range s.Shared.acked.Members() {
		if s.Node(i).log.At(a.offset).value != a.value {
			return engine.Because(reason, int(i)+1, int(a.value), int(a.offset))
		}
	}
	return engine.Reason{}
}

func diverged(s *state) engine.Reason {
	return compare(s, func(a, b *broker) int8 { return min(a.watermark, b.watermark) })
}

func differs(s *state) engine.Reason {
	return compare(s, func(a, b *broker) int8 { return max(a.log.Len(), b.log.Len()) })
}

// compare describes the first difference between two logs, below an offset that depends on both.
func compare(s *state, end func(a, b *broker) int8) engine.Reason {
	for j := range s.Size() {
		for i := range j {
			for offset := range end(s.Node(i), s.Node(j)) {
				if x, y := s.Node(i).log.At(offset), s.Node(j).log.At(offset); x != y {
					return engine.Because("at offset {0} b{1} has {2:record}, and b{3} has {4:record} @ b{1}/log/{0} b{3}/log/{0}", int(offset), int(i)+1, int(x.value), int(j)+1, int(y.value))
				}
			}
		}
	}
	return engine.Reason{}
}

var names = engine.Names{"record": {"nothing", "m1", "m2", "m3", "m4"}}
