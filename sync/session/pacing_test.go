package session_test

import (
	"encoding/hex"
	"testing"
	"time"

	"holdfast/backend/engine/record"
	"holdfast/sync/session"
)

const mobileLatency = 100 * time.Millisecond

func TestEditsOvertakeFilesOnASlowLink(t *testing.T) {
	photo := func(seed int) []byte { return randomContent(uint64(seed), 3<<20) }
	download := func(l *simulatedLink) {
		for i, peer := range l.peers {
			l.attach(peer, photo(i))
		}
	}
	upload := func(l *simulatedLink) { l.attach(l.laptop, photo(99)) }
	for name, c := range map[string]struct {
		peers int
		begin func(*simulatedLink)
	}{
		"download":              {1, download},
		"upload":                {1, upload},
		"both ways":             {1, func(l *simulatedLink) { download(l); upload(l) }},
		"four sessions":         {4, func(l *simulatedLink) { download(l); upload(l) }},
		"satellite":             {1, func(l *simulatedLink) { l.latency = 350 * time.Millisecond; download(l) }},
		"shaper with a burst":   {1, func(l *simulatedLink) { l.burst = 64 << 10; download(l) }},
		"compressible at first": {1, func(l *simulatedLink) { l.attach(l.peers[0], append(make([]byte, 8<<20), photo(1)...)) }},
		"shaper with a full bucket": {1, func(l *simulatedLink) {
			l.burst = 64 << 10
			l.run(time.Minute, nil)
			download(l)
		}},
		"fast a while ago": {1, func(l *simulatedLink) {
			l.rate = 100 << 20
			l.attach(l.peers[0], photo(50))
			l.run(time.Minute, nil)
			l.rate, l.blobBytes = slowRate, 0
			download(l)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			l := newSimulatedLink(t, slowRate, mobileLatency, c.peers)
			l.connect()
			c.begin(l)
			began, worst := l.now, time.Duration(0)
			for l.now-began < 30*time.Second {
				worst = max(worst, l.editDelay(l.peers[0], l.laptop), l.editDelay(l.laptop, l.peers[0]))
			}
			used := float64(l.transmissionTime(l.blobBytes)) / float64(l.now-began)
			t.Logf("the slowest edit took %v, and files used %.0f%% of one direction", worst, 100*used)
			if worst > 3*time.Second || used < 0.8 {
				t.Error("want at most 3 s and at least 80%")
			}
			if status := l.ends[0].Status(); !status.Uploading && !status.Downloading {
				t.Errorf("the status hides the transfer: %+v", status)
			}
		})
	}
}

func TestARequestedFileOvertakesRunningDownloads(t *testing.T) {
	l := newSimulatedLink(t, slowRate, mobileLatency, 2)
	const size, smallSize = 200 << 10, 128 << 10
	for i := range 10 {
		l.attach(l.peers[i%2], randomContent(uint64(i), size))
		l.peers[i%2].isMetered = true
	}
	l.connect()
	l.run(5*time.Second, nil)
	l.laptop.urgent = []record.Hash{l.attach(l.peers[0], randomContent(20, smallSize))}
	if took := l.awaitFile(l.laptop, l.laptop.urgent[0]); took > l.transmissionTime(smallSize)+3*time.Second {
		t.Errorf("the requested file took %v", took)
	}
	l.rate *= 100
	l.run(time.Hour, nil)
	if missing := l.laptop.store.Blobs().Wanted(1); len(missing) > 0 || l.blobBytes != 10*size+smallSize {
		t.Errorf("%d bytes were delivered, and %v is missing", l.blobBytes, missing)
	}
}

func TestASmallFileOvertakesALargeOne(t *testing.T) {
	large, small := randomContent(1, 2<<20), randomContent(2, 200<<10)
	for _, direction := range []string{"download", "upload"} {
		l := newSimulatedLink(t, slowRate, mobileLatency, 1)
		from, to := l.peers[0], l.laptop
		if direction == "upload" {
			from, to = to, from
		}
		largeHash := l.attach(from, large)
		l.connect()
		l.run(5*time.Second, nil)
		if took := l.awaitFile(to, l.attach(from, small)); took > l.transmissionTime(len(small))+4*time.Second {
			t.Errorf("the small %s took %v", direction, took)
		}
		l.rate *= 100
		if l.awaitFile(to, largeHash); l.blobBytes != len(large)+len(small) {
			t.Errorf("the %ss delivered %d bytes", direction, l.blobBytes)
		}
	}
}

