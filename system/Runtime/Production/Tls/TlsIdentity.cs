using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace SimGraph.Runtime.Production.Tls;

/// <summary>The certificate that one end presents and the authorities that it trusts. Immutable; open connections keep theirs.</summary>
internal sealed class TlsIdentity
{
    private readonly X509Certificate2Collection _authorities;

    private TlsIdentity(SslStreamCertificateContext context, X509Certificate2Collection authorities)
    {
        Context = context;
        _authorities = authorities;
    }

    /// <summary>This end's certificate, with its key and intermediate certificates.</summary>
    public SslStreamCertificateContext Context { get; }

    public string Subject => Context.TargetCertificate.Subject;

    public DateTimeOffset Expires => Context.TargetCertificate.NotAfter;

    /// <summary>Parses the PEM texts.</summary>
    /// <exception cref="CryptographicException">A certificate or the key is missing, or the key does not match the certificate.</exception>
    /// <exception cref="ArgumentException">The certificate or the key is missing.</exception>
    public static TlsIdentity Parse(string certificatePem, string keyPem, string authorityPem)
    {
        var chain = new X509Certificate2Collection();
        chain.ImportFromPem(certificatePem);
        X509Certificate2 own = X509Certificate2.CreateFromPem(certificatePem, keyPem);
        if (OperatingSystem.IsWindows())
        {
            // TLS on Windows does not accept ephemeral keys.
            using X509Certificate2 inMemory = own;
            own = X509CertificateLoader.LoadPkcs12(inMemory.Export(X509ContentType.Pkcs12), password: null);
        }

        var authorities = new X509Certificate2Collection();
        authorities.ImportFromPem(authorityPem);
        if (authorities.Count == 0)
        {
            throw new CryptographicException("the authority file holds no certificate");
        }

        chain.RemoveAt(0);
        return new TlsIdentity(SslStreamCertificateContext.Create(own, chain, offline: true), authorities);
    }

    /// <summary>Creates a policy that trusts only the configured authorities.</summary>
    public X509ChainPolicy CreatePolicy(string purpose)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        policy.CustomTrustStore.AddRange(_authorities);
        policy.ApplicationPolicy.Add(new Oid(purpose));
        return policy;
    }
}
