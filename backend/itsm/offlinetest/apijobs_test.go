package offlinetest

import (
	"fmt"
	"strings"

	"holdfast/app/apptest"
)

const initialStock = 100

func (x *trial) prepareSupply() {
	x.supply = x.leader.Create(x.t, "supply", object{"title": "Toner " + x.name, "quantity": initialStock})
}

// workJob attaches a report to a ticket that was just logged, and uses a part for it.
func (x *trial) workJob(s step, d *deed) {
	x.devices[s.by].Attach(x.t, d.record, "report.txt", "text/plain", []byte(d.typed))
	apptest.Post[any](x.t, x.devices[s.by], "/supplies/"+x.supply+"/book", object{"amount": -1, "for": d.record})
	d.isJob = true
}

// jobsStayWhole requires each job's file, and a job for each part that left the stock.
func (x *trial) jobsStayWhole() {
	if x.supply == "" {
		return
	}
	want := initialStock
	for _, d := range x.deeds {
		if !d.isJob {
			continue
		}
		if !strings.Contains(x.devices[d.by].Body(x.t, "/records/"+d.record+"/attachments"), "report.txt") {
			x.violate("the file is unreachable: %v", d)
		}
		if show(x.t, x.leader, d.record) != nil {
			want--
		}
	}
	if got := show(x.t, x.leader, x.supply)["quantity"].Value; fmt.Sprint(got) != fmt.Sprint(want) {
		x.violate("the stock is %v, but the jobs leave %d", got, want)
	}
}
