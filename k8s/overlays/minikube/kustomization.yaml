# kubectl apply -k k8s/overlays/minikube
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: rensa
resources:
  - namespace.yaml
  - ../../base
patches:
  - target:
      kind: StatefulSet
      name: rensa-node
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/resources/limits/memory
        value: 1Gi
      - op: replace
        path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage
        value: 1Gi
  # minikube service --namespace rensa rensa-explorer opens the page.
  - target:
      kind: Service
      name: rensa-explorer
    patch: |
      - op: replace
        path: /spec/type
        value: NodePort
  # Makes the page reachable from outside of the cluster.
  - target:
      kind: NetworkPolicy
      name: rensa-explorer
    patch: |
      - op: add
        path: /spec/ingress/-
        value:
          ports:
            - port: http
              protocol: TCP
