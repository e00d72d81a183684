package servecmd

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"interleave/cmd/viz/cli/internal/app"
	"interleave/static"
)

// assetPatterns match the sources of scripts and style sheets, below the root of a clone.
var assetPatterns = []string{"static/*.css", "static/css", "static/js", "static/internal"}

// rebundle bundles the scripts and style sheets of a clone of Interleave if one has changed, for the next reload. If
// that fails, it logs why, once. Any other module keeps the embedded files.
func (d *devServer) rebundle(ctx context.Context) {
	hash := d.hashFiles(assetPatterns)
	if hash == d.sourcesHash {
		return
	}
	d.sourcesHash = hash
	if m, ok := app.ReadModule(d.root); !ok || !m.IsClone() {
		return
	}
	assets, err := bundleAssets(ctx, filepath.Join(d.root, "static"))
	if ctx.Err() != nil {
		return
	}
	if err != nil {
		d.config.Log.Warn("the scripts and style sheets stay as they were", "err", err)
		return
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.assets = &assets
	d.assetsHash = hash
}

// bundleAssets runs the bundler of a folder static. It leaves the committed bundles alone.
func bundleAssets(ctx context.Context, folder string) (static.Assets, error) {
	out, err := os.MkdirTemp("", "viz-bundles-")
	if err != nil {
		return static.Assets{}, err
	}
	defer os.RemoveAll(out)
	bundler := exec.CommandContext(ctx, "go", "run", "./internal/bundler", "-maps", "-out", out)
	bundler.Dir = folder
	bundler.WaitDelay = time.Second // a compiler may outlive the go command, and keep its output open
	if output, err := bundler.CombinedOutput(); err != nil {
		return static.Assets{}, fmt.Errorf("%w: %s", err, output)
	}
	return static.From(os.DirFS(out))
}
