package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"parley/internal/testlevel"
	"parley/node/config"
)

const chart = "../../deploy/helm/parley"

// helm runs the helm that tools/setup.sh has installed, or that of the machine.
func helm(t *testing.T, args ...string) (stdout []byte, err error) {
	t.Helper()
	program := testlevel.Program(t, "helm")
	files, _ := filepath.Glob(chart + "/templates/*")
	top, _ := filepath.Glob(chart + "/*.*")
	for _, name := range append(files, top...) { // the test cache knows only of files that this process reads
		_, err := os.ReadFile(name)
		do(t, err)
	}
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), program, append(args, "--kube-version", "1.30.0")...)
	cmd.Stderr, cmd.Env = &stderr, append(os.Environ(), "KUBECACHEDIR="+t.TempDir())
	if stdout, err = cmd.Output(); err != nil {
		err = fmt.Errorf("helm %q: %w\n%s%s", args, err, stdout, &stderr)
	}
	return stdout, err
}

// rendered contains the YAML of the objects of a release, by kind and name: "Service/parley".
type rendered map[string][]byte

func render(t *testing.T, release string, args ...string) rendered {
	t.Helper()
	out, err := helm(t, append([]string{"template", release, chart, "--namespace", "support"}, args...)...)
	do(t, err)
	objects := rendered{}
	for d := yaml.NewDecoder(bytes.NewReader(out)); ; { // the decoder refuses duplicate keys
		var o map[string]any
		err := d.Decode(&o)
		if errors.Is(err, io.EOF) {
			return objects
		}
		do(t, err)
		name := fmt.Sprint(o["kind"], "/", o["metadata"].(map[string]any)["name"])
		objects[name], err = yaml.Marshal(o)
		do(t, err)
	}
}

// read decodes a part of an object.
func (r rendered) read(t *testing.T, object, path string, into any) {
	t.Helper()
	p, err := yaml.PathString("$." + path)
	do(t, err)
	if err := p.Read(bytes.NewReader(r[object]), into); err != nil {
		t.Fatalf("%s, %s: %v", object, path, err)
	}
}

func (r rendered) text(t *testing.T, object, path string) string {
	t.Helper()
	var v any
	r.read(t, object, path, &v)
	return fmt.Sprint(v)
}

// kubernetesExample returns the indented block of docs/operate/kubernetes.md after the line that begins with intro.
func kubernetesExample(t *testing.T, intro string) string {
	t.Helper()
	page, err := os.ReadFile("../../docs/operate/kubernetes.md")
	do(t, err)
	block := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(intro) + `.*\n\n((?:    .*\n)+)`).FindSubmatch(page)
	if block == nil {
		t.Fatalf("docs/operate/kubernetes.md has no example after %q", intro)
	}
	return regexp.MustCompile(`(?m)^    `).ReplaceAllString(string(block[1]), "")
}

// documentedValues returns a file with the values of docs/operate/kubernetes.md.
func documentedValues(t *testing.T) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "values.yaml")
	do(t, os.WriteFile(file, []byte(kubernetesExample(t, "Write your values")), 0o600))
	return file
}

const (
	statefulSet = "StatefulSet/parley"
	podSpec     = "spec.template.spec."
	container   = podSpec + "containers[0]."
)

