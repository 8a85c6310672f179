package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/net/dns/dnsmessage"

	"parley/cluster/rebalancer"
	"parley/internal/testlevel"
)

// The rendered command of a pod starts a node that waits for the other pods.
func TestChartPodWaits(t *testing.T) {
	t.Parallel()
	startAlone(newKubelet(t))
}

// startAlone starts the last pod without the others, checks its probes, and stops it.
func startAlone(k *kubelet) {
	k.start(2)
	eventually(k.t, "parley-2 is alive", func() bool { return k.probe(2, k.spec.StartupProbe) == 200 })
	if live, ready := k.probe(2, k.spec.LivenessProbe), k.probe(2, k.spec.ReadinessProbe); live != 200 || ready != 503 {
		k.t.Errorf("the probes of a pod that waits answer %d and %d", live, ready)
	}
	k.stop(2, syscall.SIGTERM)
}

// The rendered commands form one cluster after parley init, and the first pod loses its volume while the others are down.
func TestChartPods(t *testing.T) {
	testlevel.Proof(t)
	t.Parallel()
	k := newKubelet(t)
	startAlone(k)
	k.start(1)
	k.start(2)
	k.start(0)
	eventually(t, "parley-0 waits for parley init", func() bool {
		log, _ := os.ReadFile(k.pods[0].log)
		return strings.Contains(string(log), "run parley init")
	})
	if link := k.exec(0, "init"); !strings.HasPrefix(link, "https://chat.example.org/login#link=") {
		t.Errorf("the sign-in link is %q", link)
	}
	before := k.awaitCluster()

	if metrics, cluster := k.get(1, "ops", "/metrics"), k.get(1, "ops", "/cluster"); metrics != 200 || cluster != 401 {
		t.Errorf("without the token, the operations port answers %d for metrics and %d for the cluster", metrics, cluster)
	}
	k.exec(0, "backup", "create", "--to", filepath.Join(k.dir, "backups"), "--ops", k.address(0, "ops"))
	if keys, _ := filepath.Glob(filepath.Join(k.dir, "backups/*/keys/gossip.key")); len(keys) != 1 {
		t.Error("the backup lacks the keys of the secret")
	}

	for i := range k.pods {
		k.stop(i, syscall.SIGKILL)
	}
	volume := filepath.Join(k.dir, "parley-0", "data")
	do(t, os.RemoveAll(volume))
	k.start(0)
	eventually(k.t, "parley-0 waits for the others", func() bool {
		log, _ := os.ReadFile(k.pods[0].log)
		return strings.Contains(string(log), "waits for its cluster")
	})
	k.start(1)
	k.start(2)
	after := k.awaitCluster()
	for name, node := range before {
		if isNew := after[name] != node; isNew != (name == "parley-0") {
			t.Errorf("%s was node %s and is %s", name, node, after[name])
		}
	}
}

// kubelet runs the pods of the chart as processes. Each start gets a new loopback address, which stands for all addresses of the pod, and
// the mounts are below a folder of the pod.
type kubelet struct {
	t       *testing.T
	dir     string
	objects rendered
	spec    containerSpec
	dns     string   // address of the DNS server
	names   sync.Map // the last byte of each pod's address, by its full name
	starts  byte
	pods    [3]podProcess
}

type podProcess struct {
	ip, log string
	env     []string
	cmd     *exec.Cmd
}

type containerSpec struct {
	Args []string
	Env  []struct {
		Name, Value string
		ValueFrom   struct {
			FieldRef struct {
				FieldPath string `yaml:"fieldPath"`
			} `yaml:"fieldRef"`
			SecretKeyRef struct{ Name, Key string } `yaml:"secretKeyRef"`
		} `yaml:"valueFrom"`
	}
	Ports []struct {
		Name string
		Port int `yaml:"containerPort"`
	}
	Mounts []struct {
		Name string
		Path string `yaml:"mountPath"`
	} `yaml:"volumeMounts"`
	StartupProbe   probeSpec `yaml:"startupProbe"`
	LivenessProbe  probeSpec `yaml:"livenessProbe"`
	ReadinessProbe probeSpec `yaml:"readinessProbe"`
}

type probeSpec struct {
	Get struct{ Path, Port string } `yaml:"httpGet"`
}

