package neighbours_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"parley/internal/testlevel"
)

// The chart with the real API server and StatefulSet controller.
func TestKubernetes(t *testing.T) {
	testlevel.Proof(t)
	testlevel.Program(t, "helm")
	testlevel.Program(t, "kubectl")
	c := startControlPlane(t)
	for name, test := range map[string]func(*release){
		"pod-fails-during-rollout": podFailsDuringRollout,
		"restart-and-rollback":     restartAndRollback,
		"repairs":                  repairs,
		"stop-and-start":           stopAndStart,
		"existing-installation":    existingInstallation,
		"rights-in-one-namespace":  rightsInOneNamespace,
		"upgrade-in-one-namespace": upgradeInOneNamespace,
		"larger-volumes":           largerVolumes,
	} {
		t.Run(name, func(t *testing.T) { test(newRelease(t, c, name)) })
	}
}

func podFailsDuringRollout(r *release) {
	r.run(install)
	r.startCold()
	r.run(upgrade + " --set image.tag=next")
	r.awaitReplacement(2)
	r.setReady(false, 0)
	r.awaitStatus(3, 1)
	r.awaitRefusal(1)
	r.setReady(true, 2)
	r.expectWaiting()
	r.setReady(true, 0)
	r.roll(1, 0)
}

func restartAndRollback(r *release) {
	r.run(install)
	r.startCold()
	r.run(upgrade + " --set image.tag=next")
	r.roll(2, 1, 0)
	for _, command := range []string{"helm rollback parley", restart} {
		r.waitsForPod(0, command)
	}
}

// The guard holds back nothing that repairs pods.
func repairs(r *release) {
	r.run(install)
	r.startCold()

	// The first pod of a rollout never becomes ready.
	r.run(upgrade + " --set image.tag=broken")
	r.awaitReplacement(2)
	r.run("helm rollback parley")
	r.roll(2)

	// An upgrade repairs a pod whose turn comes last.
	r.setReady(false, 0)
	r.awaitStatus(3, 2)
	r.awaitRefusal(2)
	r.run(upgrade + " --set resources.requests.memory=2Gi,allowUnsafeUpgrade=true")
	r.expectWaiting()
	r.run("kubectl delete pod parley-0")
	r.roll(0, 2, 1)
}

// All pods stop although one is not ready, and start again. So they do after helm uninstall.
func stopAndStart(r *release) {
	r.run(install)
	r.startCold()
	r.setReady(false, 0)
	r.awaitStatus(3, 2)
	r.awaitRefusal(2)
	r.run("kubectl scale statefulset/parley --replicas=0")
	r.awaitStatus(0, 0)
	r.run("kubectl scale statefulset/parley --replicas=3")
	r.startCold()

	r.run("helm uninstall parley")
	r.await(r.t, func() error {
		if uids := strings.Join(r.readUIDs(), ""); uids != "" {
			return fmt.Errorf("pods are left: %s", uids)
		}
		return nil
	})
	r.run(install)
	r.startCold()
	r.waitsForPod(1, restart)
}

// installOld installs a chart that knows no guard.
const installOld = `cp -r deploy/helm/parley old
	rm old/templates/rolloutguard.yaml
	sed -i '/^rolloutGuard:/,+1d' old/values.yaml
	helm install parley ./old`

// An installation of a chart without the guard gets it by an upgrade, and keeps it in a rollback.
func existingInstallation(r *release) {
	r.run(installOld)
	r.startCold()
	r.run(upgrade + " --reuse-values --set image.tag=next")
	r.run("helm get notes parley >notes; ! grep 'rollout guard' notes")
	r.roll(2, 1, 0)
	r.waitsForPod(0, "helm rollback parley")
	r.run(upgrade)
	r.awaitStatus(3, 3)
	r.expectNoDeletion()
}

// The default values need no other rights. The guard does, so an administrator adds it.
func rightsInOneNamespace(r *release) {
	r.restrictToNamespace()
	r.run(install)
	r.run("helm get notes parley | grep 'The rollout guard is off'")
	r.startCold()
	r.run(upgrade + " --set image.tag=second")
	r.roll(2, 1, 0)

	err := r.try(upgrade + " --set rolloutGuard.enabled=true,image.tag=next")
	if !strings.Contains(fmt.Sprint(err), "is forbidden") {
		r.t.Fatalf("an upgrade with the guard: %v", err)
	}
	r.awaitStatus(3, 3)
	r.expectNoDeletion()

	r.user = clusterAdmin
	r.runManual("and ask an administrator")
	r.user = namespaceAdmin
	r.waitsForPod(0, upgrade+" --set image.tag=next,allowUnsafeUpgrade=true")
}

// The upgrade from a chart without the guard needs no new rights, with the old defaults or the new ones.
func upgradeInOneNamespace(r *release) {
	r.restrictToNamespace()
	r.run(installOld)
	r.startCold()
	r.run(upgrade + " --reuse-values --set image.tag=second")
	r.roll(2, 1, 0)
	r.run(upgrade + " --set image.tag=next")
	r.roll(2, 1, 0)
}

// restrictToNamespace makes the following commands run with rights in one namespace, and with the default values.
func (r *release) restrictToNamespace() {
	r.t.Helper()
	r.run(": >values.yaml; kubectl create rolebinding admin --clusterrole=admin --user=" + namespaceAdmin)
	r.user = namespaceAdmin
	r.await(r.t, func() error { return r.try("kubectl auth can-i create statefulsets") })
}

func largerVolumes(r *release) {
	must(r.t, r.call(http.MethodPost, "/apis/storage.k8s.io/v1/storageclasses", `{
		"metadata": {"name": "growing"}, "provisioner": "example.org/none", "allowVolumeExpansion": true}`, nil))
	r.run("echo 'persistence: {storageClass: growing}' >>values.yaml; " + install)
	r.startCold()
	r.run(`kubectl patch pvc data-parley-{0..2} --subresource=status -p '{"status": {"phase": "Bound"}}'`)

	r.runManual("The storage class needs")
	r.awaitStatus(3, 3)
	r.expectNoDeletion()
	r.run(`sizes=$(kubectl get pvc,statefulset -o jsonpath='{..requests.storage}')
		echo "$sizes"
		[ "$sizes" = '50Gi 50Gi 50Gi 50Gi' ]`)
	r.waitsForPod(0, restart)
}

// waitsForPod begins a rollout with command while a pod is not ready, and expects it to wait until that pod is.
func (r *release) waitsForPod(pod int, command string) {
	r.t.Helper()
	r.setReady(false, pod)
	r.awaitStatus(3, 2)
	r.awaitRefusal(2)
	r.run(command)
	r.expectWaiting()
	r.setReady(true, pod)
	r.roll(2, 1, 0)
}
