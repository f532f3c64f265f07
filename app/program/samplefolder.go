package program

import (
	"context"
	"errors"
	"net/http"
	"os"
	"strings"

	"holdfast/app/device/datafolder"
	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/site"
	"holdfast/backend/web"
)

// sampleTickets fills three years of reports, and takes only seconds to generate.
const sampleTickets = 1500

// OpenSample generates the sample organisation in a folder of its own, which the API serves instead of the first run until it is discarded
// or the program ends. It is dated from today, and other devices cannot reach it.
func (p *Program) OpenSample(ctx context.Context, language string) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.sample.Load() != nil {
		return nil
	}
	if err := p.checkNoSite("program.OpenSample"); err != nil {
		return err
	}
	sample, err := start(ctx, Config{
		Data: p.folder.Path(datafolder.SampleFolder), Version: p.config.Version, Listen: "127.0.0.1:0", NoMDNS: true,
		Wall: p.config.Wall, Random: p.config.Random, Log: p.config.Log, Timers: p.config.Timers,
	})
	if err != nil {
		return err
	}
	sample.prefs, sample.isSample = p.prefs, true
	_, err = sample.CreateSite(ctx, site.SiteOptions{
		Organisation: "Northlake", Name: "Lyon", Code: "LYO", Person: "Ada Martin", Language: language, NoEncryption: true,
		Tickets: sampleTickets, Today: true, Modules: []string{"all"},
	})
	if err != nil {
		return errors.Join(err, sample.Close(), p.removeSampleFolder())
	}
	p.sample.Store(sample)
	changes := sample.Changes(p.ctx)
	p.running.Go(func() {
		for change := range changes {
			p.changes.Send(change)
		}
	})
	return nil
}

// DiscardSample closes the sample organisation, if it is open, and deletes its folder.
func (p *Program) DiscardSample() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	sample := p.sample.Swap(nil)
	if sample == nil {
		return nil
	}
	return errors.Join(sample.Close(), p.removeSampleFolder())
}

// IsSample reports whether this program holds the sample organisation of another one.
func (p *Program) IsSample() bool { return p.isSample }

// removeSampleFolder deletes the sample organisation, also one that a crash has left behind.
func (p *Program) removeSampleFolder() error {
	folder := p.folder.Path(datafolder.SampleFolder)
	err := os.RemoveAll(folder)
	return fault.Wrap(err, diskfile.Code(err), "program.DiscardSample", i18n.T(
		"program.sampleStays", "The sample could not be deleted. Delete the folder {{.folder}} manually.", "folder", folder,
	))
}

// serveAPI passes a request to the sample organisation if it is open, unless the request opens or discards it.
func (p *Program) serveAPI(w http.ResponseWriter, r *http.Request) {
	if sample := p.sample.Load(); sample != nil && !strings.HasPrefix(r.URL.Path, web.Base+"/setup/sample") {
		sample.handler.ServeHTTP(w, r)
		return
	}
	p.handler.ServeHTTP(w, r)
}
