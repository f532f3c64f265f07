package healthmonitor

import (
	"net/http"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"holdfast/app/node/health"
	"holdfast/backend/core/fault"
	"holdfast/backend/core/i18n"
)

// MetricsHandler returns the handler of /metrics. current returns the monitor, or nil while no site is open.
func MetricsHandler(current func() *Monitor) http.Handler {
	process := prometheus.NewRegistry()
	process.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return readOnly(func(w http.ResponseWriter, r *http.Request) {
		_, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		switch node, err := scrape(current(), strings.TrimSpace(token)); {
		case fault.Is(err, fault.Forbidden):
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, fault.SentenceOf(err), http.StatusUnauthorized)
		case err != nil:
			http.Error(w, fault.SentenceOf(err), http.StatusServiceUnavailable)
		default:
			promhttp.HandlerFor(prometheus.Gatherers{node, process}, promhttp.HandlerOpts{}).ServeHTTP(w, r)
		}
	})
}

// scrape checks the token, and then measures the node of a monitor, which may be nil.
func scrape(m *Monitor, token string) (prometheus.Gatherer, error) {
	if m == nil || !m.Cluster.Replica().IsNode() {
		return nil, fault.New(fault.Unavailable, "healthmonitor.scrape", i18n.T(
			"health.metricsNeedNode", "This device is not a sync node, or is still starting. Read the metrics from a node.",
		))
	}
	if err := m.authorize(token); err != nil {
		return nil, err
	}
	report, own, err := m.evaluate()
	if err != nil {
		return nil, err
	}
	registry := prometheus.NewRegistry()
	return registry, registry.Register(prometheus.CollectorFunc(func(metrics chan<- prometheus.Metric) {
		gauges(metrics).addSample(own)
		gauges(metrics).addReport(report, m.Env.Device.String())
	}))
}

// gauges receives the metrics of one scrape. Dashboards and alert rules depend on their names and labels, so these never change.
type gauges chan<- prometheus.Metric

// add sends one gauge. labels holds names and values in turn.
func (g gauges) add(name, help string, value float64, labels ...string) {
	constant := prometheus.Labels{}
	for i := 0; i < len(labels); i += 2 {
		constant[labels[i]] = strings.ToValidUTF8(labels[i+1], "")
	}
	g <- prometheus.MustNewConstMetric(prometheus.NewDesc("holdfast_"+name, help, nil, constant), prometheus.GaugeValue, value)
}

// addSample sends what this node has measured about itself.
func (g gauges) addSample(s *health.Sample) {
	g.add("build_info", "The version of Holdfast, as a label.", 1, "version", s.Version)
	g.add("quorum", "Whether this node knows a leader, which takes a majority of the nodes.", oneIf(s.HasQuorum))
	g.add("leader", "Whether this node is the leader.", oneIf(s.IsLeader))
	g.add("replication_lag_commits", "Commits that a connected node has and this one lacks.", float64(s.Lag.Count))
	g.add("replication_lag_seconds", "How long this node has been waiting for those commits.", s.Lag.Age.Seconds())
	g.add("unsynced_edits", "Edits on this node that are not committed yet.", float64(s.Unsynced.Count))
	g.add("oldest_unsynced_edit_age_seconds", "Age of the oldest edit that is not committed yet.", s.Unsynced.Age.Seconds())
	g.add("mail_queue_messages", "Emails that are waiting to be sent.", float64(s.Mail.Count))
	g.add("mail_queue_oldest_age_seconds", "Age of the oldest email that is waiting to be sent.", s.Mail.Age.Seconds())
	if s.Disk.Size > 0 {
		g.add("disk_free_bytes", "Available space on the file system of the data folder.", float64(s.Disk.Free))
		g.add("disk_size_bytes", "Size of the file system of the data folder.", float64(s.Disk.Size))
	}
	for name, expiry := range s.Certificates {
		g.add("certificate_expiry_timestamp_seconds", "When a certificate expires.", float64(expiry.Unix()), "certificate", name)
	}
}

// addReport sends what this node knows about the cluster, and the results of its own checks. Unknown results are left out.
func (g gauges) addReport(report *health.Report, ownID string) {
	g.add("nodes", "Sync nodes in the cluster.", float64(len(report.Nodes)))
	g.add(
		"last_backup_timestamp_seconds", "When any node made the newest verified backup, or 0 if none has.",
		float64(max(0, report.LastBackup.Unix())),
	)
	for _, check := range report.Checks {
		switch isOK := oneIf(check.State == health.OK); {
		case check.State == health.Unknown:
		case check.Name == health.Reachable:
			g.add("node_reachable", "Whether a node of the cluster responds.", isOK, "node", check.Node.Name, "node_id", check.Node.ID)
		case check.Node == nil || check.Node.ID == ownID:
			g.add("check_ok", "Whether a health check of this node or of the cluster passes.", isOK, "check", check.Name)
		}
	}
}

func oneIf(is bool) float64 {
	if is {
		return 1
	}
	return 0
}
