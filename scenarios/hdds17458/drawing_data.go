package hdds17458

import (
	"interleave/engine/ozone/om"
	"interleave/engine/scene"
)

// logData describes a log in which all entries are committed.
func logData(o *om.OM, log scene.Place) *scene.Data {
	return &scene.Data{Content: scene.Contents(log.Items), Unit: [2]string{"entry", "entries"}, Progress: []scene.Progress{
		{Index: int(o.Applied), Behind: "applied fewer", Volatile: true},
		{Index: int(o.Flushed), Behind: "flushed fewer"},
	}}
}

// cacheData describes the cache by what a read returns: the cached row, nothing if the cache has a delete
// marker, and otherwise the row in RocksDB.
func cacheData(o *om.OM, cache, db scene.Place) *scene.Data {
	reads := scene.Contents(cache.Items)
	stored := scene.Contents(db.Items)
	for i, item := range cache.Items {
		switch item.Look {
		case scene.Deleted:
			reads[i] = ""
		case scene.Absent:
			reads[i] = stored[i]
		}
	}
	return &scene.Data{Kind: scene.Store, Content: reads, Position: int(o.Applied), Volatile: true}
}

func dbData(o *om.OM, db scene.Place) *scene.Data {
	return &scene.Data{Kind: scene.Store, Content: scene.Contents(db.Items), Position: int(o.Flushed)}
}

// responseData describes the response to entry i. An OM that got the entry in a checkpoint never gives one.
func responseData(o *om.OM, i int8) *scene.Data {
	if o.Answers[i] == om.NoAnswer {
		return &scene.Data{Content: []string{""}, Unknown: o.Applied >= i}
	}
	return &scene.Data{Content: []string{o.Answers[i].String()}, Position: 1}
}
