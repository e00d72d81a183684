package timeline

import (
	"slices"
	"strings"
	"testing"
)

func TestShortTitlesKeepWhatDiffers(t *testing.T) {
	for names, want := range map[string]string{
		"ozone-datanode-storage-pool-west-0 ozone-datanode-storage-pool-west-1 om": "…west-0 …west-1 om",
		"datanodestoragepoolalpha datanodestoragepoolbeta":                         "…alpha …beta",
		"east-storage-datanode-0 west-storage-datanode-0":                          "east-storage-datanode-0 west-storage-datanode-0",
		"dc-east-storage-pool-0 dc-east-storage-pool-1 dc-west-storage-pool-0":     "dc-eas…pool-0 dc-eas…pool-1 dc-west-storage-pool-0",
	} {
		all := strings.Fields(names)
		var got []string
		for i, name := range all {
			got = append(got, distinguish(name, slices.Delete(slices.Clone(all), i, i+1)))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("got %q, want %s", got, want)
		}
	}
}
