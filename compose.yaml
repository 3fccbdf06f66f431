# Three nodes, a wallet and an explorer without Kubernetes, on a network of their own:
#
#   export RENSA_WALLET_KEY=$(openssl rand -hex 32)      the wallet's: keep it, and send it as X-Rensa-Api-Key
#   ./rensa images && docker compose up --detach        (or podman-compose)
#   curl http://127.0.0.1:8081/status                   node-1; the others at 8082 and 8083
#   http://127.0.0.1:8070                               the explorer's page
#
# There is no name that stands for all nodes here, so they find each other by probing addresses.
# See docs/start/discovery.md.

x-service: &service
  restart: unless-stopped
  # A new volume belongs to root, and an image that jib makes cannot say otherwise. Without capabilities this root may do little.
  user: "0:0"
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # A node ends within 10 s of SIGTERM.
  stop_grace_period: 20s
  # Native libraries are unpacked there and loaded, which Docker forbids without exec.
  tmpfs: ["/tmp:exec"]
  mem_limit: 1g

x-node: &node
  <<: *service
  image: ${RENSA_REGISTRY:-}rensa/node:${RENSA_TAG:-0.9.0-SNAPSHOT}

x-node-environment: &node-environment
  QUARKUS_HTTP_HOST: 0.0.0.0
  QUARKUS_MANAGEMENT_HOST: 0.0.0.0
  RENSA_DATA_DIR: /var/lib/rensa
  RENSA_PEER_HOST: 0.0.0.0
  RENSA_DISCOVERY_PROBE_HOSTS: 172.16.0.2-172.16.0.20
  RENSA_DISCOVERY_PROBE_PORTS: 7400-7401
  JAVA_TOOL_OPTIONS: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders

services:
  node-1:
    <<: *node
    environment:
      <<: *node-environment
      RENSA_NAME: node-1
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["node-1:/var/lib/rensa"]
    networks:
      rensa:
        ipv4_address: 172.16.0.2

  node-2:
    <<: *node
    environment:
      <<: *node-environment
      RENSA_NAME: node-2
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["node-2:/var/lib/rensa"]
    networks:
      rensa:
        ipv4_address: 172.16.0.3

  node-3:
    <<: *node
    environment:
      <<: *node-environment
      RENSA_NAME: node-3
    ports: ["127.0.0.1:8083:8080"]
    volumes: ["node-3:/var/lib/rensa"]
    networks:
      rensa:
        ipv4_address: 172.16.0.4

  wallet:
    <<: *service
    image: ${RENSA_REGISTRY:-}rensa/wallet:${RENSA_TAG:-0.9.0-SNAPSHOT}
    environment:
      QUARKUS_HTTP_HOST: 0.0.0.0
      QUARKUS_MANAGEMENT_HOST: 0.0.0.0
      RENSA_WALLET_DATA_DIR: /var/lib/rensa/data
      # Calls come through the network's gateway, not from the container's own machine, so none is taken without a key.
      # The variable is optional, because Compose would demand it for down and logs too.
      RENSA_WALLET_ACCESS_ADMIN_KEY: ${RENSA_WALLET_KEY:-}
      RENSA_WALLET_EXPLORER_URL: http://127.0.0.1:8070
      RENSA_WALLET_NODES: http://172.16.0.2:8080,http://172.16.0.3:8080,http://172.16.0.4:8080
      RENSA_WALLET_OWN_NODES: http://172.16.0.2:8080,http://172.16.0.3:8080,http://172.16.0.4:8080
      JAVA_TOOL_OPTIONS: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders -XX:+UseSerialGC
    ports: ["127.0.0.1:8090:8090"]
    volumes: ["wallet:/var/lib/rensa"]
    networks: [rensa]

  explorer:
    <<: *service
    image: ${RENSA_REGISTRY:-}rensa/explorer:${RENSA_TAG:-0.9.0-SNAPSHOT}
    environment:
      QUARKUS_HTTP_HOST: 0.0.0.0
      QUARKUS_MANAGEMENT_HOST: 0.0.0.0
      RENSA_EXPLORER_DATA_DIR: /var/lib/rensa/data
      RENSA_EXPLORER_ALLOWED_HOSTS: explorer
      RENSA_EXPLORER_WALLET_URL: http://127.0.0.1:8090
      RENSA_EXPLORER_NODES: http://172.16.0.2:8080,http://172.16.0.3:8080,http://172.16.0.4:8080
      JAVA_TOOL_OPTIONS: -XX:MaxRAMPercentage=50 -XX:+UseCompactObjectHeaders -XX:+UseSerialGC
    ports: ["127.0.0.1:8070:8070"]
    volumes: ["explorer:/var/lib/rensa"]
    networks: [rensa]

volumes:
  node-1:
  node-2:
  node-3:
  wallet:
  explorer:

networks:
  rensa:
    ipam:
      config:
        - subnet: 172.16.0.0/16
          # What has no fixed address gets one from here, out of the nodes' way.
          ip_range: 172.16.1.0/24
