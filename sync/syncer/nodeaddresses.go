package syncer

import (
	"slices"

	"holdfast/backend/engine/record"
	"holdfast/backend/engine/store"
	"holdfast/sync/enrol"
)

// nodeAddressesMax bounds the result of NodeAddresses.
const nodeAddressesMax = 64

// NodeAddresses returns the addresses at which a node may be running, according to what a device's syncer last stored: the device's own,
// and those of the nodes among its peers. Unlike the device records, they follow a node that was started at another address. An
// unreadable list is left out.
func NodeAddresses(from *store.Store) []string {
	var addresses []string
	if raw, err := from.Meta(addressesName); err != nil || record.Decode(raw, &addresses) != nil {
		addresses = nil
	}
	var peers []*peer
	if raw, err := from.Meta(peersName); err != nil || record.Decode(raw, &peers) != nil {
		peers = nil
	}
	for _, p := range peers {
		if p != nil && p.Role == enrol.Node {
			addresses = append(addresses, p.Addresses...)
		}
	}
	return slices.Clip(addresses[:min(len(addresses), nodeAddressesMax)])
}
