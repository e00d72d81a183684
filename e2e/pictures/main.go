//go:build browser

// Command pictures takes the pictures of the README and the manual from the running program.
// It needs Chromium. Run it from the root of the repository:
//
//	go run -tags browser ./e2e/pictures
package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"image"
	"image/gif"
	"image/png"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"interleave/cmd/viz/cli"
	"interleave/scenarios"
)

const timeLimit = 10 * time.Minute

func main() {
	folder := flag.String("o", "docs", "the `folder` for the pictures")
	flag.Parse()
	if err := takeAllPictures(*folder); err != nil {
		fmt.Fprintln(os.Stderr, "pictures:", err)
		os.Exit(1)
	}
}

func takeAllPictures(folder string) error {
	ctx, cancel := context.WithTimeout(context.Background(), timeLimit)
	defer cancel()
	base, stopServer, err := startServer(ctx)
	if err != nil {
		return err
	}
	defer stopServer()
	b, err := startBrowser(ctx, base)
	if err != nil {
		return err
	}
	defer b.stop()

	movie := filmBugAndPatch(b.newTab())
	stills := takeScreenshots(b)
	if b.err != nil {
		return b.err
	}
	errs := []error{encodeToFile(filepath.Join(folder, "run.gif"), func(w io.Writer) error { return gif.EncodeAll(w, buildGIF(movie)) })}
	for name, picture := range stills {
		small := newPalette([]image.Image{picture}).toPaletted(picture)
		errs = append(errs, encodeToFile(filepath.Join(folder, name+".png"), func(w io.Writer) error { return png.Encode(w, small) }))
	}
	return errors.Join(errs...)
}

// startServer starts viz on a free loopback port, with a data folder of its own.
func startServer(ctx context.Context) (base string, stop func(), err error) {
	data, err := os.MkdirTemp("", "viz-pictures-")
	if err != nil {
		return "", nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	output, stdout := io.Pipe()
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		defer stdout.Close()
		cli.Main(ctx, scenarios.Verified, []string{"serve", "--addr", "127.0.0.1:0", "--data", data}, nil, stdout, os.Stderr)
	}()
	stop = func() {
		cancel()
		<-ended
		os.RemoveAll(data)
	}
	line, _ := bufio.NewReader(output).ReadString('\n')
	output.Close()
	base = regexp.MustCompile(`http://[^/\s]+`).FindString(line)
	if base == "" {
		stop()
		return "", nil, fmt.Errorf("viz serve printed %q, and no address", line)
	}
	return base, stop, nil
}

// encodeToFile creates a file, lets encode write it, and prints its name.
func encodeToFile(name string, encode func(io.Writer) error) error {
	f, err := os.Create(name)
	if err != nil {
		return err
	}
	fmt.Println(name)
	return errors.Join(encode(f), f.Close())
}

// uploadFile gives a file to the server, as viz open does, and returns the path of its page.
func (t tab) uploadFile(file string) string {
	var link strings.Builder
	t.tryAction("opening "+file, func() error {
		args := []string{"open", file, "--no-browser", "--addr", strings.TrimPrefix(t.base, "http://")}
		if status := cli.Main(t.ctx, scenarios.Verified, args, nil, &link, os.Stderr); status != 0 {
			return fmt.Errorf("viz open ended with status %d", status)
		}
		return nil
	})
	return strings.TrimPrefix(strings.TrimSpace(link.String()), t.base)
}
