package program

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"holdfast/backend/core/testtier"
	"holdfast/backend/core/waittest"
	"holdfast/backend/service/metrics"
	"holdfast/backend/site/metriccache"
)

func broughtIn(t testing.TB, p *Program, file string) {
	running := prepareImport(t, p.Imports(), []byte(file))
	if err := p.Imports().Run(t.Context(), running); err != nil {
		t.Fatal(err)
	}
	waitForImportState(t, p.Imports(), running, "done")
	waitCommitted(t, p)
}

// threeYearsOfTickets returns a table of tickets as another tool would export it.
func threeYearsOfTickets(count int) string {
	random, lines := rand.New(rand.NewPCG(3, 3)), []string{"Number,Title,Status,Created,Resolved at,Team,Priority,Caller"}
	for i := range count {
		opened := time.Now().Add(-time.Duration(24+random.IntN(3*365*24)) * time.Hour)
		status, resolved := "Closed", opened.Add(time.Duration(random.IntN(1400))*time.Minute).Format(time.RFC3339)
		if i%50 == 0 {
			status, resolved = "In progress", ""
		}
		lines = append(
			lines,
			fmt.Sprintf("T%d,Fault,%s,%s,%s,Team %d,%d,User %d", i, status, opened.Format(time.RFC3339), resolved, i%12, 1+i%4, i%120),
		)
	}
	return strings.Join(lines, "\n")
}

func TestReportsDuringErasuresNeverSeeAnEmptyCache(t *testing.T) {
	p := foundSite(t, t.TempDir())
	defer closeProgram(t, p)
	cache := p.Services().MetricCache.(interface {
		metriccache.Source
		Discard() error
	})
	var running sync.WaitGroup
	for range 8 {
		running.Go(func() {
			for range 50 {
				count := 0
				err := errors.Join(cache.Discard(), cache.WithFacts(t.Context(), func(facts *metrics.Facts) { count = len(facts.Packed) }))
				if err != nil || count == 0 {
					t.Errorf("the report sees %d facts, error %v", count, err)
					return
				}
			}
		})
	}
	running.Wait()
}

func TestCachedMetricsMatchRecomputedOnes(t *testing.T) {
	testtier.Slow(t)
	folder := t.TempDir()
	p := foundSite(t, folder)
	broughtIn(t, p, threeYearsOfTickets(2000))
	waittest.True(t, "the cache file, which is written without a request", func() bool {
		_, err := os.Stat(p.folder.Path(metricCacheFile))
		return err == nil
	})
	want := reportText(t, p, "resolution?by=team")
	createTentativeTicket(t, p)
	for _, damaged := range []bool{false, true} {
		closeProgram(t, p)
		if _, err := os.Stat(p.folder.Path(metricCacheFile)); err != nil ||
			damaged && os.Truncate(p.folder.Path(metricCacheFile), 999) != nil {
			t.Fatal(err)
		}
		p = openAt(t, folder)
		checkContainsAll(t, reportText(t, p, "resolution?by=team")+reportText(t, p, "backlog"), want+"|41|")
	}
	closeProgram(t, p)
}
