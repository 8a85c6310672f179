apiVersion: v1
kind: Service
metadata:
  name: {{ include "parley.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "parley.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "parley.selector" . | nindent 4 }}
  ports:
    - {name: http, port: {{ .Values.service.port }}, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "parley.name" . }}-headless
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "parley.labels" . | nindent 4 }}
    app.kubernetes.io/component: headless
spec:
  clusterIP: None
  publishNotReadyAddresses: true # a pod is ready only after it has found the others
  selector: {{- include "parley.selector" . | nindent 4 }}
  ports:
    - {name: gossip, port: {{ .Values.ports.gossip }}, targetPort: gossip}
    - {name: gossip-udp, port: {{ .Values.ports.gossip }}, targetPort: gossip-udp, protocol: UDP}
    - {name: link, port: {{ .Values.ports.link }}, targetPort: link}
    {{- if include "parley.metrics" . }}
    - {name: ops, port: {{ .Values.ports.ops }}, targetPort: ops}
    {{- end }}
