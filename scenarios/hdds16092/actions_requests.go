package hdds16092

// execute runs the request r as entry i, as the apply thread does. No request checks whether it has run before. So a
// request that is applied again sees its own changes, and the changes of later requests.
func (t *tables) execute(i int8, r request) answer {
	switch r.op {
	case createKey:
		return t.createKey(i, r.key)
	case commitKey:
		return t.commitKey(i, r.key)
	case deleteKey:
		return t.deleteKey(i, r.key)
	case renameKey:
		return t.renameKey(i)
	case setTimes:
		return t.setTimes(i, r.key)
	}
	return noAnswer
}

// rejectsUpdateID reports whether entry i cannot rewrite the row, because an updateID must not fall
// (WithObjectID.Builder.validate). Nothing catches that exception, so the OM terminates
// (OzoneManagerStateMachine.runCommand).
func (r row) rejectsUpdateID(i int8) bool { return r.blocks != noBlocks && r.updateID > i }

// createKey opens a key for a client. If the key exists, the open key is a copy of its row with
// another updateID (OMKeyRequest.prepareFileInfo).
func (t *tables) createKey(i, key int8) answer {
	if t.keyTable[key].rejectsUpdateID(i) {
		return illegalArgument
	}
	t.openKeyTable[key] = true
	return ok
}

// commitKey moves an open key into the keyTable (OMKeyCommitRequest.validateAndUpdateCache).
func (t *tables) commitKey(i, key int8) answer {
	if !t.openKeyTable[key] {
		return keyNotFound
	}
	t.openKeyTable[key] = false
	t.keyTable[key] = row{blocks: newBlocks, updateID: i}
	return ok
}

// deleteKey removes a key, and lists for deletion the blocks that its row points to
// (OMKeyDeleteRequest.validateAndUpdateCache).
func (t *tables) deleteKey(i, key int8) answer {
	k := &t.keyTable[key]
	switch {
	case k.blocks == noBlocks:
		return keyNotFound
	case k.rejectsUpdateID(i):
		return illegalArgument
	}
	t.deletedTable.add(k.blocks)
	*k = row{}
	return ok
}

// renameKey renames tmpKey to dataKey. It looks at the new name first
// (OMKeyRenameRequest.validateAndUpdateCache).
func (t *tables) renameKey(i int8) answer {
	from, to := &t.keyTable[tmpKey], &t.keyTable[dataKey]
	switch {
	case to.blocks != noBlocks:
		return keyAlreadyExists
	case from.blocks == noBlocks:
		return keyNotFound
	case from.rejectsUpdateID(i):
		return illegalArgument
	}
	*to = row{blocks: from.blocks, updateID: i}
	*from = row{}
	return ok
}

// setTimes sets the times of a key, which changes only the updateID of its row
// (OMKeySetTimesRequest.validateAndUpdateCache).
func (t *tables) setTimes(i, key int8) answer {
	k := &t.keyTable[key]
	switch {
	case k.blocks == noBlocks:
		return keyNotFound
	case k.rejectsUpdateID(i):
		return illegalArgument
	}
	k.updateID = i
	return ok
}
