# Five nodes that discover each other by UDP beacons. They use no encryption and no accounts, so no port is published.
# Build the image with `make image`, and then run these commands in this folder:
#   docker compose run --rm bid
#   docker compose run --rm sniff
#   docker compose run --rm gavel status
x-node: &node
  image: ${GAVEL_IMAGE:-localhost/gavel}
  environment:
    GAVEL_DATA_DIR: /var/lib/gavel-house/node
    GAVEL_LISTEN: 0.0.0.0:7400
    GAVEL_ALLOW_PLAINTEXT: "1"
  healthcheck:
    test: [CMD, gavel, --node, "127.0.0.1:7400", auction, list]
  stop_grace_period: 30s

x-client: &client
  image: ${GAVEL_IMAGE:-localhost/gavel}
  profiles: [clients]
  entrypoint: [tini, --, gavel-with-beacons]
  healthcheck:
    disable: true

services:
  n1:
    <<: *node
    command: [gavel-start-first-node, --name, n1]
    volumes: ["n1:/var/lib/gavel-house"]
    # It starts last, so that it discovers the existing cluster if it has lost its volume.
    depends_on: [n2, n3, n4, n5]
  n2:
    <<: *node
    command: [gavel-node, --name, n2]
    volumes: ["n2:/var/lib/gavel-house"]
  n3:
    <<: *node
    command: [gavel-node, --name, n3]
    volumes: ["n3:/var/lib/gavel-house"]
  n4:
    <<: *node
    command: [gavel-node, --name, n4]
    volumes: ["n4:/var/lib/gavel-house"]
  n5:
    <<: *node
    command: [gavel-node, --name, n5]
    volumes: ["n5:/var/lib/gavel-house"]

  bid:
    <<: *client
    depends_on: [n1]
    command:
      - sh
      - -ec
      - |
        gavel health --wait 60s --expect 5 || true
        if ! gavel auction show lamp >/dev/null 2>&1; then
          gavel auction item add "A lamp" --start 20 --id lamp --as seller || true
          gavel auction start lamp --duration 7d --as seller
        fi
        exec gavel bid --screen lamp --as ann
  sniff:
    <<: *client
    command: [gavel-sniff, --screen]
  gavel:
    <<: *client
    entrypoint: [tini, --, gavel-with-beacons, gavel]
    command: [status]

volumes:
  n1:
  n2:
  n3:
  n4:
  n5:
