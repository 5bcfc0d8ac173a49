using System.Net;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs <c>simgraph test --faults</c> on web projects that have no tests.</summary>
public sealed class GeneratedRequestTests(PatchingFixture fixture) : IDisposable
{
    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact, Nightly("suites")]
    public async Task The_guide_leads_from_a_project_without_tests_to_a_repair()
    {
        var guide = new GuidedSample(_tool, "simulation/samples/Bakery", "docs", "guide", "integration-tests.md")
        {
            FirstLine = "## A service without tests",
        };
        guide.Copy();

        guide.AssertShows("findings", await _tool.RunAsync(2, [.. guide.FirstCommand("test"), "--jobs", "1"]));

        guide.ApplyEdit("BakeryDb.cs");
        guide.ApplyEdit("Program.cs");
        guide.AssertShows("fixed", await _tool.RunAsync(0, guide.FirstCommand("repro")));
    }

    [Fact]
    public async Task No_request_reaches_the_real_database_folder_or_server_that_the_settings_name()
    {
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        string real = Directory.CreateDirectory(Path.Join(_tool.Folder, "real")).FullName, database = Path.Join(real, "notes.db");
        byte[] rows = CreateDatabase(database);
        _tool.Variables["ConnectionStrings__Notes"] = $"Data Source={database}";
        _tool.Variables["Archive"] = real;
        _tool.Variables["Partner"] = $"http://{server.LocalEndpoint}";
        string[] command = [.. await fixture.Projects.TestCommandAsync("HandlerTests/Notes"), "--faults", "--jobs", "1"];

        string report = await _tool.RunAsync(0, [.. command, "--route", "DELETE *", "--route", "*/publish"]);

        // Only a confirmed user with a cookie gets this far, and the file of the project runs too.
        Assert.Contains("1 of 2 routes reached", report, StringComparison.Ordinal);
        Assert.Matches("not reached: POST /notes/publish. The best request got 500.* because it connects to localhost", report);
        Assert.Contains("Notes.http:2: DELETE /notes got 302", report, StringComparison.Ordinal);
        Assert.Contains("got 400: \"?q=*** is not ***\"", report, StringComparison.Ordinal);
        Assert.False(server.Pending(), "the real server has received a connection");
        Assert.Equal([database], Directory.GetFileSystemEntries(real));
        Assert.Equal(rows, await File.ReadAllBytesAsync(database, TestContext.Current.CancellationToken));

        _tool.Variables.Remove("Partner");
        string refusal = await _tool.RunAsync(1, command);
        Assert.Matches("(?s)Notes does not start.*environment variable such as Partner", refusal);
    }

    private static byte[] CreateDatabase(string path)
    {
        using (var connection = new SqliteConnection($"Data Source={path};Pooling=false"))
        {
            connection.Open();
            using var create = new SqliteCommand("CREATE TABLE notes (text); INSERT INTO notes VALUES ('real')", connection);
            create.ExecuteNonQuery();
        }

        return File.ReadAllBytes(path);
    }
}
