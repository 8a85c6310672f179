{{- include "parley.checkUpgrade" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "parley.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "parley.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ include "parley.name" . }}-headless
  podManagementPolicy: Parallel # no pod is ready without the others
  minReadySeconds: 30 # a pause in which clients reconnect; some releases of Kubernetes ignore it, so readiness is what waits for the replicas
  selector:
    matchLabels: {{- include "parley.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "parley.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      annotations:
        checksum/config: {{ toYaml .Values.config | sha256sum | quote }}
        {{- with (.Values.zone).ofPods }}
        checksum/zones: {{ toYaml . | sha256sum | quote }}
        {{- end }}
        {{- with .Values.podAnnotations }}{{ toYaml . | nindent 8 }}{{ end }}
    spec:
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 60
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $key := list "imagePullSecrets" "serviceAccountName" "priorityClassName" "nodeSelector" "tolerations" "topologySpreadConstraints" "affinity" }}
      {{- with get $.Values $key }}
      {{ $key }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- if not .Values.topologySpreadConstraints }}
      topologySpreadConstraints:
        {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway # DoNotSchedule would exclude every machine without the label
          labelSelector:
            matchLabels: {{- include "parley.selector" $ | nindent 14 }}
        {{- end }}
      {{- end }}
      {{- if not .Values.affinity }}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- include "parley.selector" $ | nindent 20 }}
            {{- end }}
      {{- end }}
      containers:
        - name: parley
          image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - serve
            - --expect={{ include "parley.expect" . }}
            - --join={{ include "parley.join" . }}
            - --discover={{ include "parley.name" . }}-headless.{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}
          # Settings are variables and not flags, so that the commands of kubectl exec have them too.
          env:
            - name: PARLEY_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: PARLEY_PEERS_ADVERTISE
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: PARLEY_OPS_TOKEN
              valueFrom: {secretKeyRef: {name: {{ include "parley.secret" . | quote }}, key: ops-token}}
            - {name: PARLEY_CONFIG, value: /etc/parley/{{ if (.Values.zone).ofPods }}$(PARLEY_NAME){{ else }}parley{{ end }}.yaml}
            - {name: PARLEY_DATA, value: /data/parley} # the root of a volume may contain lost+found
            - {name: PARLEY_PEERS_KEYS, value: /keys}
            - {name: PARLEY_PUBLIC_URL, value: {{ include "parley.publicURL" . | quote }}}
            - {name: PARLEY_BIND, value: 0.0.0.0}
            - {name: PARLEY_PEERS_BIND, value: 0.0.0.0}
            - {name: PARLEY_OPS_BIND, value: {{ if include "parley.metrics" . }}0.0.0.0{{ else }}127.0.0.1{{ end }}}
            - {name: PARLEY_PORT, value: {{ .Values.ports.http | quote }}}
            - {name: PARLEY_OPS_PORT, value: {{ .Values.ports.ops | quote }}}
            - {name: PARLEY_PEERS_GOSSIP_PORT, value: {{ .Values.ports.gossip | quote }}}
            - {name: PARLEY_PEERS_LINK_PORT, value: {{ .Values.ports.link | quote }}}
            {{- if (.Values.caBundle).configMap }}
            - {name: PARLEY_OUTGOING_CA_FILE, value: /authorities/ca.crt}
            {{- end }}
            {{- with (.Values.zone).podLabel }}
            - name: PARLEY_ZONE # empty if the pod lacks the label
              valueFrom: {fieldRef: {fieldPath: {{ printf "metadata.labels['%s']" . | quote }}}}
            {{- end }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports:
            - {name: http, containerPort: {{ .Values.ports.http }}}
            - {name: gossip, containerPort: {{ .Values.ports.gossip }}}
            - {name: gossip-udp, containerPort: {{ .Values.ports.gossip }}, protocol: UDP}
            - {name: link, containerPort: {{ .Values.ports.link }}}
            {{- if include "parley.metrics" . }}
            - {name: ops, containerPort: {{ .Values.ports.ops }}}
            {{- end }}
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: {path: /livez, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            preStop:
              sleep: {seconds: 5} # proxies stop sending new connections meanwhile
          securityContext: {{- toYaml .Values.securityContext | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: keys, mountPath: /keys, readOnly: true}
            - {name: config, mountPath: /etc/parley, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            {{- if (.Values.caBundle).configMap }}
            - {name: authorities, mountPath: /authorities, readOnly: true}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        - name: keys
          secret: {secretName: {{ include "parley.secret" . | quote }}, defaultMode: 288} # 0440
        - name: config
          configMap: {name: {{ include "parley.name" . }}}
        - name: tmp
          emptyDir: {}
        {{- with (.Values.caBundle).configMap }}
        - name: authorities
          configMap: {name: {{ quote . }}, items: [{key: {{ $.Values.caBundle.key | default "ca.crt" | quote }}, path: ca.crt}]}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