func TestChartObjects(t *testing.T) {
	t.Parallel()
	values := documentedValues(t)
	_, err := helm(t, "lint", "--strict", chart, "-f", values)
	do(t, err)
	plain := render(t, "parley")
	full := render(t, "parley", "-f", values, "--set", "replicas=5,existingSecret=mine,config.limits.connections=1000000,nodeSelector.disk=ssd",
		"--set", "extraEnv[0].name=GOGC,extraEnv[0].value=off,podLabels.team=sre,affinity.nodeAffinity.x=y,priorityClassName=high")
	if len(plain) != 5 || len(full) != 9 {
		t.Errorf("%d objects by default and %d with Ingress, ServiceMonitor and rollout guard, want 5 and 9",
			len(plain), len(full))
	}
	company := render(t, "parley", "-f", configFile(t, kubernetesExample(t, "Then name it in")))
	routed := render(t, "parley", "-f", configFile(t, kubernetesExample(t, "For the Gateway API")))
	selector := "map[app.kubernetes.io/instance:parley app.kubernetes.io/name:parley]"
	for _, tt := range []struct {
		in                 rendered
		object, path, want string
	}{
		{plain, statefulSet, "spec.podManagementPolicy", "Parallel"},
		{plain, statefulSet, "spec.serviceName", "parley-headless"},
		{plain, statefulSet, "spec.selector.matchLabels", selector},
		{plain, statefulSet, "spec.template.metadata.labels", selector},
		{plain, statefulSet, podSpec + "enableServiceLinks", "false"},
		{plain, statefulSet, podSpec + "affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[*].podAffinityTerm.topologyKey",
			"[kubernetes.io/hostname topology.kubernetes.io/zone]"},
		{plain, statefulSet, podSpec + "topologySpreadConstraints[0]",
			"map[labelSelector:map[matchLabels:" + selector + "] maxSkew:1 topologyKey:topology.kubernetes.io/zone whenUnsatisfiable:ScheduleAnyway]"},
		{plain, statefulSet, podSpec + "securityContext.runAsNonRoot", "true"},
		{plain, statefulSet, container + "securityContext.readOnlyRootFilesystem", "true"},
		{plain, statefulSet, container + "image", "parley:" + strings.TrimSuffix(version, "-dev")},
		{plain, statefulSet, container + "ports[*].name", "[http gossip gossip-udp link]"},
		{plain, statefulSet, container + "env[9]", "map[name:PARLEY_OPS_BIND value:127.0.0.1]"},
		{plain, "Service/parley-headless", "spec.clusterIP", "None"},
		{plain, "Service/parley-headless", "spec.publishNotReadyAddresses", "true"},
		{plain, "Service/parley-headless", "spec.selector", selector},
		{plain, "Service/parley", "spec.selector", selector},
		{plain, "PodDisruptionBudget/parley", "spec", "map[maxUnavailable:1 selector:map[matchLabels:" + selector + "]]"},

		{full, statefulSet, container + "args", plain.text(t, statefulSet, container+"args")},
		{full, statefulSet, container + "env[6]", "map[name:PARLEY_PUBLIC_URL value:https://chat.example.org]"},
		{full, statefulSet, container + "env[14]", "map[name:GOGC value:off]"},
		{full, statefulSet, podSpec + "volumes[0].secret.secretName", "mine"},
		{full, statefulSet, podSpec + "nodeSelector", "map[disk:ssd]"},
		{full, statefulSet, podSpec + "priorityClassName", "high"},
		{full, statefulSet, podSpec + "affinity", "map[nodeAffinity:map[x:y]]"},
		{full, statefulSet, "spec.template.metadata.labels.team", "sre"},
		{full, "Service/parley", "spec.ports[*].targetPort", "[http]"},
		{full, "Service/parley-headless", "spec.ports[*].targetPort", full.text(t, "Service/parley-headless", "spec.ports[*].name")},
		{full, "Service/parley-headless", "spec.ports[3].name", full.text(t, "ServiceMonitor/parley", "spec.endpoints[0].port")},
		{full, "ValidatingAdmissionPolicyBinding/rollout-guard.parley.support", "spec.paramRef.name", "parley"},
		{full, "Ingress/parley", "spec.tls", "[map[hosts:[chat.example.org] secretName:chat-tls]]"},
		{full, "Ingress/parley", "spec.rules[0].http.paths[0].backend.service", "map[name:parley port:map[name:http]]"},

		{routed, statefulSet, container + "env[6].value", "https://chat.example.org"},
		{routed, "HTTPRoute/parley", "spec.parentRefs", "[map[name:public namespace:gateways]]"},
		{routed, "HTTPRoute/parley", "spec.rules", "[map[backendRefs:[map[name:parley port:80]] timeouts:map[request:0s]]]"},

		{company, statefulSet, container + "env[14]", "map[name:PARLEY_OUTGOING_CA_FILE value:/authorities/ca.crt]"},
		{company, statefulSet, container + "volumeMounts[4]", "map[mountPath:/authorities name:authorities readOnly:true]"},
		{company, statefulSet, podSpec + "volumes[3]", "map[configMap:map[items:[map[key:ca.crt path:ca.crt]] name:company-ca] name:authorities]"},

		{render(t, "chat", "--set", "replicas=1"), "StatefulSet/chat-parley", container + "args",
			"[serve --expect=1 --join=chat-parley-0.chat-parley-headless.support.svc.cluster.local --discover=chat-parley-headless.support.svc.cluster.local]"},
	} {
		if got := tt.in.text(t, tt.object, tt.path); got != tt.want {
			t.Errorf("%s, %s: %s, want %s", tt.object, tt.path, got, tt.want)
		}
	}

	var files map[string]string
	full.read(t, "ConfigMap/parley", "data", &files)
	loaded, err := config.Load(config.Sources{FileName: "parley.yaml", File: []byte(files["parley.yaml"])})
	do(t, err)
	if loaded.Limits.Connections != 1_000_000 || loaded.Proxies != "10.244.0.0/16" || loaded.Peers.ReplaceIn <= config.Default().Peers.ReplaceIn {
		t.Errorf("the configuration is\n%s", files["parley.yaml"])
	}
	if path := "spec.template.metadata.annotations"; plain.text(t, statefulSet, path) == full.text(t, statefulSet, path) {
		t.Error("another configuration does not restart the pods")
	}
}

