package readiness

import (
	"context"
	"sync"
	"time"

	"holdfast/app/node/cluster"
	"holdfast/backend/engine/record"
)

const (
	parallelProbes = 32
	// retryPause lets every periodic round repeat a failed probe, but not the rounds in between.
	retryPause = roundInterval * 3 / 4
)

// prober decides when to probe the other responders' devices and the emergency senders. The zero value is ready for use.
type prober struct {
	completeAt time.Time // when it last probed all
	attempts   map[record.ID]attempt
}

// attempt is the time of a probe, and the number of its target's report at that time.
type attempt struct {
	at     time.Time
	number int64
}

// update returns the contacts with some devices. It probes all if somebody has asked or that is due, and otherwise only new devices and
// those that may have come back.
func (p *prober) update(
	ctx context.Context, service *cluster.Service, devices map[record.ID]bool, before map[record.ID]contact,
	reports map[record.ID]*signedReport, now time.Time, isAsked bool,
) map[record.ID]contact {
	if isAsked || now.Sub(p.completeAt).Abs() >= reportInterval {
		p.completeAt, p.attempts = now, map[record.ID]attempt{}
	}
	contacts := map[record.ID]contact{}
	var due []record.ID
	for device := range devices {
		next, isAlive := attempt{at: now}, false
		if theirs := reports[device]; theirs != nil {
			next.number, isAlive = theirs.content.Number, now.Sub(theirs.content.At) < silentAfter
		}
		last, wasTried := p.attempts[device]
		mayBeBack := isAlive && (next.number != last.number || now.Sub(last.at) >= retryPause)
		if contacts[device] = before[device]; !wasTried || before[device].Result != cluster.Reached && mayBeBack {
			p.attempts[device], due = next, append(due, device)
		}
	}
	var running sync.WaitGroup
	var mu sync.Mutex
	slots := make(chan struct{}, parallelProbes)
	for _, device := range due {
		slots <- struct{}{}
		running.Go(func() {
			result, address := service.Probe(ctx, record.DeviceID(device))
			<-slots
			mu.Lock()
			defer mu.Unlock()
			if contacts[device] = (contact{result, address, before[device].ReachedAt}); result == cluster.Reached {
				contacts[device] = contact{Result: result, ReachedAt: now.Truncate(time.Second)}
			}
		})
	}
	running.Wait()
	return contacts
}
