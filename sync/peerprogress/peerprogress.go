// Package peerprogress stores the frontiers that other devices last reported, so that an offline bundle for them can start there.
package peerprogress

import (
	"context"
	"slices"
	"strings"

	"holdfast/backend/engine/record"
)

// MetaStore stores named values durably. *store.Store implements it.
type MetaStore interface {
	Meta(name string) ([]byte, error)
	SetMeta(ctx context.Context, name string, value []byte) error
	MetaNames(prefix string) ([]string, error)
}

const (
	prefix = "stands/"
	// spacesMax bounds the spaces that are remembered of a device; a named value holds that many.
	spacesMax = 256
)

// Save records a device's frontiers, including spaces without commits. A space that is not in reported keeps its stored frontier, and
// so does one whose stored frontier is later.
func Save(ctx context.Context, values MetaStore, device record.DeviceID, reported []record.Frontier) error {
	known, err := Load(values, device)
	if err != nil {
		return err
	}
	merged := slices.Clone(known)
	for _, frontier := range reported {
		at := slices.IndexFunc(merged, func(f record.Frontier) bool { return f.Space == frontier.Space })
		switch {
		case at < 0 && len(merged) < spacesMax:
			merged = append(merged, frontier)
		case at >= 0 && (frontier.Generation > merged[at].Generation ||
			frontier.Generation == merged[at].Generation && frontier.Commit > merged[at].Commit):
			merged[at] = frontier
		}
	}
	if slices.Equal(known, merged) {
		return nil
	}
	raw, err := record.Encode(merged)
	if err != nil {
		return err
	}
	return values.SetMeta(ctx, prefix+device.String(), raw)
}

// ForgetRestricted drops a device's frontiers of all restricted spaces but those in kept. A device erases such a space when it may no
// longer hold it, and needs all of it if it rejoins.
func ForgetRestricted(ctx context.Context, values MetaStore, device record.DeviceID, kept []record.Space) error {
	known, err := Load(values, device)
	isErased := func(f record.Frontier) bool { return f.Space.IsRestricted() && !slices.Contains(kept, f.Space) }
	if err != nil || !slices.ContainsFunc(known, isErased) {
		return err
	}
	raw, err := record.Encode(slices.DeleteFunc(known, isErased))
	if err != nil {
		return err
	}
	return values.SetMeta(ctx, prefix+device.String(), raw)
}

// Load returns the frontiers that a device last reported, or nil if it never did.
func Load(values MetaStore, device record.DeviceID) ([]record.Frontier, error) {
	raw, err := values.Meta(prefix + device.String())
	if err != nil || raw == nil {
		return nil, err
	}
	var frontiers []record.Frontier
	return frontiers, record.Decode(raw, &frontiers)
}

// Devices returns the devices with stored frontiers.
func Devices(values MetaStore) ([]record.DeviceID, error) {
	names, err := values.MetaNames(prefix)
	if err != nil {
		return nil, err
	}
	var devices []record.DeviceID
	for _, name := range names {
		device, err := record.ParseDevice(strings.TrimPrefix(name, prefix))
		if err != nil {
			return nil, err
		}
		devices = append(devices, device)
	}
	return devices, nil
}
