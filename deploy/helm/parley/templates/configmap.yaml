{{- $own := keys (pick .Values.config "data" "name" "bind" "port" "public_url" "ops_bind" "ops_port" "ops_token") }}
{{- range keys (pick (.Values.config.peers | default dict) "bind" "advertise" "gossip_port" "link_port" "keys") }}
{{- $own = append $own (print "peers." .) }}
{{- end }}
{{- with $own }}
{{- fail (printf "remove %s from config: the chart sets that itself, from publicURL, ports, metrics and the secret" (sortAlpha . | join ", ")) }}
{{- end }}
{{- if (.Values.config.s3 | default dict).secret_key }}
{{- fail "remove s3.secret_key from config, which is not kept secret: put PARLEY_S3_SECRET_KEY into a secret, and name that in extraEnvFrom" }}
{{- end }}
{{- if .Values.config.zone }}
{{- fail "remove zone from config, which would put all pods into one zone: set zone.podLabel or zone.ofPods" }}
{{- end }}
{{- $outgoing := .Values.config.outgoing | default dict }}
{{- if contains "@" (toString $outgoing.proxy) }}
{{- fail "remove outgoing.proxy with its password from config, which is not kept secret: put PARLEY_OUTGOING_PROXY into a secret, and name that in extraEnvFrom" }}
{{- end }}
{{- if and $outgoing.ca_file (.Values.caBundle).configMap }}
{{- fail "remove outgoing.ca_file from config: the chart sets that itself, from caBundle" }}
{{- end }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "parley.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "parley.labels" . | nindent 4 }}
data:
  parley.yaml: | {{- toYaml .Values.config | nindent 4 }}
  {{- with $zones := (.Values.zone).ofPods }}
  {{- range $i := until (max (len $zones) $.Values.replicas | int) }}
  {{- $zone := dict }}
  {{- if lt $i (len $zones) }}{{ $zone = dict "zone" (index $zones $i) }}{{ end }}
  {{ include "parley.name" $ }}-{{ $i }}.yaml: | {{- toYaml (merge $zone $.Values.config) | nindent 4 }}
  {{- end }}
  {{- end }}
