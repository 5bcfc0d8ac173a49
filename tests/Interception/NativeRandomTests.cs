using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Data.Sqlite;
using SimGraph.HostedPrograms;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>The random numbers of native libraries depend on the seed in a run, and stay random outside.</summary>
public sealed class NativeRandomTests
{
    [Fact]
    [LinuxOnly("other systems have other cryptography")]
    public void Keys_and_signatures_repeat()
    {
        using var signer = RSA.Create(2048);
        signer.ExportRSAPublicKey();
        AssertRepeats(() =>
        {
            signer.SignData([1], HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
            using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            return key.ExportECPrivateKeyPem() + Convert.ToHexString(key.SignData([1], HashAlgorithmName.SHA256));
        });
    }

    [Theory]
    [InlineData(SslProtocols.Tls12, false)]
    [InlineData(SslProtocols.Tls13, true)]
    [LinuxOnly("other systems have other cryptography")]
    public void TLS_with_ECDSA_repeats(SslProtocols version, bool renewsCertificate)
    {
        using X509Certificate2 common = Certificates.Create("server");
        Assert.Single(Enumerable.Range(0, 8).Select(_ =>
        {
            using X509Certificate2 own = Certificates.Create("server");
            return Runs.Passing(_ => ShakeHandsAsync(renewsCertificate ? own : common, version)).Hash;
        }).Distinct());
    }

    [Theory]
    [InlineData("SELECT random() || hex(randomblob(8))")]
    [InlineData("INSERT INTO t(rowid) VALUES (9223372036854775807); INSERT INTO t VALUES (1); SELECT MIN(rowid) FROM t")]
    public void The_numbers_of_SQLite_repeat(string query) => AssertRepeats(() =>
    {
        using SqliteConnection db = Databases.Open(":memory:");
        return $"{db.Execute($"CREATE TABLE t(x); {query}")}";
    });

    [Fact]
    public void A_copy_of_the_log_of_SQLite_repeats()
    {
        static ulong Hash() => Runs.Passing(static _ =>
        {
            using SqliteConnection db = Databases.Open("/rows.db");
            db.Execute("PRAGMA journal_mode=WAL");
            db.Execute("CREATE TABLE t(x)");
            File.Copy("/rows.db-wal", "/backup");
            return Task.CompletedTask;
        }).Hash;

        Assert.Equal(Hash(), Hash());
    }

    private static void AssertRepeats(Func<string> draw)
    {
        string InRun(ulong seed)
        {
            string drawn = string.Empty;
            Runs.Passing(_ => Task.FromResult(drawn = draw()), seed);
            return drawn;
        }

        (string first, string outside, string second, string again) = (InRun(1), draw(), InRun(1), draw());
        Assert.Equal(first, second);
        Assert.Distinct([first, InRun(2), outside, again]);
    }

    private static async Task ShakeHandsAsync(X509Certificate2 certificate, SslProtocols version)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var client = new TcpClient();
        await client.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        using TcpClient accepted = await listener.AcceptTcpClientAsync();
        await using var server = new SslStream(accepted.GetStream());
        await using var secured = new SslStream(client.GetStream(), false, (_, shown, _, _) => certificate.Equals(shown));
        await Task.WhenAll(
            server.AuthenticateAsServerAsync(certificate, false, version, false), secured.AuthenticateAsClientAsync("server"));
    }
}
