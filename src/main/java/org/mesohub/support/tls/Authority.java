package org.mesohub.support.tls;

import java.io.ByteArrayInputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A cluster's certificate authority: signs the certificates with which its nodes prove themselves
 * to each other. Certificates are of RFC 5280, keys EC P-256, signatures ECDSA with SHA-256.
 */
public final class Authority {
  private static final int KEY_ID_BYTES = 20;

  /** Certificates hold from a day before: clocks of nodes differ. */
  private static final Duration EARLIER = Duration.ofDays(1);

  private static final Pattern HOST_NAME =
      Pattern.compile("(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_-]{0,62}\\.?)+");
  private static final Pattern IP = Pattern.compile("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");

  private final Certified own;
  private final SecureRandom random;

  private Authority(Certified own, SecureRandom random) {
    this.own = own;
    this.random = random;
  }

  /**
   * A new authority.
   *
   * @param name common name, for people
   */
  public static Authority create(String name, Instant now, Duration validity, SecureRandom random) {
    try {
      KeyPair keys = keys(random);
      X509v3CertificateBuilder certificate =
          unsigned(name(name), name(name), keys.getPublic(), now, validity, random)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
              .addExtension(
                  Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
      return new Authority(
          new Certified(sign(certificate, keys.getPrivate(), random), keys.getPrivate()), random);
    } catch (GeneralSecurityException | CertIOException | OperatorCreationException e) {
      throw new IllegalStateException("every Java platform has EC keys", e);
    }
  }

  /** An authority from its PEM files' content; what is none fails as IllegalArgumentException. */
  public static Authority of(String certificatePem, String keyPem, SecureRandom random) {
    Certified own = read(certificatePem, keyPem);
    if (own.certificate().getBasicConstraints() < 0) {
      throw new IllegalArgumentException("the certificate is not a CA certificate");
    }
    return new Authority(own, random);
  }

  static Certified read(String certificatePem, String keyPem) {
    try {
      PrivateKey key =
          KeyFactory.getInstance("EC")
              .generatePrivate(new PKCS8EncodedKeySpec(unpacked("PRIVATE KEY", keyPem)));
      return new Certified(certificate(unpacked("CERTIFICATE", certificatePem)), key);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(
          "not the certificate and the EC key of an authority: " + e.getMessage(), e);
    }
  }

  /** The authority's own. */
  public Certified certified() {
    return own;
  }

  /**
   * A new key for a node, certified for both ends of a connection.
   *
   * @param id of the node, its common name
   * @param hosts names and addresses at which others reach it
   */
  public Certified node(String id, Collection<String> hosts, Instant now, Duration validity) {
    if (hosts.isEmpty()) {
      throw new IllegalArgumentException("a node certificate needs at least one host");
    }
    try {
      KeyPair keys = keys(random);
      var names =
          new GeneralNames(
              hosts.stream().map(Authority::alternativeName).toArray(GeneralName[]::new));
      var issuer = X500Name.getInstance(own.certificate().getSubjectX500Principal().getEncoded());
      KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
      X509v3CertificateBuilder content =
          unsigned(name(id), issuer, keys.getPublic(), now, validity, random)
              .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
              .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
              .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
              .addExtension(Extension.subjectAlternativeName, false, names)
              .addExtension(
                  Extension.authorityKeyIdentifier,
                  false,
                  new AuthorityKeyIdentifier(keyId(own.certificate().getPublicKey())));
      X509Certificate certificate = sign(content, own.key(), random);
      certificate.verify(own.certificate().getPublicKey());
      return new Certified(certificate, keys.getPrivate());
    } catch (GeneralSecurityException | CertIOException | OperatorCreationException e) {
      throw new IllegalArgumentException(
          "the key does not belong to the certificate of the authority", e);
    }
  }

  private static KeyPair keys(SecureRandom random) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"), random);
    return generator.generateKeyPair();
  }

  private static X509v3CertificateBuilder unsigned(
      X500Name subject,
      X500Name issuer,
      PublicKey key,
      Instant now,
      Duration validity,
      SecureRandom random)
      throws GeneralSecurityException, CertIOException {
    return new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(127, random).setBit(126),
            Date.from(now.minus(EARLIER)),
            Date.from(now.plus(validity)),
            subject,
            key)
        .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId(key)));
  }

  private static X509Certificate sign(
      X509v3CertificateBuilder content, PrivateKey key, SecureRandom random)
      throws GeneralSecurityException, OperatorCreationException {
    ContentSigner signer =
        new JcaContentSignerBuilder("SHA256withECDSA").setSecureRandom(random).build(key);
    return new JcaX509CertificateConverter().getCertificate(content.build(signer));
  }

  private static X509Certificate certificate(byte[] der) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
  }

  private static X500Name name(String commonName) {
    return new X500NameBuilder().addRDN(BCStyle.CN, new DERUTF8String(commonName)).build();
  }

  /** RFC 7093, method 1: the first 160 bits of the SHA-256 of the key. */
  private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
    return Arrays.copyOf(hash, KEY_ID_BYTES);
  }

  private static GeneralName alternativeName(String host) {
    if (IP.matcher(host).matches()) {
      try {
        // An address in digits: nobody is asked for it.
        return new GeneralName(
            GeneralName.iPAddress, new DEROctetString(InetAddress.getByName(host).getAddress()));
      } catch (UnknownHostException e) {
        throw new IllegalArgumentException("'" + host + "' is not an IP address", e);
      }
    }
    if (!HOST_NAME.matcher(host).matches()) {
      throw new IllegalArgumentException("'" + host + "' is neither a host name nor an IP address");
    }
    return new GeneralName(GeneralName.dNSName, host);
  }

  private static byte[] unpacked(String what, String pem) {
    String begin = "-----BEGIN " + what + "-----";
    int from = pem.indexOf(begin);
    int to = pem.indexOf("-----END " + what + "-----");
    if (from < 0 || to < from) {
      throw new IllegalArgumentException("no " + what + " in PEM");
    }
    return Base64.getMimeDecoder().decode(pem.substring(from + begin.length(), to));
  }
}
