using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Xunit;

namespace SimGraph.DatabaseTests;

/// <summary>An application that may only insert rows, on a server with various rules for its superuser.</summary>
public sealed class LoginTests
{
    [Fact]
    public Task Cleartext() => PostAsync("host all all all password");

    [Fact]
    public Task Md5() => PostAsync("host all all all md5", "SET password_encryption = md5; ALTER ROLE postgres PASSWORD 'secret'");

    [Fact]
    public Task UnknownPassword() => PostAsync("host all all all scram-sha-256", "ALTER ROLE postgres PASSWORD 'changed'");

    [Fact]
    public async Task ScramWithTls()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest("CN=db", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        await SqlRoute.ExecuteAsync(SqlRoute.Postgres, "ALTER SYSTEM SET ssl = on");
        await PostAsync(
            "hostssl all all all scram-sha-256",
            Write("server.key", key.ExportPkcs8PrivateKeyPem()) + Write("server.crt", certificate.ExportCertificatePem()));
    }

    private static string Write(string file, string text) =>
        $"COPY (SELECT unnest(string_to_array('{text}', chr(10)))) TO PROGRAM 'cat > {file}';";

    private static async Task PostAsync(string rule, string? setup = null)
    {
        string rules = Write("pg_hba.conf", $"host all app all scram-sha-256\n{rule}");
        await SqlRoute.ExecuteAsync(SqlRoute.Postgres, $"""
            CREATE USER app PASSWORD 'own'; CREATE TABLE visits (id int); GRANT INSERT ON visits TO app;
            {rules} {setup}; SELECT pg_reload_conf()
            """);
        await SqlRoute.PostAsync(static () => SqlRoute.ExecuteAsync(
            "Host=db;Username=app;Password=own;Database=postgres;SSL Mode=Disable", "INSERT INTO visits VALUES (1)"));
    }
}
