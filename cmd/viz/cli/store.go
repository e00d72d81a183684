package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"github.com/spf13/cobra"

	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/store"
)

func storeCommand(p *program) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "store",
		Short: "Check or back up the server's data, even while it runs",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("store needs a command: check, files, or backup FILE")
			}
			return rejectUnknownCommand(cmd, args)
		},
	}
	cmd.AddCommand(storeCheckCommand(p), storeBackupCommand(p), storeFilesCommand(p))
	return cmd
}

// storeReport is the output of store check and store backup.
type storeReport struct {
	Folder string `json:"folder" says:"folder of the store; empty for a store in NATS"`
	File   string `json:"file,omitzero" says:"path of the backup; absent for other commands"`
	store.Report
	MissingFiles []string `json:"missingFiles,omitzero" says:"hashes of missing files that short links refer to; absent if there are none"`

	UnreadableFiles []unreadableFile `json:"unreadableFiles,omitzero" says:"the files that damagedFiles counts; absent if there are none"`
}

func storeCheckCommand(p *program) *cobra.Command {
	var storage storageOptions
	cmd := &cobra.Command{
		Use:   "check",
		Short: "Count short links and opened files, and report damaged or missing data",
		Args:  noArgumentsValidator("name the folder with --data"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if storage.natsURL == "" && (storage.data != "" || storage.sharedURL() == "") {
				return checkOrBackUpStore(cmd.Context(), p, storage.data, "", store.Check)
			}
			log := newLogger(cmd, slog.LevelInfo)
			shared, err := storage.open(log)
			if err != nil {
				return err
			}
			defer closeStore(shared, log)
			var r storeReport
			if r.Report, err = shared.CheckShared(); err != nil {
				return err
			}
			if r.MissingFiles, err = shared.MissingFiles(); err != nil {
				return err
			}
			all, err := shared.KeptFiles()
			if err != nil {
				return err
			}
			if err := r.addUnreadableFiles(cmd.Context(), all, shared.FilesContext); err != nil {
				return err
			}
			return printStoreReport(p, r)
		},
	}
	addStorageFlags(cmd, &storage)
	return cmd
}

const backupLong = `Back up links and classes to a new FILE, which can replace FOLDER/interleave.db.
Opened files are copied to FILE.files, which can replace FOLDER/files.`

func storeBackupCommand(p *program) *cobra.Command {
	var storage storageOptions
	cmd := &cobra.Command{
		Use:               "backup FILE",
		Short:             "Back up links and classes to FILE, and opened files to FILE.files",
		Long:              backupLong,
		Args:              oneArgumentValidator("store backup needs one FILE, which is not there yet"),
		ValidArgsFunction: completeFiles,
		RunE: func(cmd *cobra.Command, args []string) error {
			if storage.data == "" && storage.sharedURL() != "" {
				return errors.New("VIZ_STORE names a store in NATS, and this command copies only folders: use `nats account backup`, or name a folder with --data")
			}
			return checkOrBackUpStore(cmd.Context(), p, storage.data, args[0], func(dir string) (store.Report, error) { return store.Backup(dir, args[0]) })
		},
	}
	addDataFlag(cmd, &storage.data)
	return cmd
}

// checkOrBackUpStore calls read, which checks or backs up the store in the data folder. It adds the missing
// and unreadable files to the result, and prints the result. backup is the path of the backup file, or "" for
// a check. It fails if anything is damaged or missing.
func checkOrBackUpStore(ctx context.Context, p *program, data, backup string, read func(dir string) (store.Report, error)) (err error) {
	r := storeReport{File: backup}
	if r.Folder, err = dataDir(data); err != nil {
		return err
	}
	if r.Report, err = read(r.Folder); err != nil {
		return err
	}
	if r.MissingFiles, err = store.MissingFiles(r.Folder); err != nil {
		return err
	}
	all, err := store.ListFiles(r.Folder)
	if err != nil {
		return err
	}
	load := func(ctx context.Context, id string) ([]store.File, error) { return store.ReadFiles(ctx, r.Folder, id) }
	if err := r.addUnreadableFiles(ctx, all, load); err != nil {
		return err
	}
	return printStoreReport(p, r)
}