// fakeKubectl stores the files of `kubectl create secret generic NAME --from-file=FILE…` in the folder NAME.
const fakeKubectl = `set -e; kubectl() { mkdir "$4"; for f in "${@:5}"; do cp "${f#--from-file=}" "$4"; done; }` + "\n"

// newKubelet creates the secret and renders the chart as docs/operate/kubernetes.md says, but with free ports.
func newKubelet(t *testing.T) *kubelet {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has many loopback addresses")
	}
	k := &kubelet{t: t, dir: t.TempDir()}
	args := []string{"-f", documentedValues(t)}
	for _, name := range []string{"http", "ops", "gossip", "link"} {
		reserved, err := net.Listen("tcp", "127.0.0.1:0")
		do(t, err)
		t.Cleanup(func() { _ = reserved.Close() })
		args = append(args, "--set", fmt.Sprintf("ports.%s=%d", name, reserved.Addr().(*net.TCPAddr).Port))
	}
	k.objects = render(t, "parley", args...)
	k.objects.read(t, statefulSet, strings.TrimSuffix(container, "."), &k.spec)

	testlevel.Program(t, "openssl")
	script := exec.Command(testlevel.Program(t, "bash"), "-c", fakeKubectl+kubernetesExample(t, "Create the keys"))
	script.Dir = k.dir
	if out, err := script.CombinedOutput(); err != nil {
		t.Fatalf("create the keys: %v\n%s", err, out)
	}
	if _, err := os.Stat(filepath.Join(k.dir, "parley-keys", "ca.key")); err == nil {
		t.Error("the secret contains ca.key")
	}
	k.serveDNS()
	return k
}

// mount fills the folder of a volume. The files of a secret are symbolic links, as on Kubernetes.
func (k *kubelet) mount(volume, dir string) {
	if _, err := os.Stat(dir); err == nil {
		return
	}
	do(k.t, os.MkdirAll(dir, 0o700))
	switch volume {
	case "data":
		do(k.t, os.Mkdir(filepath.Join(dir, "lost+found"), 0o700))
	case "keys":
		files, _ := filepath.Glob(filepath.Join(k.dir, k.objects.text(k.t, statefulSet, podSpec+"volumes[0].secret.secretName"), "*"))
		for _, file := range files {
			do(k.t, os.Symlink(file, filepath.Join(dir, filepath.Base(file))))
		}
	case "config":
		var files map[string]string
		k.objects.read(k.t, "ConfigMap/"+k.objects.text(k.t, statefulSet, podSpec+"volumes[1].configMap.name"), "data", &files)
		for name, text := range files {
			do(k.t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o400))
		}
	}
}

func (k *kubelet) start(i int) {
	t, name := k.t, fmt.Sprint("parley-", i)
	k.starts++
	p := podProcess{ip: fmt.Sprint("127.0.1.", k.starts), log: filepath.Join(k.dir, fmt.Sprint(name, ".", k.starts, ".log")), env: []string{"POD_DNS=" + k.dns}}
	for _, e := range k.spec.Env {
		value := e.Value
		switch from := e.ValueFrom; {
		case from.FieldRef.FieldPath == "metadata.name":
			value = name
		case from.FieldRef.FieldPath == "status.podIP", value == "0.0.0.0":
			value = p.ip
		case from.SecretKeyRef.Name != "":
			text, err := os.ReadFile(filepath.Join(k.dir, from.SecretKeyRef.Name, from.SecretKeyRef.Key))
			do(t, err)
			value = string(text)
		}
		for _, m := range k.spec.Mounts {
			if strings.HasPrefix(e.Value+"/", m.Path+"/") {
				k.mount(m.Name, filepath.Join(k.dir, name, m.Path))
				value = filepath.Join(k.dir, name, e.Value)
			}
		}
		p.env = append(p.env, e.Name+"="+value)
	}
	log, err := os.Create(p.log)
	do(t, err)
	defer log.Close()
	p.cmd = exec.CommandContext(t.Context(), "parley-pod", k.spec.Args...)
	p.cmd.Env, p.cmd.Stdout, p.cmd.Stderr = p.env, log, log
	do(t, p.cmd.Start())
	t.Cleanup(func() {
		_ = p.cmd.Wait() // the end of the test has killed it
		if text, _ := os.ReadFile(p.log); t.Failed() {
			t.Logf("%s:\n%s", p.log, text)
		}
	})
	k.pods[i] = p
	k.names.Store(name+"."+k.objects.text(t, statefulSet, "spec.serviceName")+".support.svc.cluster.local.", k.starts)
}

