{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "parley.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "parley.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1 # each shard has three replicas, however many nodes there are
  selector:
    matchLabels: {{- include "parley.selector" . | nindent 6 }}
{{- end }}
