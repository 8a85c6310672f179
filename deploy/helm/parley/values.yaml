# docs/operate/kubernetes.md describes how to install, upgrade and scale.

# Number of nodes. Three tolerate the loss of one.
replicas: 3

# The image of a release is in no registry: push it to your own.
image:
  repository: parley
  tag: "" # empty: the chart's appVersion
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Name of the StatefulSet. The pods are called NAME-0, NAME-1 and so on, and need certificates for these names.
# Empty: the name of the release, followed by -parley unless it contains that word.
fullnameOverride: ""

# Secret with ca.crt, gossip.key, ops-token, and POD.crt and POD.key of each pod. It must not contain ca.key.
# Empty: NAME-keys.
existingSecret: ""

# Address under which browsers reach parley. Empty: that of the Ingress or HTTPRoute, or without one that of kubectl port-forward.
publicURL: ""

# Settings of the nodes, as in docs/reference/configuration.md. The chart sets name, folders, addresses and ports itself.
config:
  # Network of the Ingress controller's pods, such as 10.244.0.0/16. Without it, all customers share the limits of one address.
  proxies: ""
  peers:
    # Moving a pod and its volume to another machine takes minutes, and should not copy its replicas.
    replace_in: 15m
  # Attachments in an S3-compatible store, as in docs/operate/attachments.md. Name a secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY
  # in extraEnvFrom.
  # attachments:
  #   store: s3://acme-attachments/parley
  # Backups in such a store, as in docs/operate/backup.md. With continuous, the loss of all volumes costs seconds of work instead of a day.
  # Until backup.to is set, or is none, the status of a cluster needs attention, and a single pod keeps backups on its own volume.
  # backup:
  #   to: s3://acme-backups/parley
  #   keep: 30
  #   continuous: true
  #   recipients: age1…
  # s3:
  #   endpoint: https://s3.example.org
  # An egress proxy, as in docs/operate/network.md. If it has a password, put PARLEY_OUTGOING_PROXY into a secret in extraEnvFrom instead.
  # outgoing:
  #   proxy: http://proxy.example.org:3128
  #   no_proxy: svc cluster.local

# Certificate authorities that connections to other systems trust beside the public ones. Pods read them when they start.
caBundle:
  configMap: "" # name of an existing ConfigMap; empty: none
  key: ca.crt # of its PEM file

# Further variables of the container, and their sources, in the form of Kubernetes.
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []

# How a pod learns its zone, so that the replicas of a shard go to different zones. Without either, the nodes have no zones.
zone:
  # Label of the pod that has the zone. From 1.35 on, Kubernetes copies topology.kubernetes.io/zone from the machine to the pod
  # (feature gate PodTopologyLabelsAdmission).
  podLabel: ""
  # For older releases of Kubernetes: the zones of the volumes of NAME-0, NAME-1 and so on.
  ofPods: []

# Kubernetes cannot change these in a StatefulSet. docs/operate/kubernetes.md has the steps to enlarge the volumes.
persistence:
  size: 20Gi
  storageClass: "" # empty: the default class. With zones, it should have volumeBindingMode: WaitForFirstConsumer

resources:
  requests:
    cpu: 500m
    memory: 1Gi

ports:
  http: 8080
  ops: 9090
  gossip: 7946
  link: 7947

service:
  type: ClusterIP
  port: 80
  annotations: {}

ingress:
  enabled: false
  className: ""
  host: ""
  tlsSecret: "" # empty: TLS ends before the Ingress, or its controller has a default certificate
  annotations:
    nginx.ingress.kubernetes.io/proxy-read-timeout: "3600"
    nginx.ingress.kubernetes.io/proxy-send-timeout: "3600"
    nginx.ingress.kubernetes.io/proxy-body-size: 37m

# A route of the Gateway API, in place of the Ingress.
httpRoute:
  enabled: false
  host: ""
  parentRefs: [] # the Gateways, at which TLS ends

metrics:
  # Lets other pods reach the operations port. Only its metrics and health need no token.
  enabled: false
  serviceMonitor:
    enabled: false # implies metrics.enabled
    interval: 15s
    labels: {}

# The availability probe, as in docs/operate/probe.md.
probe:
  existingSecret: "" # secret with PARLEY_PROBE_INBOX; empty: no probe runs
  url: "" # empty: the public address

podDisruptionBudget:
  enabled: true

# Makes a rollout wait while a pod is not ready. Turn it on if you can: this admission policy needs rights for the whole Kubernetes cluster.
rolloutGuard:
  enabled: false

# Lets helm upgrade begin while some pods are not ready.
allowUnsafeUpgrade: false

podAnnotations: {}
podLabels: {}
serviceAccountName: ""
priorityClassName: ""
nodeSelector: {}
tolerations: []
topologySpreadConstraints: [] # empty: the pods are spread evenly over zones and machines where that is possible
affinity: {} # empty: the pods prefer different machines and zones

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]

clusterDomain: cluster.local
