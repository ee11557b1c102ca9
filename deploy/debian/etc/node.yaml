# Configuration of the Mesohub service. /usr/share/doc/mesohub/conf/node.yaml describes every key.
# Check it with:  (set -a; . /etc/mesohub/environment; mesohub serve --config /etc/mesohub/node.yaml --check)

# For a folder outside /var/lib/mesohub, also add ReadWritePaths= to the unit:  systemctl edit mesohub
data: /var/lib/mesohub/data

# Anything but a loopback address needs security.tokens.
listen: 127.0.0.1:8080
