package servecmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"github.com/spf13/cobra"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/engine/recorded"
	"interleave/engine/sentences"
	"interleave/store"
)

// Store returns the command viz store.
func Store(p *app.Program) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "store",
		Short: "Check or back up the server's data, even while it runs",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("store needs a command: check, files, or backup FILE")
			}
			return app.RejectUnknownCommand(cmd, args)
		},
	}
	cmd.AddCommand(storeCheckCommand(p), storeBackupCommand(p), storeFilesCommand(p))
	return cmd
}

// StoreReport is the output of store check and store backup.
type StoreReport struct {
	Folder string `json:"folder" says:"folder of the store; empty for a store in NATS"`
	File   string `json:"file,omitzero" says:"path of the backup; absent for other commands"`
	store.Report
	MissingFiles []string `json:"missingFiles,omitzero" says:"hashes of missing files that short links refer to; absent if there are none"`

	UnreadableFiles []unreadableFile `json:"unreadableFiles,omitzero" says:"the files that damagedFiles counts; absent if there are none"`
}

func storeCheckCommand(p *app.Program) *cobra.Command {
	var storage app.StorageOptions
	cmd := &cobra.Command{
		Use:   "check",
		Short: "Count short links and opened files, and report damaged or missing data",
		Args:  app.NoArgumentsValidator("name the folder with --data"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if storage.NATSURL == "" && (storage.Data != "" || storage.SharedURL() == "") {
				return checkOrBackUpStore(cmd.Context(), p, storage.Data, "", store.Check)
			}
			log := app.NewLogger(cmd, slog.LevelInfo)
			shared, err := storage.Open(log)
			if err != nil {
				return err
			}
			defer closeStore(shared, log)
			var r StoreReport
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
			if err := r.addUnreadableFiles(cmd.Context(), all, shared.Files); err != nil {
				return err
			}
			return printStoreReport(p, r)
		},
	}
	app.AddStorageFlags(cmd, &storage)
	return cmd
}

const backupLong = `Back up links and classes to a new FILE, which can replace FOLDER/interleave.db.
Opened files are copied to FILE.files, which can replace FOLDER/files.`

func storeBackupCommand(p *app.Program) *cobra.Command {
	var storage app.StorageOptions
	cmd := &cobra.Command{
		Use:               "backup FILE",
		Short:             "Back up links and classes to FILE, and opened files to FILE.files",
		Long:              backupLong,
		Args:              app.OneArgumentValidator("store backup needs one FILE, which is not there yet"),
		ValidArgsFunction: app.CompleteFiles,
		RunE: func(cmd *cobra.Command, args []string) error {
			if storage.Data == "" && storage.SharedURL() != "" {
				return errors.New("VIZ_STORE names a store in NATS, and this command copies only folders: use `nats account backup`, or name a folder with --data")
			}
			backUp := func(dir string) (store.Report, error) { return store.Backup(dir, args[0]) }
			return checkOrBackUpStore(cmd.Context(), p, storage.Data, args[0], backUp)
		},
	}
	app.AddDataFlag(cmd, &storage.Data)
	return cmd
}

// checkOrBackUpStore calls read, which checks or backs up the store in the data folder. It adds the missing
// and unreadable files to the result, and prints the result. backup is the path of the backup file, or "" for
// a check. It fails if anything is damaged or missing.
func checkOrBackUpStore(ctx context.Context, p *app.Program, data, backup string, read func(dir string) (store.Report, error)) (err error) {
	r := StoreReport{File: backup}
	if r.Folder, err = app.DataDir(data); err != nil {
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
func printStoreReport(p *app.Program, r StoreReport) error {
	p.Print(r, r.text())
	return app.ExitErrorFor(r.Damaged+r.DamagedFiles+len(r.MissingFiles) > 0 || r.Lost, false)
}

func (r StoreReport) text() string {
	var out app.TextBuilder
	rows := [][]string{{"folder", r.Folder}}
	if r.Folder == "" {
		rows = [][]string{{"store", "NATS"}}
	}
	if r.File != "" {
		rows = append(rows, []string{"backup", r.File})
	}
	out.WriteTable(append(rows,
		[]string{"short links", fmt.Sprint(r.Whole)},
		[]string{"expired", fmt.Sprint(r.Expired)},
		[]string{"opened files", fmt.Sprint(r.Files)},
		[]string{"damaged", fmt.Sprint(r.Damaged + r.DamagedFiles)},
	))
	if r.Unfinished > 0 {
		out.WriteLine(fmt.Sprintf("The last %d bytes are of a write that is under way, or that a crash cut off.", r.Unfinished))
	}
	if r.Lost {
		out.WriteLine("There was a store in this folder, and its file has nothing of it: all links are lost. Put a backup in its place if there is one.")
	}
	if r.Damaged > 0 && r.Folder != "" {
		out.WriteLine("What is damaged is not shown to anybody; the next start of the server sets it aside.")
	}
	if r.DamagedFiles > 0 {
		out.WriteLine(fmt.Sprintf("Opened files that cannot be read any more: %d. Take them from a backup, or open them again.", r.DamagedFiles))
	}
	for _, f := range r.UnreadableFiles {
		out.WriteEscaped("  ", f.String())
	}
	if r.DamagedFiles > 0 && r.File != "" {
		out.WriteLine("The backup cannot restore them.")
	}
	if len(r.MissingFiles) > 0 {
		out.WriteLine("Short links lead to files that the store lacks: ", strings.Join(r.MissingFiles, ", "), ".")
		out.WriteLine("Take them from a backup, open them again, or give them up with viz store files --remove HASH.")
	}
	return out.String()
}

// storeFilesCommand returns the command that lists and removes opened files.
func storeFilesCommand(p *app.Program) *cobra.Command {
	var storage app.StorageOptions
	var remove []string
	cmd := &cobra.Command{
		Use:   "files",
		Short: "List or remove the opened files in the store",
		Example: `  viz store files
  viz store files --remove 6bc27c124e1b447fe550`,
		Args: app.NoArgumentsValidator("leave it out"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			// A server may have the folder's store open, so access its files without opening it.
			dir, err := app.DataDir(storage.Data)
			list := func() ([]store.Kept, error) { return store.ListFiles(dir) }
			drop := func(id string) error { return store.RemoveFiles(dir, id) }
			if storage.SharedURL() != "" {
				log := app.NewLogger(cmd, slog.LevelInfo)
				var shared *store.Store
				shared, err = storage.Open(log)
				defer closeStore(shared, log)
				list = shared.KeptFiles
				drop = shared.RemoveFiles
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
				saved := k.Saved.Format("2006-01-02 15:04")
				names := sentences.Escape(strings.Join(k.Names, ", "))
				p.Print(k, fmt.Sprintf("%s  %s  %8.1f KiB  %s\n", k.ID, saved, float64(k.Bytes)/1024, names))
			}
			if len(all) == 0 {
				p.PrintText("The store keeps no files.\n")
			}
			return nil
		},
	}
	app.AddStorageFlags(cmd, &storage)
	cmd.Flags().StringArrayVar(&remove, "remove", nil, "`HASH` of a file to delete. Its links stop working. Can be repeated")
	return cmd
}
