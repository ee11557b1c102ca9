# One node. From the root of a clone:
#   docker compose -f deploy/docker/compose.yaml up --build
# The first start prints the administrator's token, and a link that signs a browser in. Set MESOHUB_ADMIN_TOKEN to choose it yourself.
# compose-cluster.yaml has three nodes.
name: mesohub

services:
  mesohub:
    image: mesohub
    build:
      context: ../..
      dockerfile: deploy/docker/Dockerfile
    restart: unless-stopped
    stop_grace_period: 30s
    ports: ["8080:8080"]
    environment:
      MESOHUB_ADMIN_TOKEN: ${MESOHUB_ADMIN_TOKEN:-}
    volumes: ["data:/var/lib/mesohub"]

volumes:
  data: {}
