package skeleton

import "interleave/engine"

// presets are the runs that the pages offer. "viz check" prints events to paste here.
var presets = []engine.Preset{
	{Name: "report", Headline: "durable", Events: "w1.f1.d2-1.a2.d1-2.a1.x2", Title: "n2 crashes between its acknowledgement and its flush"},
	{Name: "control", Headline: "durable", Events: "w1.f1.d2-1.a2.d1-2.a1.f2.x2.r2", Title: "n2 flushes before it crashes, and loses nothing"},
	{Name: "patched", Headline: "durable", Setup: "patched", Events: "w1.f1.d2-1.x2.r2.w1.d2-1.f2.a2.d1-2.a1",
		Title: "with the patch n2 has promised nothing when it crashes, so the client writes again"},
}
