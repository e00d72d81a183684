package cli

import (
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"github.com/spf13/cobra"

	"interleave/engine/recorded"
	"interleave/store"
)

func (p *program) storeCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "store",
		Short: "Check or back up the data of the server, also while it runs",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("store needs a command: check, files, or backup FILE")
			}
			return rejectUnknownCommand(cmd, args)
		},
	}
	check := &cobra.Command{
		Use:   "check",
		Short: "Count short links and opened files, and what is damaged",
		Args:  noArguments("name the folder with --data"),
	}
	p.setStoreReader(check, func(dir, _ string) (store.Report, error) { return store.Check(dir) })
	backup := &cobra.Command{
		Use:               "backup FILE",
		Short:             "Copy links, classes and files to a new file, which can replace FOLDER/interleave.db",
		Args:              oneArgument("store backup needs one FILE, which is not there yet"),
		ValidArgsFunction: completeFiles,
	}
	p.setStoreReader(backup, store.Backup)
	cmd.AddCommand(check, backup, p.storeFilesCommand())
	return cmd
}

// storeReport is the output of store check and store backup.
type storeReport struct {
	Folder string `json:"folder" says:"of the store"`
	File   string `json:"file,omitzero" says:"of the backup; absent otherwise"`
	store.Report
}

// setStoreReader makes a command read the store of a folder, and print what is in it.
func (p *program) setStoreReader(cmd *cobra.Command, read func(dir, file string) (store.Report, error)) {
	var data string
	addDataFlag(cmd, &data)
	cmd.RunE = func(_ *cobra.Command, args []string) (err error) {
		var r storeReport
		if len(args) > 0 {
			r.File = args[0]
		}
		if r.Folder, err = dataDir(data); err != nil {
			return err
		}
		if r.Report, err = read(r.Folder, r.File); err != nil {
			return err
		}
		p.print(r, r.text())
		return exitErrorFor(r.Damaged+r.DamagedFiles > 0 || r.Lost, false)
	}
}

func (r storeReport) text() string {
	var out textBuilder
	rows := [][]string{{"folder", r.Folder}}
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
	if r.Damaged > 0 {
		out.writeLine("What is damaged is not shown to anybody; the next start of the server sets it aside.")
	}
	if r.DamagedFiles > 0 {
		out.writeLine(fmt.Sprintf("Opened files that cannot be read any more: %d. Take them from a backup, or open them again.", r.DamagedFiles))
	}
	return out.String()
}

// storeFilesCommand returns the command that lists and removes opened files.
func (p *program) storeFilesCommand() *cobra.Command {
	var at storageOptions
	var remove []string
	cmd := &cobra.Command{
		Use:   "files",
		Short: "List the opened files in the store, and remove some",
		Example: `  viz store files
  viz store files --remove 6bc27c124e1b447fe550`,
		Args: noArguments("leave it out"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			// A folder may be in use by a server: its files need no open store.
			dir, err := dataDir(at.data)
			list := func() ([]store.Kept, error) { return store.ListFiles(dir) }
			drop := func(id string) error { return store.RemoveFiles(dir, id) }
			if at.sharedURL() != "" {
				log := newLogger(cmd, slog.LevelInfo)
				var shared *store.Store
				shared, err = at.open(log)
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
				p.print(k, fmt.Sprintf("%s  %s  %8.1f KiB  %s\n", k.ID, k.Saved.Format("2006-01-02 15:04"), float64(k.Bytes)/1024, strings.Join(k.Names, ", ")))
			}
			if len(all) == 0 {
				p.printText("The store keeps no files.\n")
			}
			return nil
		},
	}
	addStorageFlags(cmd, &at)
	cmd.Flags().StringArrayVar(&remove, "remove", nil, "`HASH` of a file to delete. Its links stop working. Repeat the flag for more")
	return cmd
}
