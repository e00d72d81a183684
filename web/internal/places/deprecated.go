package places

import "interleave/engine"

// Minutes returns how long the short walkthrough takes, or 0 if there is none.
//
// Deprecated: no page shows it. It stays because web.Site has the methods of Places.
func (p *Places) Minutes(s *engine.Scenario) int {
	minutes := 0
	for _, a := range p.walks[s.ID].Abouts {
		if a.Short {
			minutes += 2
		}
	}
	return minutes
}
