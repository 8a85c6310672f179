apiVersion: v2
name: parley
description: A chat engine for contact centres, as a cluster that needs no other service.
type: application
version: 0.7.0
appVersion: 0.7.0
kubeVersion: ">=1.30.0-0" # the image has no shell, so preStop needs the action sleep
