package session

import "time"

const (
	// slowLinkRate is the speed, in bytes a second, at which an edit must still arrive within 3 s.
	slowLinkRate = 256_000 / 8
	// safeBytes drain in time at that speed. probeBytes are sent before the speed is known.
	safeBytes, probeBytes = 84 << 10, 32 << 10
	// A throttled link is assumed to let a burst of bucketBytes through. Experience raises that, up to bucketBytesMax.
	bucketBytes, bucketBytesMax = 256 << 10, 4 << 20
	// headroom is the least that a fast link's window holds beyond one round trip.
	headroom = 40 * time.Millisecond
	// assumedFlushTime applies until the receiver has reported its own.
	assumedFlushTime = 30 * time.Millisecond
	// growthMax bounds a growing window by how long it would take to drain if the link were no faster than it has shown.
	growthMax = 2 * time.Second
)

// fileWindow is the send window for files. Everything in it must drain before the next edit if the link slows. It therefore holds at most
// safeBytes until the link has outrun a token bucket, and then little more than keeps the link busy.
type fileWindow struct {
	sendWindow
	sharers   int           // the sessions that transfer files over the same link, including this one
	flushTime time.Duration // what the receiver needs to store a chunk, however small

	surplus, bucket       int // what the link has carried beyond slowLinkRate, and how much of that a burst could explain
	isFast                bool
	fastSize              int
	lastRoundTrip, jitter time.Duration
	acknowledgedAt        time.Time
	serviceTime           time.Duration // the total for which the link has been busy with chunks
}

func newFileWindow(isPaced bool) *fileWindow {
	return &fileWindow{sendWindow: *newSendWindow(isPaced, 2<<10, probeBytes), sharers: 1, flushTime: assumedFlushTime, bucket: bucketBytes}
}

// prepare adapts the window to the number of sessions on its link, and to a pause, in which the link may have slowed.
func (w *fileWindow) prepare(sharers int, now time.Time) {
	w.sharers = sharers
	if now.Sub(w.busyAt) > idleAfter {
		w.size, w.fastSize = min(w.size, w.initial/sharers), 0
	}
}

// chunkBytes returns how much the next chunk should carry, or zero if it must wait.
func (w *fileWindow) chunkBytes() int {
	if w.rawInFlight >= windowBytes {
		return 0
	}
	size := max(min(w.size, safeBytes/w.sharers), w.minimum, w.fastSize)
	if size == windowBytes {
		return batchBytes
	}
	chunk := min(max(size/messagesPerWindow, w.minimum/2), batchBytes)
	switch {
	case w.delivered == 0 && w.inFlight == 0:
		chunk = w.minimum / 2 // A small chunk measures the latency.
	case messagesPerWindow*w.flushTime > w.latency:
		chunk = min(size/2, batchBytes) // The receiver's disk is the limit.
	}
	switch room := size - w.inFlight; {
	case room < chunk/2:
		return 0
	case size <= safeBytes:
		return min(chunk, room)
	}
	return chunk
}

// send counts a chunk as in flight.
func (w *fileWindow) send(raw, wire int, now time.Time) sentMessage {
	m := w.sendWindow.send(raw, wire, now)
	m.window, m.serviceBefore = w, w.serviceTime
	return m
}

// acknowledge frees a chunk's room, and resizes the window.
func (w *fileWindow) acknowledge(m sentMessage, now time.Time) {
	carried, roundTrip := w.measure(m, now)
	gap := min(now.Sub(w.acknowledgedAt), time.Hour)
	w.jitter += (min((roundTrip-w.lastRoundTrip).Abs(), w.latency) - w.jitter) / 16
	w.acknowledgedAt, w.lastRoundTrip = now, roundTrip
	w.serviceTime += min(gap, roundTrip-w.latency)
	if roundTrip > w.latency+queueDelay {
		if burst := 2 * (w.surplus + m.wire); w.isFast && burst <= bucketBytesMax {
			w.bucket = max(w.bucket, burst)
		}
		w.size, w.fastSize, w.surplus, w.isFast = w.fittingSize(carried, roundTrip), 0, 0, false
		return
	}
	w.surplus = max(w.surplus+m.wire-scaleBytes(slowLinkRate/int64(w.sharers), gap, time.Second), 0)
	w.size = max(w.size, w.fittingSize(carried, roundTrip))
	if w.isFast = w.isFast || w.surplus > w.bucket; !w.isFast {
		return
	}
	// A chunk should take longer to arrive than to be flushed, or the disk would pass for a slow link and make the chunks smaller still.
	target := w.latency + min(max(headroom, w.latency/2, 8*w.jitter, 3*messagesPerWindow*w.flushTime), queueDelay*3/4)
	// Leaving out the time for which the link was idle gives its speed even before the window has filled it.
	fitting := min(scaleBytes(carried, target, w.serviceTime-m.serviceBefore), scaleBytes(carried, growthMax, roundTrip))
	if roundTrip > target || fitting > w.fastSize {
		w.fastSize = fitting
	}
}
