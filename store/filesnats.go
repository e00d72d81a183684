//go:build !js

package store

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

const (
	// transferTimeout is how long a file may take to or from NATS.
	transferTimeout = 60 * time.Second
	// objectBytes is what the object store reserves in NATS.
	objectBytes = MaxFiles + maxFile
)

// natsArchives is an archiveStore in an object store of NATS, so that every server has the files.
// The object store is made when the first file is saved.
type natsArchives struct {
	bucket *natsRecords
	// orphanAge is how old chunks without an object must be before they are purged. Younger chunks may belong
	// to an upload in progress.
	orphanAge time.Duration
}

func (a natsArchives) objectStoreName() string { return a.bucket.name + "-files" }

func (a natsArchives) streamName() string { return "OBJ_" + a.objectStoreName() }

// withObjectStore calls f with the object store. Unless create is set, it returns ErrNotFound if
// there is none.
func (a natsArchives) withObjectStore(ctx context.Context, create bool, f func(context.Context, jetstream.ObjectStore) error) error {
	ctx, cancel := context.WithTimeout(ctx, transferTimeout)
	defer cancel()
	store, err := a.openObjectStore(ctx, create)
	if err == nil {
		err = f(ctx, store)
	}
	switch {
	case err == nil, errors.Is(err, ErrFilesFull), errors.Is(err, errDamagedArchive):
		return err
	case errors.Is(err, jetstream.ErrBucketNotFound), errors.Is(err, jetstream.ErrObjectNotFound):
		return ErrNotFound
	case lacksSpace(err):
		if !a.bucket.noFileSpace.Swap(true) {
			a.bucket.log.Error("opened files cannot be stored", "err", ErrNoSpace, "cause", err)
		}
		return ErrNoSpace
	}
	return a.bucket.callFailed(err)
}

func (a natsArchives) openObjectStore(ctx context.Context, create bool) (jetstream.ObjectStore, error) {
	if create {
		if err := a.prepareStream(ctx); err != nil {
			return nil, err
		}
	}
	lookup, cancel := context.WithTimeout(ctx, a.bucket.timeout)
	defer cancel()
	return a.bucket.js.ObjectStore(lookup, a.objectStoreName())
}

// prepareStream creates the stream of the object store as CreateObjectStore does, but without direct reads. So the
// leader answers every read, and each server sees a new file at once. In a stream of an earlier release, it turns
// direct reads off. Running servers notice that, because they open the object store for each call.
func (a natsArchives) prepareStream(ctx context.Context) error {
	js := a.bucket.js
	lookup, cancel := context.WithTimeout(ctx, a.bucket.timeout)
	defer cancel()
	stream, err := js.Stream(lookup, a.streamName())
	if errors.Is(err, jetstream.ErrStreamNotFound) {
		_, err = js.CreateStream(ctx, jetstream.StreamConfig{
			Name:        a.streamName(),
			Subjects:    []string{a.chunkSubject(">"), a.infoSubjects()},
			Description: "Files that were opened in Interleave",
			MaxBytes:    objectBytes,
			Replicas:    a.bucket.replicas,
			Discard:     jetstream.DiscardNew,
			AllowRollup: true,
		})
		if errors.Is(err, jetstream.ErrStreamNameAlreadyInUse) { // another server was faster
			return nil
		}
		return err
	}
	if err != nil {
		return err
	}
	if config := stream.CachedInfo().Config; config.AllowDirect {
		config.AllowDirect = false
		if _, err := js.UpdateStream(lookup, config); err != nil { // the account may lack the permission
			a.bucket.log.Warn("other servers may not see a new file at once: turn allow_direct off", "stream", config.Name, "err", err)
		}
	}
	return nil
}

func (a natsArchives) save(ctx context.Context, id string, packed []byte, within int64) error {
	// The upload must not be cancelled. Put would try to delete its chunks with the cancelled context, and leave them.
	return a.withObjectStore(context.WithoutCancel(ctx), true, func(ctx context.Context, store jetstream.ObjectStore) error {
		if err := a.purgeOrphanChunks(ctx, store); err != nil {
			return err
		}
		infos, err := listObjects(ctx, store)
		if err != nil {
			return err
		}
		if !hasRoomForArchive(describeObjects(infos), id, len(packed), within) {
			return ErrFilesFull
		}
		meta := jetstream.ObjectMeta{Name: id, Metadata: map[string]string{}}
		for _, name := range describeArchive(id, bytes.NewReader(packed), int64(len(packed)), time.Time{}).Names {
			meta.Metadata[name] = ""
		}
		if _, err = store.Put(ctx, meta, bytes.NewReader(packed)); err == nil {
			a.bucket.noFileSpace.Store(false)
		}
		return err
	})
}

func (a natsArchives) load(ctx context.Context, id string) (packed []byte, err error) {
	err = a.withObjectStore(ctx, false, func(ctx context.Context, store jetstream.ObjectStore) error {
		info, err := store.GetInfo(ctx, id)
		if err != nil {
			return err
		}
		packed, err = a.readChunks(ctx, info)
		return err
	})
	return packed, err
}

// readChunks returns the content of an object from the stream's leader. The object store's own Get may read from a
// replica that lags, and then takes the chunks that have arrived there for all of them.
func (a natsArchives) readChunks(ctx context.Context, info *jetstream.ObjectInfo) ([]byte, error) {
	stream, err := a.bucket.js.Stream(ctx, a.streamName())
	if err != nil {
		return nil, err
	}
	var content []byte
	var sequence uint64
	for n := range info.Chunks {
		chunk, err := stream.GetMsg(ctx, sequence+1, jetstream.WithGetMsgSubject(a.chunkSubject(info.NUID)))
		if errors.Is(err, jetstream.ErrMsgNotFound) {
			return nil, fmt.Errorf("%w: it has %d of %d chunks", errDamagedArchive, n, info.Chunks)
		}
		if err != nil {
			return nil, err
		}
		content = append(content, chunk.Data...)
		sequence = chunk.Sequence
	}
	digest := sha256.New()
	digest.Write(content)
	if jetstream.GetObjectDigestValue(digest) != info.Digest {
		return nil, fmt.Errorf("%w: %w", errDamagedArchive, jetstream.ErrDigestMismatch)
	}
	return content, nil
}

