{{- /*
With the policy Parallel, the StatefulSet controller waits only for the pods that it has already replaced. OrderedReady cannot start
a cluster, and maxUnavailable needs a feature gate. So the API server refuses the deletion, and the controller tries again.

Helm keeps both objects, so they also guard a rollback to an older chart. Besides, an API server stops watching StatefulSets until
its next start once the last policy for them is deleted (ensureParamsForPolicyLocked in k8s.io/apiserver 0.34).
*/ -}}
{{- if (.Values.rolloutGuard).enabled }}
{{- $name := printf "rollout-guard.%s.%s" (include "parley.name" .) .Release.Namespace }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels: {{- include "parley.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  paramKind: {apiVersion: apps/v1, kind: StatefulSet}
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [DELETE]}
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ .Release.Namespace | quote }}}
    objectSelector:
      matchLabels: {{- include "parley.selector" . | nindent 8 }}
  matchConditions:
    # The second name is that of all controllers, unless they run with --use-service-account-credentials.
    - name: by-the-controller
      expression: >-
        request.userInfo.username in
        ['system:serviceaccount:kube-system:statefulset-controller', 'system:kube-controller-manager']
  variables:
    - name: podIsReady
      expression: oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
    - name: podIsSurplus
      expression: >-
        has(params.metadata.deletionTimestamp) ||
        int(oldObject.metadata.name.substring(size(params.metadata.name) + 1)) >= params.spec.replicas
    - name: allAreReady
      expression: >-
        params.status.replicas == params.spec.replicas &&
        params.status.?readyReplicas.orValue(0) == params.spec.replicas
  validations:
    - expression: variables.allAreReady || !variables.podIsReady || variables.podIsSurplus
      message: the rollout waits until all pods are ready, because stopping another one can stop the centre
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels: {{- include "parley.labels" . | nindent 4 }}
  annotations: {helm.sh/resource-policy: keep}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
  paramRef:
    name: {{ include "parley.name" . }}
    namespace: {{ .Release.Namespace | quote }}
    parameterNotFoundAction: Allow
{{- end }}
