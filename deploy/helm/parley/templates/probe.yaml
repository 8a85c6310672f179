{{- if (.Values.probe).existingSecret }}
{{- $name := printf "%s-probe" (include "parley.name" .) }}
{{- /* The label name differs from that of the nodes, so that no Service or budget of theirs selects this pod. */}}
{{- $labels := dict "app.kubernetes.io/name" "parley-probe" "app.kubernetes.io/instance" .Release.Name }}
{{- if and (not .Values.probe.url) (eq (include "parley.publicURL" .) "http://localhost:8080") }}
{{- fail "the probe needs the public address: set publicURL, an Ingress, an HTTPRoute or probe.url" }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  replicas: 1
  selector:
    matchLabels: {{- toYaml $labels | nindent 6 }}
  template:
    metadata:
      labels: {{- toYaml $labels | nindent 8 }}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $key := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" }}
      {{- with get $.Values $key }}
      {{ $key }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      containers:
        - name: probe
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - probe
            - {{ printf "--url=%s" (.Values.probe.url | default (include "parley.publicURL" .)) | quote }}
            - --listen=:9091
          envFrom:
            - secretRef: {name: {{ .Values.probe.existingSecret | quote }}}
          ports:
            - {name: metrics, containerPort: 9091}
          securityContext: {{- toYaml .Values.securityContext | nindent 12 }}
          resources:
            requests: {cpu: 10m, memory: 64Mi}
      {{- with (.Values.caBundle).configMap }}
          env:
            - {name: PARLEY_OUTGOING_CA_FILE, value: /authorities/ca.crt}
          volumeMounts:
            - {name: authorities, mountPath: /authorities, readOnly: true}
      volumes:
        - name: authorities
          configMap: {name: {{ quote . }}, items: [{key: {{ $.Values.caBundle.key | default "ca.crt" | quote }}, path: ca.crt}]}
      {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- toYaml $labels | nindent 4 }}
spec:
  clusterIP: None
  selector: {{- toYaml $labels | nindent 4 }}
  ports:
    - {name: metrics, port: 9091, targetPort: metrics}
{{- if .Values.metrics.serviceMonitor.enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- toYaml (merge (dict) $labels (.Values.metrics.serviceMonitor.labels | default dict)) | nindent 4 }}
spec:
  jobLabel: app.kubernetes.io/name # the alert rules expect job="parley-probe"
  selector:
    matchLabels: {{- toYaml $labels | nindent 6 }}
  endpoints:
    - port: metrics
      path: /metrics
      interval: {{ .Values.metrics.serviceMonitor.interval }}
{{- end }}
{{- end }}
