using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace SimGraph.Shipped;

/// <summary>
/// An authority and one certificate for all simulated machines. The keys are RSA, because ECDSA signatures vary in length, which would make
/// runs nondeterministic.
/// </summary>
internal static class TestCertificates
{
    // OpenSSL tests the primes whenever it loads a key. With 2048 bits, that takes a quarter of a run.
    private const int KeyBits = 1024;

    private const string AllowsShortKeys =
        """
        openssl_conf = init
        [init]
        ssl_conf = ssl
        [ssl]
        system_default = defaults
        [defaults]
        CipherString = HIGH:!aNULL:@SECLEVEL=1
        """;

    // Valid in virtual and in real time.
    private static readonly DateTimeOffset From = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Until = From.AddYears(100);

    /// <summary>Writes <c>ca.pem</c>, <c>node.pem</c>, <c>node.key</c> and <c>openssl.cnf</c>.</summary>
    public static void Write(string folder, IEnumerable<string> hosts)
    {
        using RSA authorityKey = RSA.Create(KeyBits), key = RSA.Create(KeyBits);
        CertificateRequest root = Request("CN=simulated-authority", authorityKey);
        root.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        var signer = X509SignatureGenerator.CreateForRSA(authorityKey, RSASignaturePadding.Pkcs1);
        using X509Certificate2 authority = root.Create(root.SubjectName, signer, From, Until, [1]);

        var names = new SubjectAlternativeNameBuilder();
        foreach (string host in hosts)
        {
            names.AddDnsName(host);
        }

        CertificateRequest leaf = Request("CN=simulated-machine", key);
        leaf.CertificateExtensions.Add(names.Build());
        using X509Certificate2 certificate = leaf.Create(root.SubjectName, signer, From, Until, [2]);
        File.WriteAllText(Path.Join(folder, "openssl.cnf"), AllowsShortKeys);
        File.WriteAllText(Path.Join(folder, "ca.pem"), authority.ExportCertificatePem());
        File.WriteAllText(Path.Join(folder, "node.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Join(folder, "node.key"), key.ExportPkcs8PrivateKeyPem());
    }

    private static CertificateRequest Request(string name, RSA key) => new(name, key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
}
