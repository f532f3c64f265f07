package notification

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"holdfast/backend/engine/identity"
	"holdfast/backend/engine/record"
)

// The ways on which a notice arrives.
const (
	ByMail   = "mail"
	BySystem = "system"
	InWindow = "window"
)

// Wishes say how somebody wants to be told. The zero value wants everything at once.
type Wishes struct {
	Off        []string `json:"off" doc:"such as mail:assigned. Ways: mail, system, window. Occasions: assigned, reply, mention, approval, clock, shifts"`
	QuietFrom  string   `json:"quietFrom" pattern:"^(([01][0-9]|2[0-3]):[0-5][0-9])?$"`
	QuietUntil string   `json:"quietUntil" pattern:"^(([01][0-9]|2[0-3]):[0-5][0-9])?$"`
	Zone       string   `json:"zone" doc:"of the quiet hours, such as Europe/Berlin"`
}

// WishesOf reads those of a person, who may be nil.
func WishesOf(person *record.State) Wishes {
	var said map[string]record.Value
	if person != nil {
		said = person.Shown(identity.FieldWishes).AsNamed()
	}
	return Wishes{strings.Fields(said["off"].AsText()), said["from"].AsText(), said["until"].AsText(), said["zone"].AsText()}
}

// Value gives them as a person's record keeps them.
func (w Wishes) Value() record.Value {
	return record.Named(map[string]record.Value{
		"off": record.Text(strings.Join(w.Off, " ")), "from": record.Text(w.QuietFrom), "until": record.Text(w.QuietUntil), "zone": record.Text(cmp.Or(w.Zone, "UTC")),
	})
}

// Wants reports whether an occasion is told on a way.
func (w Wishes) Wants(way, occasion string) bool {
	return occasion == CallOut || !slices.Contains(w.Off, way+":"+occasion)
}

// Holds reports whether quiet hours keep an occasion back at an instant. They go by the clock on the wall, and may span midnight.
func (w Wishes) Holds(occasion string, now time.Time) bool {
	if w.QuietFrom == "" || w.QuietUntil == "" || occasion == CallOut || ForCaller(occasion) {
		return false
	}
	if zone, err := time.LoadLocation(w.Zone); err == nil {
		now = now.In(zone)
	}
	wall := now.Format("15:04")
	if w.QuietFrom <= w.QuietUntil {
		return w.QuietFrom <= wall && wall < w.QuietUntil
	}
	return w.QuietFrom <= wall || wall < w.QuietUntil
}
