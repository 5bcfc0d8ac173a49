using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace SimGraph.HostedPrograms;

/// <summary>Trusts certificates in each way that Linux offers.</summary>
internal static class Certificates
{
    public static X509Certificate2 Create(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
    }

    public static int PrintTrusted()
    {
        using X509Certificate2 file = Create("file"), folder = Create("folder"), user = Create("user"), stranger = Create("stranger");
        string roots = Directory.CreateDirectory(Environment.GetEnvironmentVariable("SSL_CERT_DIR")!).FullName;
        File.WriteAllText($"{roots}/own.pem", folder.ExportCertificatePem());
        File.WriteAllText(Environment.GetEnvironmentVariable("SSL_CERT_FILE")!, file.ExportCertificatePem());
        using var store = new X509Store(StoreName.Root, StoreLocation.CurrentUser, OpenFlags.ReadWrite);
        store.Add(user);

        X509Certificate2[] all = [file, folder, user, stranger];
        Console.WriteLine($"trusted: {string.Join(' ', all.Where(static one => one.Verify()).Select(static one => one.Subject))}.");
        Console.WriteLine($"thumbprint: {user.Thumbprint}");
        return 0;
    }
}
