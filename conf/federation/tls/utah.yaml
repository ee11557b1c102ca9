# One of two clusters that query each other over mutual TLS; the other is idaho.yaml. Run setup.sh first (see README.md).
cluster:
  id: utah
data: ./data-utah-tls
listen: 127.0.0.1:8441
tls:
  # Presented to clients, and to idaho when this cluster calls it. Paths are relative to this file.
  public:
    certificate: secrets/utah/node.pem
    key: secrets/utah/node-key.pem
security:
  # Without any token, every caller would have every right.
  tokens:
    - principal: operator
      tokenFile: secrets/utah/operator.token
      rights: [read, put, delete, curate, admin]
peers:
  - cluster: idaho
    # The host must be named in idaho's certificate.
    endpoints: ["127.0.0.1:8442"]
    # Verifies idaho in both directions, so it needs no token to query this cluster.
    tls:
      authority: secrets/idaho/authority.pem
