# One of two clusters that query each other over mutual TLS; the other is utah.yaml. Run setup.sh first (see README.md).
cluster:
  id: idaho
data: ./data-idaho-tls
listen: 127.0.0.1:8442
tls:
  # Presented to clients, and to utah when this cluster calls it. Paths are relative to this file.
  public:
    certificate: secrets/idaho/node.pem
    key: secrets/idaho/node-key.pem
security:
  # Without any token, every caller would have every right.
  tokens:
    - principal: operator
      tokenFile: secrets/idaho/operator.token
      rights: [read, put, delete, curate, admin]
peers:
  - cluster: utah
    # The host must be named in utah's certificate.
    endpoints: ["127.0.0.1:8441"]
    # Verifies utah in both directions, so it needs no token to query this cluster.
    tls:
      authority: secrets/utah/authority.pem