func (a natsArchives) status(ctx context.Context, id string) (status fileStatus, err error) {
	ctx, cancel := context.WithTimeout(ctx, a.bucket.timeout)
	defer cancel()
	err = a.withObjectStore(ctx, false, func(ctx context.Context, store jetstream.ObjectStore) error {
		info, err := store.GetInfo(ctx, id, jetstream.GetObjectInfoShowDeleted())
		if err == nil && info.Deleted {
			status = fileRemoved
		}
		return err
	})
	if errors.Is(err, ErrNotFound) {
		return fileMissing, nil
	}
	return status, err
}

func (a natsArchives) list() (all []Kept, err error) {
	err = a.withObjectStore(context.Background(), false, func(ctx context.Context, store jetstream.ObjectStore) error {
		infos, err := listObjects(ctx, store)
		all = describeObjects(infos)
		return err
	})
	if errors.Is(err, ErrNotFound) {
		return nil, nil
	}
	return all, err
}

// listObjects returns the objects that are not deleted. It avoids the object store's own List, which mistakes
// a closed watcher for the end of the list.
func listObjects(ctx context.Context, store jetstream.ObjectStore) ([]*jetstream.ObjectInfo, error) {
	watcher, err := store.Watch(ctx, jetstream.IgnoreDeletes())
	if err != nil {
		return nil, err
	}
	defer func() { _ = watcher.Stop() }()
	return initialValues(ctx, watcher.Updates())
}

func describeObjects(infos []*jetstream.ObjectInfo) (all []Kept) {
	for _, info := range infos {
		all = append(all, Kept{
			ID:    info.Name,
			Names: slices.Sorted(maps.Keys(info.Metadata)),
			Bytes: int64(info.Size),
			Saved: info.ModTime,
		})
	}
	return all
}

func (a natsArchives) remove(id string) error {
	return a.withObjectStore(context.Background(), true, func(ctx context.Context, store jetstream.ObjectStore) error {
		err := store.Delete(ctx, id)
		if errors.Is(err, jetstream.ErrObjectNotFound) { // only an object can be marked as deleted
			if _, err = store.PutBytes(ctx, id, nil); err == nil {
				err = store.Delete(ctx, id)
			}
		}
		if err != nil {
			return err
		}
		return a.purgeOrphanChunks(ctx, store)
	})
}

// chunkSubject returns the subject of an object's chunks, as NATS defines it (ADR-20).
func (a natsArchives) chunkSubject(nuid string) string {
	return "$O." + a.objectStoreName() + ".C." + nuid
}

// infoSubjects matches the subjects of the objects' descriptions.
func (a natsArchives) infoSubjects() string { return "$O." + a.objectStoreName() + ".M.>" }

// countChunks returns the stream of the object store, and its number of chunks for each subject
// that matches a filter.
func (a natsArchives) countChunks(ctx context.Context, filter string) (jetstream.Stream, map[string]uint64, error) {
	stream, err := a.bucket.js.Stream(ctx, a.streamName())
	if err != nil {
		return nil, nil, err
	}
	info, err := stream.Info(ctx, jetstream.WithSubjectFilter(filter))
	if err != nil {
		return nil, nil, err
	}
	return stream, info.State.Subjects, nil
}

// purgeOrphanChunks purges old chunks that belong to no object. They are left when two servers save
// one file at the same time, or when a server crashes while it saves one.
func (a natsArchives) purgeOrphanChunks(ctx context.Context, store jetstream.ObjectStore) error {
	stream, chunks, err := a.countChunks(ctx, a.chunkSubject(">"))
	if err != nil {
		return err
	}
	now := stream.CachedInfo().TimeStamp // by the clock that dates the chunks
	if now.IsZero() {                    // before NATS 2.10
		now = time.Now()
	}
	infos, err := listObjects(ctx, store)
	if err != nil {
		return err
	}
	for _, info := range infos {
		delete(chunks, a.chunkSubject(info.NUID))
	}
	for subject := range chunks {
		last, err := stream.GetLastMsgForSubject(ctx, subject)
		if err == nil && now.Sub(last.Time) >= a.orphanAge && !a.chunksMayBeInUse(ctx, store, subject) {
			err = stream.Purge(ctx, jetstream.WithPurgeSubject(subject))
		}
		if err != nil && !errors.Is(err, jetstream.ErrMsgNotFound) { // otherwise another server has swept it
			return err
		}
	}
	return nil
}

// chunksMayBeInUse reports whether the chunks with the given subject may belong to an object. A purge cannot
// be undone, so it returns true when in doubt: after an error, or if the list of objects and the stream
// disagree on the number of objects.
func (a natsArchives) chunksMayBeInUse(ctx context.Context, store jetstream.ObjectStore, subject string) bool {
	infos, err := store.List(ctx, jetstream.ListObjectsShowDeleted())
	if err != nil && !errors.Is(err, jetstream.ErrNoObjectsFound) {
		return true
	}
	_, records, err := a.countChunks(ctx, a.infoSubjects())
	return err != nil || len(records) != len(infos) || slices.ContainsFunc(infos, func(info *jetstream.ObjectInfo) bool {
		return !info.Deleted && a.chunkSubject(info.NUID) == subject
	})
}