func TestChartRunsTheProbe(t *testing.T) {
	t.Parallel()
	const secret, probe = "probe.existingSecret=key", "Deployment/parley-probe"
	r := render(t, "parley", "-f", documentedValues(t), "--set", secret, "--set", "caBundle.configMap=company")
	labels := "map[app.kubernetes.io/instance:parley app.kubernetes.io/name:parley-probe]"
	for _, tt := range []struct{ object, path, want string }{
		{probe, container + "args", "[probe --url=https://chat.example.org --listen=:9091]"},
		{probe, container + "envFrom", "[map[secretRef:map[name:key]]]"},
		{probe, container + "env[0].name", "PARLEY_OUTGOING_CA_FILE"},
		{probe, podSpec + "volumes[0].configMap.name", "company"},
		{probe, "spec.template.metadata.labels", labels},
		{"Service/parley-probe", "spec.selector", labels},
		{"Service/parley-probe", "metadata.labels", labels},
		{"ServiceMonitor/parley-probe", "spec.selector.matchLabels", labels},
	} {
		if got := r.text(t, tt.object, tt.path); got != tt.want {
			t.Errorf("%s, %s: %s, want %s", tt.object, tt.path, got, tt.want)
		}
	}
	_, err := helm(t, "template", "parley", chart, "--set", secret)
	if err == nil || !strings.Contains(err.Error(), "needs the public address") {
		t.Errorf("a probe without a public address: %v", err)
	}
}

func TestChartPassesTheZoneOn(t *testing.T) {
	t.Parallel()
	labelled := render(t, "parley", "-f", configFile(t, kubernetesExample(t, "From Kubernetes 1.35")), "--set", "topologySpreadConstraints[0].maxSkew=2")
	listed := render(t, "parley", "-f", configFile(t, kubernetesExample(t, "Then list them")), "--set", "replicas=4")
	for _, tt := range []struct {
		in         rendered
		path, want string
	}{
		{labelled, container + "env[14]", "map[name:PARLEY_ZONE valueFrom:map[fieldRef:map[fieldPath:metadata.labels['topology.kubernetes.io/zone']]]]"},
		{labelled, podSpec + "topologySpreadConstraints", "[map[maxSkew:2]]"},
		{listed, container + "env[0].name", "PARLEY_NAME"}, // a variable can refer only to earlier ones
		{listed, container + "env[3]", "map[name:PARLEY_CONFIG value:/etc/parley/$(PARLEY_NAME).yaml]"},
	} {
		if got := tt.in.text(t, statefulSet, tt.path); got != tt.want {
			t.Errorf("%s: %s, want %s", tt.path, got, tt.want)
		}
	}
	var files map[string]string
	listed.read(t, "ConfigMap/parley", "data", &files)
	for i, zone := range []string{"eu-west-1b", "eu-west-1a", "eu-west-1c", ""} {
		name := fmt.Sprintf("parley-%d.yaml", i)
		loaded, err := config.Load(config.Sources{FileName: name, File: []byte(files[name])})
		if err != nil || loaded.Zone != zone || loaded.Peers.ReplaceIn == config.Default().Peers.ReplaceIn {
			t.Errorf("%s: %v\n%s", name, err, files[name])
		}
	}
}

