package outbound

import (
	"testing"
	"time"
)

func TestWhoAsksForADeliveryReport(t *testing.T) {
	before, after, sender := noon.Add(-time.Hour), noon.Add(time.Second), Duty{IsSender: true}
	for name, c := range map[string]struct {
		situation   Situation
		duty        Duty
		age         time.Duration
		isOwn, want bool
	}{
		"the leader":             {situation: Situation{LeaderSince: before}, duty: Duty{HasSenders: true}, want: true},
		"a new leader":           {situation: Situation{LeaderSince: after}, want: true},
		"before senders' logs":   {situation: Situation{LeaderSince: after}, duty: Duty{HasSenders: true}},
		"after their logs":       {situation: Situation{LeaderSince: after}, duty: Duty{HasSenders: true}, age: time.Minute, want: true},
		"another device's modem": {situation: Situation{LeaderSince: before}, duty: Duty{IsModem: true}},
		"a sender with a leader": {duty: sender},
		"its own message":        {duty: sender, isOwn: true, want: true},
		"a silent leader":        {duty: sender, age: SendGrace, want: true},
		"an outage":              {situation: Situation{NoLeaderSince: after}, duty: sender, want: true},
		"an outdated sender":     {situation: Situation{NoLeaderSince: after, AwakeSince: after}, duty: sender, isOwn: true},
	} {
		if c.situation.MayAskForReport(noon, c.isOwn, c.duty, after.Add(c.age)) != c.want {
			t.Errorf("%s: want %v", name, c.want)
		}
	}
}
