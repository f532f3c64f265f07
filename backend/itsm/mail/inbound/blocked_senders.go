package inbound

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
	"holdfast/backend/desk"
	"holdfast/backend/engine/query"
	"holdfast/backend/engine/record"
	"holdfast/backend/engine/trait"
	"holdfast/backend/itsm/connection"
	"holdfast/backend/itsm/mail/mailmodel"
	mailservice "holdfast/backend/itsm/mail/service"
	"holdfast/backend/site"
)

const opBlockSender = "integration.BlockSender"

// BlockedSender is an address whose mail to one mailbox goes to the spam list.
type BlockedSender struct {
	ID      string    `json:"id" doc:"the email for which the sender was blocked"`
	Address string    `json:"address"`
	Mailbox string    `json:"mailbox" doc:"its address"`
	By      string    `json:"by" doc:"the name of the person who blocked the sender"`
	At      time.Time `json:"at"`
}

// BlockedSenders lists blocked senders by address.
type BlockedSenders struct {
	Senders []BlockedSender `json:"senders"`
}

// BlockedAddress returns the address that a mail's record blocks, or "".
func BlockedAddress(received *record.State) string {
	if address := received.Text(mailmodel.FieldBlockedSender); address != record.Removed {
		return address
	}
	return ""
}

// blocksOf returns the mails for which a mailbox blocks one of some addresses, which are in lower case.
func blocksOf(records *desk.RecordCache, mailbox record.ID, addresses ...string) []*record.State {
	if addresses = slices.DeleteFunc(addresses, func(address string) bool { return !strings.Contains(address, "@") }); len(addresses) == 0 {
		return nil
	}
	wanted := map[string][]string{connection.FieldConnection: {mailbox.String()}, mailmodel.FieldBlockedSender: addresses}
	return slices.DeleteFunc(records.Find(mailmodel.KindMail, wanted), func(one *record.State) bool { return BlockedAddress(one) == "" })
}

// BlockSender blocks the sender of a received mail, or the requester of a ticket, in the mailbox that received it. It fails with
// fault.Invalid for any other record, and for the address of an agent or a mailbox.
func BlockSender(ctx context.Context, r *site.ReadContext, id string) (none BlockedSender, _ error) {
	state, err := r.FindAny(ctx, id)
	if err != nil {
		return none, err
	}
	received, address := senderToBlock(r.Cache, state)
	if received == nil || received.Ref(connection.FieldConnection) == (record.ID{}) || !strings.Contains(address, "@") {
		return none, fault.New(fault.Invalid, opBlockSender, i18n.T(
			"spam.noSender", "There is no sender to block. Use a ticket or an email that a mailbox has received from that address.",
		))
	}
	if BlockedAddress(received) != address {
		if received, err = setBlockedSender(ctx, r, received, address); err != nil {
			return none, err
		}
	}
	return blockedSenderView(r, received), nil
}

// senderToBlock returns the mail behind a record, or nil, and the address to block. For a ticket that is its requester's, because the mail
// may be from a web form, a mailing list or an agent who forwarded it.
func senderToBlock(records *desk.RecordCache, state *record.State) (received *record.State, address string) {
	if state.Kind == mailmodel.KindMail {
		return state, state.Text(mailmodel.FieldSender)
	}
	received = cmp.Or(records.Referring(mailmodel.KindMail, connection.FieldAbout, state.ID)...)
	if received == nil {
		return nil, ""
	}
	for _, own := range mailservice.AddressesOf(records.Get(state.Ref(trait.FieldCaller))) { // the main address comes last
		if address = strings.ToLower(own.Email); address == received.Text(mailmodel.FieldSender) {
			break
		}
	}
	return received, address
}

// UnblockSender lifts a block, and those that colleagues have made for the same address and mailbox. Held mail stays in the spam list.
func UnblockSender(ctx context.Context, r *site.ReadContext, id string) (none BlockedSender, _ error) {
	received, err := r.Find(ctx, mailmodel.KindMail, id)
	if err != nil {
		return none, err
	}
	for _, block := range blocksOf(r.Cache, received.Ref(connection.FieldConnection), BlockedAddress(received)) {
		if _, err := setBlockedSender(ctx, r, block, ""); err != nil {
			return none, err
		}
	}
	return blockedSenderView(r, received), nil
}

func setBlockedSender(ctx context.Context, r *site.ReadContext, received *record.State, address string) (*record.State, error) {
	set := received.SetMutation(mailmodel.FieldBlockedSender, record.Text(address))
	return r.Desk.Edit(ctx, r.Actor, desk.Intent{Record: received.ID, Mutations: []record.Mutation{set}})
}

// ListBlockedSenders returns the blocks that the reader may see, one for each address and mailbox.
func ListBlockedSenders(_ context.Context, r *site.ReadContext) (BlockedSenders, error) {
	all, addresses := []BlockedSender{}, r.Tables.For(mailmodel.KindMail).Keys(mailmodel.FieldBlockedSender)
	if addresses = slices.DeleteFunc(addresses, func(key string) bool { return key == query.None }); len(addresses) == 0 {
		return BlockedSenders{all}, nil
	}
	for _, received := range r.Cache.Find(mailmodel.KindMail, map[string][]string{mailmodel.FieldBlockedSender: addresses}) {
		if BlockedAddress(received) != "" {
			all = append(all, blockedSenderView(r, received))
		}
	}
	compare := func(a, b BlockedSender) int {
		return cmp.Or(r.CompareNames(a.Address, b.Address), cmp.Compare(a.Mailbox, b.Mailbox))
	}
	slices.SortStableFunc(all, compare)
	return BlockedSenders{slices.CompactFunc(all, func(a, b BlockedSender) bool { return compare(a, b) == 0 })}, nil
}

func blockedSenderView(r *site.ReadContext, received *record.State) BlockedSender {
	origin := received.Origin(mailmodel.FieldBlockedSender)
	return BlockedSender{
		ID: received.ID.String(), Address: BlockedAddress(received), Mailbox: receivingAddress(r.Cache, received),
		By: r.Desk.NameOf(origin.Author), At: origin.When().Time(),
	}
}
