package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedHostsTest {
  private final AllowedHosts hosts =
      new AllowedHosts(List.of("WX.example.org", "*.lab.example", "member.example:8080", ""));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "LOCALHOST.:8080",
        "app.localhost:80",
        "127.0.0.1:8080",
        "[::1]",
        "[::1]:8080",
        "192.0.2.7:8080",
        "[2001:db8::1]:443",
        "wx.example.org",
        "wx.example.org.:443",
        "a.b.lab.example",
        "member.example"
      })
  void accepts(String host) {
    assertThat(hosts.acceptsHost(host)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "evil.example",
        "evil.example:8080",
        "localhost.evil.example",
        "evillocalhost",
        "127.0.0.1.evil.example",
        "127.evil.example",
        "localhost:80@evil.example",
        "wx.example.org.evil.example",
        "xwx.example.org",
        "evillab.example",
        "lab.example",
        "[::1].evil.example",
        "*"
      })
  void rejects(String host) {
    assertThat(hosts.acceptsHost(host)).isFalse();
    assertThat(AllowedHosts.ANY.acceptsHost(host)).isTrue();
  }
}
