package neighbours_test

import (
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"parley/internal/testlevel"
)

const (
	install = "helm install parley deploy/helm/parley -f values.yaml"
	upgrade = "helm upgrade parley deploy/helm/parley -f values.yaml"
	restart = "kubectl rollout restart statefulset/parley"

	refusal = "the rollout waits until all pods are ready"
)

// release is an installation of the chart in a namespace of its own. The test plays the kubelet, and reports which pods are ready.
type release struct {
	*controlPlane
	t         *testing.T
	namespace string
	dir       string // the working directory of commands, with deploy/ and a values.yaml that turns the guard on
	user      string // who runs the commands
	pods      string // the path of the pods in the API
	uids      []string
}

func newRelease(t *testing.T, c *controlPlane, namespace string) *release {
	t.Helper()
	r := &release{controlPlane: c, t: t, namespace: namespace, user: clusterAdmin}
	r.pods = "/api/v1/namespaces/" + namespace + "/pods"
	r.dir = filepath.Dir(tempFile(t, "values.yaml", "rolloutGuard: {enabled: true}\n"))
	must(t, os.CopyFS(filepath.Join(r.dir, "deploy/helm"), os.DirFS(repository+"/deploy/helm")))
	must(t, c.call(http.MethodPost, "/api/v1/namespaces", fmt.Sprintf(`{"metadata": {"name": %q}}`, namespace), nil))
	c.await(t, func() error { return c.get("/api/v1/namespaces/"+namespace+"/serviceaccounts/default", nil) })
	return r
}

// try runs commands in bash. The error quotes their output.
func (r *release) try(commands string) error {
	cmd := exec.CommandContext(r.t.Context(), testlevel.Program(r.t, "bash"), "-eo", "pipefail", "-c", commands)
	cmd.Dir = r.dir
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + r.dir, "KUBECONFIG=" + r.kubeconfig(r.t, r.user, r.namespace),
	}
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w\n%s", commands, err, out)
	}
	return nil
}

func (r *release) run(commands string) {
	r.t.Helper()
	must(r.t, r.try(commands))
}

// runManual runs the commands of docs/operate/kubernetes.md that follow the line which begins with intro.
func (r *release) runManual(intro string) {
	r.t.Helper()
	example := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(intro) + `.*\n\n((?:    .*\n)+)`)
	found := example.FindSubmatch(readFile(r.t, repository, "docs/operate/kubernetes.md"))
	if found == nil {
		r.t.Fatalf("the manual has no commands after %q", intro)
	}
	r.run(strings.ReplaceAll(string(found[1]), "NAMESPACE", r.namespace))
}

// startCold expects the controller to create all three pods before one is ready, and then makes them ready.
func (r *release) startCold() {
	r.t.Helper()
	r.awaitStatus(3, 0)
	r.uids = r.readUIDs()
	r.setReady(true, 0, 1, 2)
	r.awaitStatus(3, 3)
}

// setReady changes the status of pods. It dates the change back, so that minReadySeconds has passed.
func (r *release) setReady(ready bool, pods ...int) {
	r.t.Helper()
	status := "False"
	if ready {
		status = "True"
	}
	patch := fmt.Sprintf(`{"status": {"phase": "Running",
		"conditions": [{"type": "Ready", "status": %q, "lastTransitionTime": "2020-01-01T00:00:00Z"}]}}`, status)
	for _, pod := range pods {
		must(r.t, r.call(http.MethodPatch, fmt.Sprintf("%s/parley-%d/status", r.pods, pod), patch, nil))
	}
}

// awaitStatus waits until the controller has acted on the newest StatefulSet with so many pods, and so many ready ones.
// The controller writes the status after it has deleted a pod, or has tried to.
func (r *release) awaitStatus(pods, ready int) {
	r.t.Helper()
	r.await(r.t, func() error { return r.checkStatus(pods, ready) })
}

func (r *release) checkStatus(pods, ready int) error {
	var set struct {
		Metadata struct{ Generation int }
		Status   struct{ ObservedGeneration, Replicas, ReadyReplicas int }
	}
	if err := r.get("/apis/apps/v1/namespaces/"+r.namespace+"/statefulsets/parley", &set); err != nil {
		return err
	}
	got := set.Status
	if got.ObservedGeneration != set.Metadata.Generation || got.Replicas != pods || got.ReadyReplicas != ready {
		return fmt.Errorf("the StatefulSet is %+v, want %d pods and %d ready ones", set, pods, ready)
	}
	return nil
}

// readUIDs returns the UIDs of the three pods by their ordinals, and "" for a missing pod.
func (r *release) readUIDs() []string {
	r.t.Helper()
	var list struct {
		Items []struct{ Metadata struct{ Name, UID string } }
	}
	must(r.t, r.get(r.pods, &list))
	uids := make([]string, 3)
	for _, pod := range list.Items {
		ordinal := slices.Index([]string{"parley-0", "parley-1", "parley-2"}, pod.Metadata.Name)
		uids[ordinal] = pod.Metadata.UID
	}
	return uids
}

// expectNoDeletion fails if a pod has been deleted since the last expected deletion.
func (r *release) expectNoDeletion() {
	r.t.Helper()
	for pod, uid := range r.readUIDs() {
		if uid != r.uids[pod] {
			r.t.Fatalf("parley-%d was deleted", pod)
		}
	}
}

// awaitReplacement waits until a pod has been deleted and created again. The new pod is not ready.
func (r *release) awaitReplacement(pod int) {
	r.t.Helper()
	r.await(r.t, func() error {
		uid := r.readUIDs()[pod]
		if uid == "" || uid == r.uids[pod] {
			return fmt.Errorf("parley-%d was not replaced", pod)
		}
		r.uids[pod] = uid
		return nil
	})
	r.expectNoDeletion()
}

// roll expects the controller to replace these pods in turn, and makes each one ready.
func (r *release) roll(pods ...int) {
	r.t.Helper()
	for _, pod := range pods {
		r.awaitReplacement(pod)
		r.awaitStatus(3, 2) // or the status from before the deletion could be taken for the last one
		r.setReady(true, pod)
	}
	r.awaitStatus(3, 3)
}

// expectWaiting expects a rollout to wait for the one pod that is not ready, and an event to say so.
func (r *release) expectWaiting() {
	r.t.Helper()
	r.await(r.t, func() error {
		err := r.checkStatus(3, 2)
		r.expectNoDeletion()
		if err != nil {
			return err
		}
		var events struct{ Items []struct{ Message string } }
		must(r.t, r.get("/api/v1/namespaces/"+r.namespace+"/events?fieldSelector=reason=FailedDelete", &events))
		if !strings.Contains(fmt.Sprint(events), refusal) {
			return fmt.Errorf("no event says that the rollout waits: %v", events)
		}
		return nil
	})
}

// awaitRefusal waits until the API server has loaded the guard, which takes about a second, and has seen that a pod is not ready.
// Without a guard it returns at once, so that the test goes on to show what the controller does then.
func (r *release) awaitRefusal(pod int) {
	r.t.Helper()
	guard := "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/rollout-guard.parley." + r.namespace
	if r.get(guard, nil) != nil {
		return
	}
	controller := api{client: r.client, url: r.url, token: r.tokens[setController]}
	r.await(r.t, func() error {
		err := controller.call(http.MethodDelete, fmt.Sprintf("%s/parley-%d?dryRun=All", r.pods, pod), "", nil)
		if !strings.Contains(fmt.Sprint(err), refusal) {
			return fmt.Errorf("the deletion of parley-%d is not refused: %v", pod, err)
		}
		return nil
	})
}