func TestChartRefusesWrongValues(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]string{
		"replicaCount=3":              "replicaCount",
		"publicURL=chat.example.org":  "publicURL",
		"config.ops_token=secret":     "remove ops_token from config",
		"config.peers.bind=0.0.0.0":   "remove peers.bind from config",
		"config.s3.secret_key=secret": "PARLEY_S3_SECRET_KEY",
		"config.zone=a":               "zone.podLabel",
		"zone.ofPods={a b}":           "ofPods",
		"ingress.enabled=true":        "ingress.host is needed",
		"httpRoute.enabled=true":      "httpRoute.parentRefs are needed",

		"config.outgoing.proxy=http://a:b@proxy":            "PARLEY_OUTGOING_PROXY",
		"config.outgoing.ca_file=/ca,caBundle.configMap=ca": "remove outgoing.ca_file",
	} {
		_, err := helm(t, "template", "parley", chart, "--set", value)
		if _, reason, _ := strings.Cut(fmt.Sprint(err), "\n"); !strings.Contains(reason, want) {
			t.Errorf("%s: %v", value, err)
		}
	}
}

func TestChartRefusesAnUpgradeWhileAPodIsDown(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		status, set string
		refused     bool
	}{
		{`{"readyReplicas":2}`, "image.tag=next", true},
		{`{"readyReplicas":2}`, "allowUnsafeUpgrade=true", false},
		{`{"readyReplicas":2}`, "replicas=0", false},
		{`{"readyReplicas":3}`, "replicas=4", false},
		{`{}`, "image.tag=next", false},
	} {
		_, err := helm(t, "template", "parley", chart, "--namespace", "support", "--is-upgrade", "--dry-run=server", "--set", tt.set,
			"--set", "podDisruptionBudget.enabled=false", "--disable-openapi-validation",
			"--kubeconfig", serveStatefulSet(t, tt.status))
		if (err != nil) != tt.refused || err != nil && !strings.Contains(err.Error(), "only 2 of 3 pods are ready") {
			t.Errorf("%s with %s: %v", tt.status, tt.set, err)
		}
	}
}

// serveStatefulSet returns the kubeconfig of a mock API server that has a StatefulSet of three pods.
func serveStatefulSet(t *testing.T, status string) string {
	mux := http.NewServeMux()
	for path, body := range map[string]string{
		"/version":      `{"gitVersion":"v1.30.0","major":"1","minor":"30"}`,
		"/api":          `{"versions":["v1"]}`,
		"/api/v1":       `{"resources":[{"name":"services","kind":"Service"},{"name":"configmaps","kind":"ConfigMap"}]}`,
		"/apis":         `{"groups":[{"name":"apps","versions":[{"groupVersion":"apps/v1","version":"v1"}]}]}`,
		"/apis/apps/v1": `{"resources":[{"name":"statefulsets","kind":"StatefulSet","namespaced":true}]}`,

		"/apis/apps/v1/namespaces/support/statefulsets/parley": `{"apiVersion":"apps/v1","kind":"StatefulSet","spec":{"replicas":3},"status":` + status + `}`,
	} {
		mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, body)
		})
	}
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return configFile(t, fmt.Sprintf("current-context: c\ncontexts: [{name: c, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: %q}}]", server.URL))
}
