using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Data.Sqlite;
using Npgsql;
using Xunit;
using static SimGraph.DatabaseTests.SqlRoute;

namespace SimGraph.DatabaseTests;

/// <summary>Routes whose calls are hard to see.</summary>
public sealed class ClientCallTests
{
    private const string Update = "UPDATE accounts SET balance = balance + 1 WHERE id = 1";

    [Fact]
    public async Task Functions()
    {
        await ExecuteAsync(Postgres, $"CREATE FUNCTION look() RETURNS void LANGUAGE sql AS '{Update}'");
        await ExecuteAsync(Postgres, "CREATE FUNCTION save() RETURNS text LANGUAGE sql AS 'SELECT repeat(chr(49), 500000)'");
        await PostAsync(static async () =>
        {
            await ExecuteAsync(Postgres, "SELECT look()");
            await ExecuteAsync(Postgres, "SELECT save()");
        });
    }

    /// <summary>Npgsql sends each statement in several writes.</summary>
    [Fact]
    public async Task LongStatements()
    {
        string text = new('x', 20_000);
        await ExecuteAsync(Postgres, $"CREATE FUNCTION store(text) RETURNS void LANGUAGE sql AS '{Update}'");
        await PostAsync(async () =>
        {
            await ExecuteAsync(Postgres, $"SELECT store('{text}')");
            await ExecuteAsync(Postgres, $"{Update} AND '{text}' <> ''");
        });
    }

    [Fact]
    public Task Copy() => PostAsync(static async () =>
    {
        await using var connection = new NpgsqlConnection(Postgres);
        await connection.OpenAsync();
        await using TextWriter rows = await connection.BeginTextImportAsync("COPY deposits (account, amount) FROM STDIN");
        await rows.WriteLineAsync("eve\t5");
    });

    /// <summary>The first request starts the loop that sends all statements.</summary>
    [Fact]
    public Task Multiplexing() => PostAsync(static () => ExecuteAsync($"{Postgres};Multiplexing=true", Update));

    [Fact]
    public async Task Tls()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest("CN=db", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(100));
        string pem = $"{key.ExportPkcs8PrivateKeyPem()}\n{certificate.ExportCertificatePem()}";
        await ExecuteAsync(Postgres, $"COPY (SELECT unnest(string_to_array('{pem}', chr(10)))) TO PROGRAM 'tee server.key > server.crt'");
        await ExecuteAsync(Postgres, "ALTER SYSTEM SET ssl = on");
        await ExecuteAsync(Postgres, "SELECT pg_reload_conf()");
        await PostAsync(static () => ExecuteAsync($"{Postgres};SSL Mode=Require", Update));
    }

    [Fact]
    public async Task Gaps()
    {
        using var shared = new SqliteConnection("Data Source=:memory:");
        await shared.OpenAsync();
        using var statement = new SqliteCommand("CREATE TABLE IF NOT EXISTS seats (number int)", shared);
        await statement.ExecuteNonQueryAsync();
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        await PostAsync(async () =>
        {
            await statement.ExecuteNonQueryAsync();
            using var client = new TcpClient();
            await client.ConnectAsync((IPEndPoint)server.LocalEndpoint);
            await client.GetStream().WriteAsync("hello"u8.ToArray());
        });
    }

    [Fact]
    public Task WithoutRetry() => ExecuteAsync(Postgres, Update);
}
