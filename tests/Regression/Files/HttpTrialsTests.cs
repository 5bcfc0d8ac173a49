using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using SimGraph.Regression;
using SimGraph.Regression.Files;
using SimGraph.Tests.Regression.Databases;
using Xunit;

namespace SimGraph.Tests.Regression.Files;

/// <summary>Plays a file of tests/Programs/Pantry, which deletes its database whenever it starts.</summary>
public sealed class HttpTrialsTests(DatabaseServers servers) : IDisposable
{
    private const string Faulty = "POST /jars/{id}/grab", Sound = "POST /jars/{id}/take", RealContent = "the developer's rows";

    private readonly string _realFile = Path.GetTempFileName();
    private string? _scratch;

    public void Dispose() => File.Delete(_realFile);

    [Fact]
    public async Task A_finding_fails_the_test_and_its_scratch_database_is_deleted()
    {
        FindingException finding = await Assert.ThrowsAsync<FindingException>(() => RunAsync(Faulty, SetupOf("configured")));

        Assert.Contains($"{Faulty} has a lost update", finding.Message, StringComparison.Ordinal);
        Assert.NotNull(_scratch);
        Assert.False(Directory.Exists(Path.GetDirectoryName(new SqliteConnectionStringBuilder(_scratch).DataSource)));
    }

