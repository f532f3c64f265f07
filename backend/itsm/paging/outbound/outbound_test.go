package outbound

import (
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/backend/itsm/paging/channel"
	"holdfast/backend/itsm/people/paging"
)

var noon = time.Date(2026, 10, 23, 12, 0, 0, 0, time.UTC)

func TestALaterRouteIsDueAfterItsDelayOrAfterAFailure(t *testing.T) {
	sms, call := record.ID{1}, record.ID{2}
	c := &Candidate{Due: noon, Routes: []Route{
		{Route: channel.Route{Channel: sms}}, {Route: channel.Route{Channel: call, After: 5 * time.Minute}},
	}}
	for name, test := range map[string]struct {
		event       paging.Event
		unavailable record.ID
		age         time.Duration
		want        int
	}{
		"new": {want: 1}, "sent": {event: paging.Sent}, "sent and unanswered": {event: paging.Sent, age: 5 * time.Minute, want: 1},
		"failed": {event: paging.Failed, want: 2}, "unavailable": {unavailable: sms, want: 2}, "stale": {age: AgeMax + 1},
	} {
		log := []paging.Entry{{Event: test.event, Channel: sms, At: noon}}
		if got := Plan(c, log, func(id record.ID) bool { return id != test.unavailable }, noon.Add(test.age)); len(got) != test.want {
			t.Errorf("%s: %d attempts are due, want %d", name, len(got), test.want)
		}
	}
}

func TestWhenADeviceTakesOver(t *testing.T) {
	const never = -1
	sender, later := Duty{IsSender: true, HasSenders: true}, noon.Add(time.Second)
	for name, test := range map[string]struct {
		situation Situation
		duty      Duty
		want      time.Duration
	}{
		"leader":           {Situation{LeaderSince: noon}, Duty{HasSenders: true}, 0},
		"returning leader": {Situation{LeaderSince: later}, Duty{HasSenders: true}, ReturnHold},
		"not designated":   {Situation{NoLeaderSince: noon}, Duty{HasSenders: true}, never},
		"first sender":     {Situation{NoLeaderSince: noon}, sender, OutageGrace},
		"second sender":    {Situation{NoLeaderSince: noon}, Duty{IsSender: true, Ahead: 1}, OutageGrace + SenderGap},
		"lost quorum":      {Situation{}, sender, CommitGrace},
		"outdated sender":  {Situation{NoLeaderSince: noon, AwakeSince: later}, sender, never},
		"modem":            {Situation{}, Duty{IsModem: true, IsSender: true}, 0},
	} {
		attempt := &Attempt{Due: noon, Candidate: &Candidate{IsTentative: true, Changed: noon}}
		at, ok := test.situation.StartAt(attempt, test.duty, Sighting{At: noon})
		if ok != (test.want != never) || ok && at.Sub(noon) != test.want {
			t.Errorf("%s: starts at %v (%v), want after %v", name, at, ok, test.want)
		}
	}
}

func TestASenderTriesWhatTheLeaderCouldNotSend(t *testing.T) {
	due := []Attempt{{Due: noon, Candidate: &Candidate{IsPage: true, Changed: noon}}}
	notSent, failed := func(Key) bool { return false }, noon.Add(SendTimeout)
	seen := Sightings{}.Next(due, notSent, noon)
	due[0].Failures = []paging.Entry{{Event: paging.Failed}}
	sighting := seen.Next(due, notSent, failed).Next(due, notSent, failed.Add(time.Second))[Key{}]

	second, ok := Situation{}.StartAt(&due[0], Duty{IsSender: true, Ahead: 1}, sighting)
	if !ok || second.Sub(failed) != FailureGrace+SenderGap {
		t.Errorf("the second sender starts at %v (%v)", second, ok)
	}
	if _, ok := (Situation{}).StartAt(&due[0], Duty{IsSender: true, HasFailed: true}, sighting); ok {
		t.Error("a sender that has failed races the leader's retries")
	}
	leader := Situation{LeaderSince: noon}
	if at, ok := leader.StartAt(&due[0], Duty{HasSenders: true, HasUntriedSender: true}, sighting); !ok || at.Sub(second) <= SendTimeout {
		t.Errorf("the leader retries at %v (%v), while a sender may be sending", at, ok)
	}
	if at, ok := leader.StartAt(&due[0], Duty{HasSenders: true}, sighting); !ok || at.After(failed) {
		t.Errorf("the leader waits until %v (%v) although all senders have failed", at, ok)
	}
}

func TestASkippedRouteDoesNotRenumberTheNext(t *testing.T) {
	c := &Candidate{Due: noon, Routes: []Route{{IsSkipped: true}, {}}}
	isAvailable := func(record.ID) bool { return true }
	if got := Plan(c, nil, isAvailable, noon); len(got) != 1 || got[0].Repeat != 1 {
		t.Errorf("want only the second route, got %+v", got)
	}
	if got := Plan(c, []paging.Entry{{Event: paging.Sent, Repeat: 1}}, isAvailable, noon); len(got) > 0 {
		t.Errorf("the second route is sent again: %+v", got)
	}
}

func TestOnlyAModemHasNoLimitForTheWholeMessage(t *testing.T) {
	for kind, want := range map[channel.Type]bool{channel.Modem: false, channel.TwilioSMS: true} {
		ctx, cancel := WithSendTimeout(t.Context(), kind)
		if _, isLimited := ctx.Deadline(); isLimited != want {
			t.Errorf("%s has a limit: %v", kind, isLimited)
		}
		cancel()
	}
}

func TestSixDigitsDoNotAcknowledgeThroughNtfy(t *testing.T) {
	key, alert, person := []byte("key"), record.ID{1}, record.ID{2}
	short, long := AckCode(channel.TwilioSMS, key, alert, person), AckCode(channel.Ntfy, key, alert, person)
	if len(short) != 6 || len(long) != 43 || !ContainsCode(long, long) || ContainsCode(short, long) {
		t.Errorf("the codes are %q and %q", short, long)
	}
}