// stop ends a pod. Its name keeps the old address, as in the cache of a DNS server.
func (k *kubelet) stop(i int, signal syscall.Signal) {
	do(k.t, k.pods[i].cmd.Process.Signal(signal))
	if err := k.pods[i].cmd.Wait(); err != nil && signal != syscall.SIGKILL {
		k.t.Errorf("parley-%d ends with %v", i, err)
	}
}

// exec is kubectl exec.
func (k *kubelet) exec(i int, args ...string) string {
	k.t.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(k.t.Context(), "parley-pod", args...)
	cmd.Env, cmd.Stderr = k.pods[i].env, &stderr
	out, err := cmd.Output()
	if err != nil {
		k.t.Fatalf("parley %q: %v\n%s", args, err, &stderr)
	}
	return string(out)
}

func (k *kubelet) address(i int, port string) string {
	for _, p := range k.spec.Ports {
		if p.Name == port {
			return net.JoinHostPort(k.pods[i].ip, strconv.Itoa(p.Port))
		}
	}
	k.t.Fatalf("the container has no port %q", port)
	return ""
}

// get returns the status of a page, or 0.
func (k *kubelet) get(i int, port, path string) int {
	resp, err := (&http.Client{Timeout: 5 * time.Second}).Get("http://" + k.address(i, port) + path)
	if err != nil {
		return 0
	}
	defer resp.Body.Close()
	_, _ = io.Copy(io.Discard, resp.Body)
	return resp.StatusCode
}

func (k *kubelet) probe(i int, p probeSpec) int { return k.get(i, p.Get.Port, p.Get.Path) }

// awaitCluster waits until all pods are ready and one of them can be lost. It returns the ids of the nodes by their names.
func (k *kubelet) awaitCluster() map[string]string {
	k.t.Helper()
	for i := range k.pods {
		eventually(k.t, fmt.Sprintf("parley-%d is ready", i), func() bool { return k.probe(i, k.spec.ReadinessProbe) == 200 })
	}
	nodes := map[string]string{}
	eventually(k.t, "a node can be lost", func() bool {
		var status rebalancer.Status
		do(k.t, json.Unmarshal([]byte(k.exec(0, "cluster", "status", "--json", "--ops", k.address(0, "ops"))), &status))
		clear(nodes)
		for _, n := range status.Nodes {
			if n.State == "serving" && n.Held == status.Shards {
				nodes[n.Name] = n.Node
			}
		}
		return status.Safe && len(status.Moves) == 0 && slices.Equal(slices.Sorted(maps.Keys(nodes)), []string{"parley-0", "parley-1", "parley-2"})
	})
	return nodes
}

// serveDNS answers for the headless service.
func (k *kubelet) serveDNS() {
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	do(k.t, err)
	k.dns = conn.LocalAddr().String()
	var served sync.WaitGroup
	k.t.Cleanup(func() { _ = conn.Close(); served.Wait() })
	served.Go(func() {
		for packet := make([]byte, 1500); ; {
			n, from, err := conn.ReadFrom(packet)
			if err != nil {
				return
			}
			var m dnsmessage.Message
			if m.Unpack(packet[:n]) != nil || len(m.Questions) != 1 {
				continue
			}
			q := m.Questions[0]
			m.Response, m.Authoritative, m.Additionals = true, true, nil
			m.RCode = dnsmessage.RCodeNameError
			k.names.Range(func(name, host any) bool {
				if _, service, _ := strings.Cut(name.(string), "."); name != q.Name.String() && service != q.Name.String() {
					return true
				}
				if m.RCode = dnsmessage.RCodeSuccess; q.Type == dnsmessage.TypeA {
					m.Answers = append(m.Answers, dnsmessage.Resource{
						Header: dnsmessage.ResourceHeader{Name: q.Name, Class: q.Class}, Body: &dnsmessage.AResource{A: [4]byte{127, 0, 1, host.(byte)}},
					})
				}
				return true
			})
			if answer, err := m.Pack(); err == nil {
				_, _ = conn.WriteTo(answer, from)
			}
		}
	})
}

// useDNS makes this process look names up only at the given server.
func useDNS(server string) {
	net.DefaultResolver = &net.Resolver{PreferGo: true, Dial: func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "udp", server)
	}}
}
