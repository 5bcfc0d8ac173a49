using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using static SimGraph.HostedPrograms.Oracle.Outcome;

namespace SimGraph.HostedPrograms.Oracle;

/// <summary>Files that OpenSSL opens by their paths.</summary>
internal static class CertificateCases
{
    public static void Formats(string folder)
    {
        using X509Certificate2 certificate = Certificates.Create("own");
        using ECDsa key = certificate.GetECDsaPrivateKey()!;
        File.WriteAllBytes($"{folder}/der", certificate.RawData);
        File.WriteAllText($"{folder}/pem", $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}");
        File.WriteAllBytes($"{folder}/pfx", certificate.Export(X509ContentType.Pkcs12, "secret"));
        File.WriteAllBytes($"{folder}/empty", []);
        File.CreateSymbolicLink($"{folder}/link", "pem");
        foreach (string name in (string[])["der", "pem", "pfx", "empty", "link", "missing"])
        {
            Print($"type of {name}", () => X509Certificate2.GetCertContentType($"{folder}/{name}"));
            Print($"subject of {name}", () => X509CertificateLoader.LoadCertificateFromFile($"{folder}/{name}").Subject);
        }

        Print("key of pfx", () => X509CertificateLoader.LoadPkcs12FromFile($"{folder}/pfx", "secret").HasPrivateKey);
        Print("key of pem", () => X509Certificate2.CreateFromPemFile($"{folder}/pem").HasPrivateKey);
    }
}
