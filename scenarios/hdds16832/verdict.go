package hdds16832

import (
	"interleave/engine"
	"interleave/scenarios/kit"
)

// The answers to "How bad is it?" and "Which releases?".
const (
	severity = "No data is lost, but the ring loses its fault tolerance: if the other follower stops too, writes hang. The only symptom is in the " +
		"original OM's log: “Failed to notify StateMachine to InstallSnapshot”, 100 to 200 ERROR lines a second. It lasts while the" +
		" first bootstrapped OM leads, and a restart of the original OM ends it. The report's test took a snapshot every 50 entries. The " +
		"default is 400,000, so a real OM must miss far more."
	releases = "1.2.0 to 2.2.1 have this code (read from the tagged source, and run on 2.2.0). It came with HDDS-4330."
)

// scope returns which cases a search of a setup covers.
func scope(u engine.Setup) string {
	crashes := "no crash"
	if u.Is("crash", "on") {
		crashes = "with crashes"
	}
	ratis := map[string]string{"3-2-1": "Ratis 3.2.1 without its bug RATIS-2487", "master": "Ratis master"}[u.Get("ratis")]
	return crashes + kit.Only(u.Is("cut", "off"), ", no partition") + ", " + ratis
}
