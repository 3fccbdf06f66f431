# kind create cluster --config k8s/overlays/kind/cluster.yaml
# Three workers. Drain one, or stop its container, to see that the network continues.
# ./rensa kind uses this cluster if you have created it. Its own has one machine.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
name: rensa
nodes:
  - role: control-plane
  - role: worker
  - role: worker
  - role: worker