// printStoreReport prints a report, and fails if anything is damaged or missing.
func printStoreReport(p *program, r storeReport) error {
	p.print(r, r.text())
	return exitErrorFor(r.Damaged+r.DamagedFiles+len(r.MissingFiles) > 0 || r.Lost, false)
}

func (r storeReport) text() string {
	var out textBuilder
	rows := [][]string{{"folder", r.Folder}}
	if r.Folder == "" {
		rows = [][]string{{"store", "NATS"}}
	}
	if r.File != "" {
		rows = append(rows, []string{"backup", r.File})
	}
	out.writeTable(append(rows,
		[]string{"short links", fmt.Sprint(r.Whole)},
		[]string{"expired", fmt.Sprint(r.Expired)},
		[]string{"opened files", fmt.Sprint(r.Files)},
		[]string{"damaged", fmt.Sprint(r.Damaged + r.DamagedFiles)},
	))
	if r.Unfinished > 0 {
		out.writeLine(fmt.Sprintf("The last %d bytes are of a write that is under way, or that a crash cut off.", r.Unfinished))
	}
	if r.Lost {
		out.writeLine("There was a store in this folder, and its file has nothing of it: all links are lost. Put a backup in its place if there is one.")
	}
	if r.Damaged > 0 && r.Folder != "" {
		out.writeLine("What is damaged is not shown to anybody; the next start of the server sets it aside.")
	}
	if r.DamagedFiles > 0 {
		out.writeLine(fmt.Sprintf("Opened files that cannot be read any more: %d. Take them from a backup, or open them again.", r.DamagedFiles))
	}
	for _, f := range r.UnreadableFiles {
		out.writeEscaped("  ", f.String())
	}
	if r.DamagedFiles > 0 && r.File != "" {
		out.writeLine("The backup cannot restore them.")
	}
	if len(r.MissingFiles) > 0 {
		out.writeLine("Short links lead to files that the store lacks: ", strings.Join(r.MissingFiles, ", "), ".")
		out.writeLine("Take them from a backup, open them again, or give them up with viz store files --remove HASH.")
	}
	return out.String()
}

// storeFilesCommand returns the command that lists and removes opened files.
func storeFilesCommand(p *program) *cobra.Command {
	var storage storageOptions
	var remove []string
	cmd := &cobra.Command{
		Use:   "files",
		Short: "List or remove the opened files in the store",
		Example: `  viz store files
  viz store files --remove 6bc27c124e1b447fe550`,
		Args: noArgumentsValidator("leave it out"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			// A server may have the folder's store open, so access its files without opening it.
			dir, err := dataDir(storage.data)
			list := func() ([]store.Kept, error) { return store.ListFiles(dir) }
			drop := func(id string) error { return store.RemoveFiles(dir, id) }
			if storage.sharedURL() != "" {
				log := newLogger(cmd, slog.LevelInfo)
				var shared *store.Store
				shared, err = storage.open(log)
				defer closeStore(shared, log)
				list, drop = shared.KeptFiles, shared.RemoveFiles
			}
			if err != nil {
				return err
			}
			for _, id := range remove {
				err := drop(strings.TrimPrefix(id, recorded.Prefix))
				if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrMalformed) {
					err = fmt.Errorf("the store has no file %.40q: viz store files lists them", id)
				}
				if err != nil {
					return err
				}
			}
			all, err := list()
			if err != nil {
				return err
			}
			for _, k := range all {
				p.print(k, fmt.Sprintf("%s  %s  %8.1f KiB  %s\n", k.ID, k.Saved.Format("2006-01-02 15:04"), float64(k.Bytes)/1024, sentences.Escape(strings.Join(k.Names, ", "))))
			}
			if len(all) == 0 {
				p.printText("The store keeps no files.\n")
			}
			return nil
		},
	}
	addStorageFlags(cmd, &storage)
	cmd.Flags().StringArrayVar(&remove, "remove", nil, "`HASH` of a file to delete. Its links stop working. Can be repeated")
	return cmd
}
