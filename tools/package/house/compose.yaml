# A complete auction house with HTTPS. Build the image with `make image`, and then run these commands in this folder:
#   echo GAVEL_DOMAIN=bid.example.org >.env
#   docker volume create gavel-house && docker volume create gavel-home
#   docker compose up -d
# Caddy requests a certificate from Let's Encrypt, and accepts its subscriber agreement for you.
services:
  house:
    image: ${GAVEL_IMAGE:-localhost/gavel}
    hostname: gavel-house  # Restic recognizes the stale locks of an earlier container by this name.
    command: [gavel, serve, /var/lib/gavel-house, --domain, "${GAVEL_DOMAIN:?set GAVEL_DOMAIN to your domain in the file .env}"]
    environment:  # These are for commands such as: docker compose exec house gavel health
      GAVEL_NODE: 127.0.0.1:7400
      GAVEL_KEY: /var/lib/gavel-house/keys/operator.key
    volumes: ["data:/var/lib/gavel-house", "home:/home/gavel"]
    ports: ["80:80", "443:443"]
    sysctls:
      net.ipv4.ip_unprivileged_port_start: 0  # Caddy binds its ports without root.
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: always  # After a reboot, podman-restart.service starts only containers with this policy.
    stop_grace_period: 2m  # Each program has 20 seconds to stop.
    logging:
      driver: json-file
      options: {max-size: 50m, max-file: "4"}

# The volumes are external, so that `docker compose down --volumes` deletes neither the house nor its backups.
volumes:
  data:
    name: gavel-house
    external: true
  home:
    name: gavel-home  # The key and known_hosts for sftp: copies. A restore needs them while the data volume is empty.
    external: true
