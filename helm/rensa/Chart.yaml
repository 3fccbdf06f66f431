apiVersion: v2
name: rensa
type: application
description: A private blockchain network, its wallet and its explorer
# Chart and services are released together.
version: 0.9.0-SNAPSHOT
appVersion: 0.9.0-SNAPSHOT
# preStop with sleep, which drains a pod without a shell in its image.
kubeVersion: ">=1.30.0-0"
keywords: [blockchain, ledger, quarkus]
annotations:
  licenses: Apache-2.0
