package neighbours_test

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"parley/internal/testlevel"
	"parley/internal/testport"
)

// The users of the control plane.
const (
	clusterAdmin      = "cluster-admin"
	namespaceAdmin    = "namespace-admin" // has no rights until a test grants them
	controllerManager = "system:kube-controller-manager"
	setController     = "system:serviceaccount:kube-system:statefulset-controller"
)

// controlPlane is etcd, the API server and the controller manager of Kubernetes. Without a scheduler and a kubelet, no pod runs.
type controlPlane struct {
	*server // the controller manager
	api     // as clusterAdmin

	certificate string            // the path of the API server's certificate and its authority
	tokens      map[string]string // by user
}

func startControlPlane(t *testing.T) *controlPlane {
	t.Helper()
	dir := t.TempDir()
	ports := []string{testport.Reserve(t), testport.Reserve(t), testport.Reserve(t)}
	etcd, peer := "http://127.0.0.1:"+ports[0], "http://127.0.0.1:"+ports[1]
	startServer(t, exec.Command(testlevel.Program(t, "etcd"),
		"--data-dir="+filepath.Join(dir, "etcd"),
		"--listen-client-urls="+etcd, "--advertise-client-urls="+etcd,
		"--listen-peer-urls="+peer, "--initial-advertise-peer-urls="+peer, "--initial-cluster=default="+peer,
	)).await(t, func() error { return api{client: http.DefaultClient, url: etcd}.get("/health", nil) })

	c := &controlPlane{certificate: filepath.Join(dir, "apiserver.crt"), tokens: map[string]string{}}
	groups := map[string]string{clusterAdmin: "system:masters"}
	var users string
	for _, user := range []string{clusterAdmin, namespaceAdmin, controllerManager, setController} {
		c.tokens[user] = rand.Text()
		users += fmt.Sprintf("%s,%s,%[2]s,%s\n", c.tokens[user], user, groups[user])
	}
	c.api = api{url: "https://127.0.0.1:" + ports[2], token: c.tokens[clusterAdmin]}
	key := filepath.Join(dir, "apiserver.key") // the server creates it, and signs the tokens of service accounts with it too
	startServer(t, exec.Command(testlevel.Program(t, "kube-apiserver"),
		"--etcd-servers="+etcd, "--cert-dir="+dir, "--secure-port="+ports[2],
		"--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none",
		"--service-cluster-ip-range=10.0.0.0/24",
		"--authorization-mode=RBAC", "--token-auth-file="+tempFile(t, "users.csv", users),
		"--service-account-issuer="+c.url, "--service-account-key-file="+key, "--service-account-signing-key-file="+key,
	)).await(t, c.ready)

	c.server = startServer(t, exec.Command(testlevel.Program(t, "kube-controller-manager"),
		"--kubeconfig="+c.kubeconfig(t, controllerManager, "default"),
		"--secure-port=0", "--leader-elect=false", "--use-service-account-credentials",
		"--controllers=statefulset,serviceaccount,garbagecollector,clusterrole-aggregation",
	))
	return c
}

// ready returns nil once the API server has written its certificate and serves.
func (c *controlPlane) ready() error {
	certificate, err := os.ReadFile(c.certificate)
	if err != nil {
		return err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(certificate)
	c.client = &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}}}
	return c.get("/readyz", nil)
}

// kubeconfig returns the path of a new configuration for kubectl and Helm.
func (c *controlPlane) kubeconfig(t *testing.T, user, namespace string) string {
	return tempFile(t, "kubeconfig", fmt.Sprintf(`
apiVersion: v1
kind: Config
current-context: test
contexts: [{name: test, context: {cluster: test, user: test, namespace: %q}}]
clusters: [{name: test, cluster: {server: %q, certificate-authority: %q}}]
users: [{name: test, user: {token: %q}}]
`, namespace, c.url, c.certificate, c.tokens[user]))
}
