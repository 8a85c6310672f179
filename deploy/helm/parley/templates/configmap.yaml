{{- $own := keys (pick .Values.config "data" "name" "bind" "port" "public_url" "ops_bind" "ops_port" "ops_token") }}
{{- range keys (pick (.Values.config.peers | default dict) "bind" "advertise" "gossip_port" "link_port" "keys") }}
{{- $own = append $own (print "peers." .) }}
{{- end }}
{{- with $own }}
{{- fail (printf "remove %s from config: the chart sets that itself, from publicURL, ports, metrics and the secret" (sortAlpha . | join ", ")) }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "parley.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "parley.labels" . | nindent 4 }}
data:
  parley.yaml: | {{- toYaml .Values.config | nindent 4 }}
