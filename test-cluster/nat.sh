# shellcheck shell=bash
# A public and a private network namespace with NAT between them, for federation.sh and organisations.sh.

# mh-fed 10.78.0.1 ── 10.78.0.254 mh-nat 10.79.0.254 ── 10.79.0.2 mh-lab: what leaves the laboratory comes from 10.78.0.254, and no
# packet finds its way in that does not belong to a connection made from there.
make_spaces() {
  local space
  for space in mh-fed mh-nat mh-lab; do ip netns add $space && ip -n $space link set lo up; done
  ip -n mh-nat link add fed type veth peer name nat netns mh-fed
  ip -n mh-nat link add lab type veth peer name nat netns mh-lab
  ip -n mh-fed addr add 10.78.0.1/24 dev nat && ip -n mh-fed link set nat up
  ip -n mh-lab addr add 10.79.0.2/24 dev nat && ip -n mh-lab link set nat up
  ip -n mh-nat addr add 10.78.0.254/24 dev fed && ip -n mh-nat link set fed up
  ip -n mh-nat addr add 10.79.0.254/24 dev lab && ip -n mh-nat link set lab up
  ip -n mh-lab route add default via 10.79.0.254
  ip netns exec mh-nat sysctl -qw net.ipv4.ip_forward=1
  ip netns exec mh-nat iptables -t nat -A POSTROUTING -o fed -j MASQUERADE
  ip netns exec mh-nat iptables -P FORWARD DROP
  ip netns exec mh-nat iptables -A FORWARD -i lab -o fed -j ACCEPT
  ip netns exec mh-nat iptables -A FORWARD -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
}

# A translator drops what it knew of connections when the link that it translates for goes down.
forget() { ip -n mh-nat link set fed down && ip -n mh-nat link set fed up; }

drop_spaces() {
  local space
  for space in mh-fed mh-nat mh-lab; do ip netns del $space 2>/dev/null || true; done
}

can_private() { [ "$(id -u)" -eq 0 ] && command -v ip >/dev/null && command -v iptables >/dev/null; }
