package org.mesohub.storage.store.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.NoSuchAlgorithmException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncryptedPemTest {
  private static final String PASSWORD = "pä55 w&rd";

  @TempDir Path folder;
  private OpenSsl openssl;

  @BeforeEach
  void generateKey() throws Exception {
    openssl = new OpenSsl(folder);
    openssl.certificate("plain", OpenSsl.EC, "-subj /CN=test");
    openssl.run("ec -in plain.key -out traditional.key");
    Files.writeString(folder.resolve("password"), PASSWORD);
  }

  @ParameterizedTest
  @CsvSource({
    "pkcs8 -topk8, plain",
    "pkcs8 -topk8 -v2 des3, plain",
    "pkcs8 -topk8 -v2 aes128 -v2prf hmacWithSHA1, plain",
    "pkcs8 -topk8 -v2 aes192 -v2prf hmacWithSHA384, plain",
    "pkcs8 -topk8 -v2 aes256 -v2prf hmacWithSHA512, plain",
    "ec -aes128, traditional",
    "ec -aes256, traditional",
    "ec -des3, traditional"
  })
  void recoversWhatOpenSslEncrypted(String command, String original) throws Exception {
    String certificate = openssl.read("plain.crt");
    String pem = encrypt(command) + certificate;

    assertThat(EncryptedPem.isEncrypted(pem)).isTrue();
    assertThat(EncryptedPem.decrypt(pem.replace("\n", "\r\n"), PASSWORD))
        .isEqualToIgnoringWhitespace(openssl.read(original + ".key") + certificate);
    assertThatThrownBy(() -> EncryptedPem.decrypt(pem, "wrong"))
        .isInstanceOf(GeneralSecurityException.class);
    String truncated = pem.replaceFirst("\n.*\n-----END", "\n-----END");
    assertThatThrownBy(() -> EncryptedPem.decrypt(truncated, PASSWORD))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void distinguishesAnUnsupportedSchemeFromAWrongPassword() throws Exception {
    String pem = encrypt("pkcs8 -topk8 -scrypt");
    assertThatThrownBy(() -> EncryptedPem.decrypt(pem, PASSWORD))
        .isInstanceOf(NoSuchAlgorithmException.class);
  }

  private String encrypt(String command) throws Exception {
    openssl.run(command + " -in plain.key -out encrypted.key -passout file:password");
    return openssl.read("encrypted.key");
  }
}
