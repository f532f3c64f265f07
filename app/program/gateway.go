package program

import (
	"context"
	"crypto/rand"
	"errors"
	"io/fs"
	"os"
	"slices"

	"holdfast/backend/core/diskfile"
	"holdfast/backend/core/fault"
	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
	"holdfast/backend/exchange/inventory"
	"holdfast/backend/itsm/asset"
)

// TakeInventories brings in what agents tell of devices, and gives for each why it was not taken, or nil.
func (p *Program) TakeInventories(ctx context.Context, all ...*inventory.Inventory) []error {
	p.mu.Lock()
	s := p.site
	p.mu.Unlock()
	if s == nil {
		notYet := fault.New(fault.Unavailable, "program.TakeInventories", "This device has no site open yet. Send the inventory again later.")
		return slices.Repeat([]error{notYet}, len(all))
	}
	return s.imports.TakeInventories(ctx, all...)
}

// GatewaySecret gives what the addresses for other programs follow from. It is made at the first call, and anew when its file is gone.
func (p *Program) GatewaySecret() ([]byte, error) {
	const op = "program.GatewaySecret"
	path := p.path("device", "gateway-secret")
	fresh := []byte(rand.Text())
	secret, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && len(secret) < len(fresh) {
		return fresh, diskfile.Replace(path, fresh, 0o600)
	}
	return secret, fault.Wrap(err, fault.Unavailable, op, "The data folder's device folder cannot be read. Check its permissions.")
}

// aroundDevices walks through all people and some assets, by their lists.
type aroundDevices struct {
	site  *site
	meant func(name string) bool
}

// EachView implements exchange.Walker.
func (w aroundDevices) EachView(ctx context.Context, yield func(*record.State) error) error {
	w.site.feed.catchUp(ctx)
	devices := w.site.tables.For(asset.Asset).KnownAs(w.meant, asset.FieldTag, asset.FieldSerial)
	for _, id := range append(devices, w.site.tables.For(identity.Person).Having(nil)...) {
		state, err := w.site.store.View(id)
		if err == nil && state != nil {
			err = yield(state)
		}
		if err != nil {
			return err
		}
	}
	return ctx.Err()
}
