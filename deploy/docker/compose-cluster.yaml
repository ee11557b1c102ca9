# Three nodes on one machine, each with its own MongoDB, and memcached as a shared result cache. In this folder:
#   export COMPOSE_FILE=compose-cluster.yaml MESOHUB_TOKEN=$(openssl rand -hex 24)     # keep this administrator's token
#   docker compose up --build --wait node1
#   echo "JOIN2=$(docker compose exec -T -e MESOHUB_TOKEN node1 mesohub node invite node2 --host node1)" >>.env
#   docker compose up --wait node2
#   echo "JOIN3=$(docker compose exec -T -e MESOHUB_TOKEN node1 mesohub node invite node3)" >>.env
#   docker compose up --wait node3
# Clients use 127.0.0.1:8081, :8082 or :8083.
name: mesohub-cluster

x-node: &node
  image: mesohub
  build:
    context: ../..
    dockerfile: deploy/docker/Dockerfile
  restart: unless-stopped
  stop_grace_period: 30s

x-mongo: &mongo
  image: mongo:7
  restart: unless-stopped
  # One member of a replica set, so that "majority" means "in its journal".
  command: ["mongod", "--replSet", "rs0", "--bind_ip_all", "--wiredTigerCacheSizeGB", "0.25"]
  healthcheck:
    test:
      - CMD
      - mongosh
      - --quiet
      - --eval
      - "try { rs.status().ok } catch (e) { rs.initiate({_id: 'rs0', members: [{_id: 0, host: 'localhost:27017'}]}).ok }"
    interval: 5s
    timeout: 10s
    retries: 12

services:
  node1:
    <<: *node
    depends_on:
      mongo1: {condition: service_healthy}
      memcached: {condition: service_started}
    ports: ["127.0.0.1:8081:8080"]
    environment: {MONGO_HOST: mongo1, MESOHUB_ADMIN_TOKEN: "${MESOHUB_TOKEN:-}"}
    volumes: ["node1:/var/lib/mesohub", "./cluster-node.yaml:/etc/mesohub/node.yaml:ro"]
  node2:
    <<: *node
    depends_on:
      mongo2: {condition: service_healthy}
    ports: ["127.0.0.1:8082:8080"]
    environment: {MONGO_HOST: mongo2}
    command: ["serve", "--config", "/etc/mesohub/node.yaml", "--host", "node2", "--join", "${JOIN2:-}"]
    volumes: ["node2:/var/lib/mesohub", "./cluster-node.yaml:/etc/mesohub/node.yaml:ro"]
  node3:
    <<: *node
    depends_on:
      mongo3: {condition: service_healthy}
    ports: ["127.0.0.1:8083:8080"]
    environment: {MONGO_HOST: mongo3}
    command: ["serve", "--config", "/etc/mesohub/node.yaml", "--host", "node3", "--join", "${JOIN3:-}"]
    volumes: ["node3:/var/lib/mesohub", "./cluster-node.yaml:/etc/mesohub/node.yaml:ro"]
  mongo1:
    <<: *mongo
    volumes: ["mongo1:/data/db"]
  mongo2:
    <<: *mongo
    volumes: ["mongo2:/data/db"]
  mongo3:
    <<: *mongo
    volumes: ["mongo3:/data/db"]
  memcached:
    image: memcached:1.6
    restart: unless-stopped
    command: ["-m", "256", "-I", "1m"]

volumes:
  node1: {}
  node2: {}
  node3: {}
  mongo1: {}
  mongo2: {}
  mongo3: {}
