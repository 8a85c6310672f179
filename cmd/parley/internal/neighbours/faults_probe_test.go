//go:build linux

package neighbours_test

import "parley/internal/testport"

// closePublicAddress lets the probe of a healthy centre reach a port at which no load balancer listens.
func closePublicAddress(i *incident) {
	i.start(i.add())
	i.open()
	i.probes = append(i.probes, startProbe(i.t, "http://127.0.0.1:"+testport.Reserve(i.t), i.token))
	i.present()
}

// loseProbe gives Prometheus the address of a probe that does not run.
func loseProbe(i *incident) {
	i.start(i.add())
	i.probes = append(i.probes, "127.0.0.1:"+testport.Reserve(i.t))
	i.present()
}
