{{/* Kubernetes adds 11 characters to the name of a StatefulSet in a label of at most 63. */}}
{{- define "parley.name" -}}
{{- $name := ternary .Release.Name (printf "%s-parley" .Release.Name) (contains "parley" .Release.Name) -}}
{{- .Values.fullnameOverride | default $name | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{- define "parley.secret" -}}
{{- .Values.existingSecret | default (printf "%s-keys" (include "parley.name" .)) -}}
{{- end -}}

{{- define "parley.selector" -}}
app.kubernetes.io/name: parley
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end -}}

{{- define "parley.labels" -}}
{{ include "parley.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* The first three pods form the cluster after parley init. Further pods do not change the arguments, so adding one restarts no other. */}}
{{- define "parley.expect" -}}
{{- min 3 (.Values.replicas | default 3) -}}
{{- end -}}

{{- define "parley.join" -}}
{{- $name := include "parley.name" . -}}
{{- range $i := until (include "parley.expect" . | int) -}}
{{- if $i }},{{ end }}{{ $name }}-{{ $i }}.{{ $name }}-headless.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}
{{- end -}}
{{- end -}}

{{- define "parley.publicURL" -}}
{{- if .Values.publicURL -}}
{{ .Values.publicURL }}
{{- else if .Values.ingress.enabled -}}
https://{{ .Values.ingress.host }}
{{- else if (.Values.httpRoute).enabled -}}
https://{{ .Values.httpRoute.host }}
{{- else -}}
http://localhost:8080
{{- end -}}
{{- end -}}

{{/* Not empty if other pods may reach the operations port. */}}
{{- define "parley.metrics" -}}
{{- if or .Values.metrics.enabled .Values.metrics.serviceMonitor.enabled }}true{{ end -}}
{{- end -}}

{{/* While a pod is down, a rollout waits, or without the rollout guard stops another pod. If none is ready, it can do no harm. */}}
{{- define "parley.checkUpgrade" -}}
{{- if and .Release.IsUpgrade .Values.replicas (not .Values.allowUnsafeUpgrade) -}}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "parley.name" .) -}}
{{- $all := dig "spec" "replicas" 0 $running | int -}}
{{- $ready := dig "status" "readyReplicas" 0 $running | int -}}
{{- if and (gt $ready 0) (lt $ready $all) -}}
{{- fail (printf "only %d of %d pods are ready, so restarting another one can stop the centre. Wait for them, or add --set allowUnsafeUpgrade=true if this upgrade repairs them" $ready $all) -}}
{{- end -}}
{{- end -}}
{{- end -}}