func TestASmallFileOvertakesFourLargeOnes(t *testing.T) {
	const largeSize, smallSize = 1 << 20, 100 << 10
	for _, asked := range []string{"never", "alone", "before the others", "after the others"} {
		l := newSimulatedLink(t, slowRate, mobileLatency, 1)
		var large []record.Hash
		for i := range 4 {
			large = append(large, l.attach(l.peers[0], randomContent(uint64(i), largeSize)))
		}
		l.connect()
		l.run(5*time.Second, nil)
		small := l.attach(l.peers[0], randomContent(9, smallSize))
		l.laptop.urgent = map[string][]record.Hash{
			"alone": {small}, "before the others": append(large, small), "after the others": append([]record.Hash{small}, large...),
		}[asked]
		took := l.awaitFile(l.laptop, small)
		if t.Logf("asked for %s, it took %v", asked, took); took > l.transmissionTime(smallSize)+3*time.Second {
			t.Error("want a wait of at most 3 s")
		}
		l.rate *= 100
		if l.run(time.Hour, nil); l.blobBytes != 4*largeSize+smallSize {
			t.Errorf("%d bytes were delivered", l.blobBytes)
		}
	}
}

func TestAMeteredConnectionStopsARunningDownload(t *testing.T) {
	l, content := newSimulatedLink(t, slowRate, mobileLatency, 1), randomContent(1, 400<<10)
	hash := l.attach(l.peers[0], content)
	l.connect()
	l.run(3*time.Second, nil)
	l.laptop.isMetered = true
	if l.run(time.Minute, nil); l.blobBytes > 5*slowRate || l.ends[0].Status().Downloading {
		t.Errorf("the download went on to %d bytes", l.blobBytes)
	}
	l.laptop.isMetered = false
	l.awaitFile(l.laptop, hash)
	l.laptop.assertHasBlob(t, content)
}

func TestStatusAdmitsThatEditsMayBeStuckBehindAFile(t *testing.T) {
	l := newSimulatedLink(t, 100<<20, mobileLatency, 1)
	hash := l.attach(l.peers[0], randomContent(1, 8<<20))
	l.connect()
	l.run(time.Minute, func() bool { return l.blobBytes > 2<<20 })
	if l.ends[0].Status().Congested {
		t.Error("a fast link counts as congested")
	}
	l.rate = slowRate
	if l.run(20*time.Second, nil); !l.ends[0].Status().Congested {
		t.Error("the link has slowed unnoticed")
	}
	l.rate = 100 << 20
	if l.awaitFile(l.laptop, hash); l.ends[0].Status().Congested {
		t.Error("the link counts as congested after the transfer")
	}
}

func TestStatusIsBehindUntilTentativeEditsHaveArrived(t *testing.T) {
	l := newSimulatedLink(t, slowRate, mobileLatency, 1)
	l.peers[0].append(t, note())
	l.connect()
	if l.run(time.Minute, func() bool { return l.ends[0].Status().Live }); !l.ends[0].Status().Behind {
		t.Error("the Hello announced an edit, but the laptop is not behind")
	}
	if l.run(time.Minute, nil); l.ends[0].Status().Behind {
		t.Error("the laptop stays behind")
	}
}

func TestTransfersFinishOnceOnALinkThatKeepsDropping(t *testing.T) {
	l := newSimulatedLink(t, slowRate, mobileLatency, 1)
	node, down, up := l.peers[0], randomContent(1, 3<<19), randomContent(2, 3<<19)
	for i := range 100 {
		draft := note()
		draft.Mutations[1].Value = record.Text(hex.EncodeToString(randomContent(uint64(i), 30<<10)))
		node.append(t, draft)
		node.decide(t)
	}
	downHash, upHash := l.attach(node, down), l.attach(l.laptop, up)
	node.decide(t)
	snapshot, err := session.SnapshotsOf(node.store).Open(t.Context(), record.Organisation)
	l.check(err)
	all, err := snapshot.Next(nil, 1<<30)
	snapshot.Close()
	l.check(err)
	for minute := 0; !l.laptop.store.Blobs().Has(downHash) || !node.store.Blobs().Has(upHash); minute++ {
		if minute == 8 {
			t.Fatalf("only %d rows and %d bytes of files have arrived", l.snapshotRows, l.blobBytes)
		}
		l.connect()
		l.run(40*time.Second, nil) // The rest of the minute is lost to noticing the silence and dialling.
		l.drop()
		node.append(t, note()) // The site keeps working, so its frontier moves.
		node.decide(t)
	}
	l.laptop.assertHasBlob(t, down)
	node.assertHasBlob(t, up)
	if l.blobBytes != len(down)+len(up) || l.snapshotRows != len(all.Rows) {
		t.Errorf("%d bytes of files and %d of %d rows were delivered", l.blobBytes, l.snapshotRows, len(all.Rows))
	}
}
