# The images of ./rensa images --native. They ignore jvmOptions, and their heap is half of the memory limit.
image:
  tag: 0.9.0-SNAPSHOT-native
node:
  resources:
    requests:
      memory: 160Mi
wallet:
  resources:
    requests:
      memory: 160Mi
explorer:
  resources:
    requests:
      memory: 160Mi