    [Fact]
    public async Task A_file_can_create_a_row_from_the_model()
    {
        FindingException finding = await Assert.ThrowsAsync<FindingException>(() => RunAsync(Faulty, SetupOf("configured"), "model.http"));

        Assert.Contains("Cookies 5 → 4", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task SQLite_replaces_a_server_on_request()
    {
        var setup = new ApplicationOptions
        {
            UseSqlite = true,
            Settings = { ["Way"] = "PostgreSql", ["Escaped"] = Uri.EscapeDataString("Host=/no/such/socket;Database=pantry") },
        };

        await Assert.ThrowsAsync<FindingException>(() => RunAsync(Faulty, setup));
        Assert.Contains("Replaced: the database server, by SQLite", await RunAsync(Sound, setup), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_partial_write_is_a_finding_although_the_application_creates_its_own_tables()
    {
        FindingException finding = await Assert.ThrowsAsync<FindingException>(() => RunAsync("POST /jars/pair", SetupOf("configured")));

        Assert.Contains("partial write", finding.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("in code")]
    [InlineData("without context")]
    [InlineData("without EF Core")]
    public async Task A_sound_route_passes_with_a_role_a_mail_and_a_row_and_leaves_the_real_database_alone(string way)
    {
        string report = await RunAsync(Sound, SetupOf(way));

        Assert.Contains("Replaced: the rights of a user (role=Cook)", report, StringComparison.Ordinal);
        Assert.DoesNotContain("jars.http:", report, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("changed later", null, "PantryDb has a connection that cannot be redirected")]
    [InlineData("with cache", null, "The setting ConnectionStrings:Cache may lead to a real server")]
    [InlineData("configured", "Host=/no/such/socket;Database=pantry", "Set SIMGRAPH_DATABASE_SERVER")]
    public async Task What_has_no_substitute_is_refused(string way, string? configured, string reason)
    {
        var refusal = await Assert.ThrowsAsync<InconclusiveException>(() => RunAsync(Sound, SetupOf(way, configured)));

        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_http_call_reaches_no_server_and_the_message_says_why_its_request_failed()
    {
        using var supplier = new TcpListener(IPAddress.Loopback, port: 0);
        supplier.Start();
        ApplicationOptions setup = SetupOf("with cache");
        setup.Settings["ConnectionStrings:Cache"] = "the test's own";
        setup.Settings["Supplier"] = $"http://{supplier.LocalEndpoint}";

        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => RunAsync("POST /orders", setup));

        Assert.False(supplier.Pending());
        Assert.Contains("jars.http:16: got 500", failure.Message, StringComparison.Ordinal);
        Assert.Contains("HTTP calls to 127.0.0.1, which fail", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_application_has_a_copy_of_its_content_root()
    {
        string project = new ReferencedProject("Pantry").Folder;
        string[] paths = [];
        ApplicationOptions setup = new()
        {
            Settings = { ["Escaped"] = Uri.EscapeDataString($"Data Source={_realFile}"), ["Notes"] = Path.Join(project, "jars.http") },
            ConfigureServices = services => services.AddOptions<HostOptions>()
                .Configure<IConfiguration, IHostEnvironment, IWebHostEnvironment>((_, settings, host, web) =>
                {
                    paths = [settings["Notes"]!, Path.Join(host.ContentRootPath, "jars.http"), Path.Join(web.ContentRootPath, "jars.http")];
                    Assert.All(paths, static path => Assert.True(File.Exists(path)));
                }),
        };

        await RunAsync(Sound, setup);

        Assert.False(File.Exists(Assert.Single(paths.Select(Path.GetFullPath).Distinct())));
    }

    [Theory]
    [InlineData("Larder", "jars.http", "There is no application Larder.dll")]
    [InlineData("Pantry", "tins.http", "There is no file tins.http")]
    public async Task A_wrong_name_is_explained(string application, string file, string reason)
    {
        var failure = await Assert.ThrowsAsync<InconclusiveException>(() => HttpTrials.RunAsync(Sound, application, file));

        Assert.Contains(reason, failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Provider.PostgreSql, "PostgreSql")]
    [InlineData(Provider.PostgreSql, "data source in code")]
    [InlineData(Provider.MariaDb, "MariaDb")]
    [InlineData(Provider.MariaDb, "MariaDb in code")]
    public async Task A_server_keeps_the_real_database_and_loses_the_scratch_one(Provider provider, string way)
    {
        string listDatabases = provider == Provider.PostgreSql ? "SELECT datname::text FROM pg_database" : "SHOW DATABASES";
        var options = new DbContextOptionsBuilder();
        servers.NewDatabase(provider)(options);
        await using var real = new DbContext(options.Options);
        string? server = real.Database.GetConnectionString();
        await real.Database.ExecuteSqlRawAsync("CREATE TABLE kept AS SELECT 7 AS number", TestContext.Current.CancellationToken);

        await Assert.ThrowsAsync<FindingException>(() => RunAsync(Faulty, SetupOf(way, server, server)));

        Assert.Equal([7], real.Database.SqlQueryRaw<int>("SELECT number FROM kept"));
        Assert.Contains("simgraph_", _scratch, StringComparison.Ordinal);
        Assert.DoesNotContain("simgraph_", string.Join(' ', real.Database.SqlQueryRaw<string>(listDatabases)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_statement_does_not_reach_another_database_of_the_scratch_server()
    {
        using var real = new TestDatabase(servers.NewDatabase(Provider.MariaDb));
        string? server = real.Database.GetConnectionString();
        real.Run("create table kept as select 7");
        ApplicationOptions setup = SetupOf("MariaDb", server, server);
        setup.Settings["Statement"] = $"delete from {real.Connection.Database}.kept";

        var refusal = await Assert.ThrowsAsync<InconclusiveException>(() => RunAsync(Sound, setup));

        Assert.Contains("names another database", refusal.Message, StringComparison.Ordinal);
        Assert.Equal(["7"], real.Run("select * from kept"));
    }

    private ApplicationOptions SetupOf(string way, string? configured = null, string? server = null) => new()
    {
        DatabaseServer = server,
        Settings = { ["Way"] = way, ["Escaped"] = Uri.EscapeDataString(configured ?? $"Data Source={_realFile}") },
        ConfigureServices = services => services.AddOptions<HostOptions>()
            .Configure<IConfiguration>((_, settings) => _scratch = settings.GetConnectionString("Pantry")),
    };

    private async Task<string> RunAsync(string route, ApplicationOptions setup, string file = "jars.http")
    {
        await File.WriteAllTextAsync(_realFile, RealContent);
        try
        {
            return await HttpTrials.RunAsync(route, "Pantry", file, new() { Output = static _ => { } }, setup);
        }
        finally
        {
            Assert.Equal(RealContent, await File.ReadAllTextAsync(_realFile));
        }
    }
}
