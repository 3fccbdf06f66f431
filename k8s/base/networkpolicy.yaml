---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rensa-node
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: node
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rensa
      app.kubernetes.io/instance: rensa
      app.kubernetes.io/component: node
  policyTypes: [Ingress, Egress]
  ingress:
    # Only nodes are peers.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rensa
              app.kubernetes.io/instance: rensa
              app.kubernetes.io/component: node
      ports:
        - port: peer
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rensa
              app.kubernetes.io/instance: rensa
              app.kubernetes.io/component: wallet
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rensa
              app.kubernetes.io/instance: rensa
              app.kubernetes.io/component: explorer
      ports:
        - port: http
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: management
          protocol: TCP
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rensa
              app.kubernetes.io/instance: rensa
              app.kubernetes.io/component: node
      ports:
        - port: 7400
          protocol: TCP
    # DNS. A policy sees the port of the DNS pods, which is not always 53: 8053 in Gardener, 1053 in vcluster, 5353 in OpenShift.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              k8s-app: kube-dns
    # Not every cluster labels these pods, or has its DNS in pods. Long responses need TCP.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 1053
          protocol: UDP
        - port: 1053
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
        - port: 8053
          protocol: UDP
        - port: 8053
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rensa-explorer
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: explorer
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rensa
      app.kubernetes.io/instance: rensa
      app.kubernetes.io/component: explorer
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: management
          protocol: TCP
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rensa
              app.kubernetes.io/instance: rensa
              app.kubernetes.io/component: node
      ports:
        - port: 8080
          protocol: TCP
    # DNS. A policy sees the port of the DNS pods, which is not always 53: 8053 in Gardener, 1053 in vcluster, 5353 in OpenShift.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              k8s-app: kube-dns
    # Not every cluster labels these pods, or has its DNS in pods. Long responses need TCP.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 1053
          protocol: UDP
        - port: 1053
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
        - port: 8053
          protocol: UDP
        - port: 8053
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rensa-wallet
  labels:
    app.kubernetes.io/name: rensa
    app.kubernetes.io/instance: rensa
    app.kubernetes.io/component: wallet
    app.kubernetes.io/part-of: rensa
    app.kubernetes.io/version: "0.9.0-SNAPSHOT"
    app.kubernetes.io/managed-by: kustomize
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rensa
      app.kubernetes.io/instance: rensa
      app.kubernetes.io/component: wallet
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: management
          protocol: TCP
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: rensa
              app.kubernetes.io/instance: rensa
              app.kubernetes.io/component: node
      ports:
        - port: 8080
          protocol: TCP
    # DNS. A policy sees the port of the DNS pods, which is not always 53: 8053 in Gardener, 1053 in vcluster, 5353 in OpenShift.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              k8s-app: kube-dns
    # Not every cluster labels these pods, or has its DNS in pods. Long responses need TCP.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 1053
          protocol: UDP
        - port: 1053
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
        - port: 8053
          protocol: UDP
        - port: 8053
          protocol: TCP
