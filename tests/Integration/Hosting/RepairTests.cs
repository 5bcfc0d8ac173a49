using System.Runtime.InteropServices;
using SimGraph.Simulation.Exploration;
using SimGraph.Tests.Soak.Nightly;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Finds a lost update between two routes in a project of its own, edits that, and asks whether it is fixed.</summary>
public sealed class RepairTests(PatchingFixture fixture) : IDisposable
{
    private const string Secret = "madeup";

    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task A_recording_without_the_content_of_requests_repeats_its_finding_until_it_is_repaired()
    {
        WriteProject("""Sql($"update accounts set balance = {Sql("select balance from accounts")} - 1")""");
        await _tool.RunAsync(2, "test", "Bank.csproj", "--faults", "--jobs", "1");
        string recording = Assert.Single(Directory.GetFiles(Path.Join(_tool.Folder, "artifacts"), "*.simgraph"));
        Assert.DoesNotContain(Secret, RunArtifact.Load(recording).Plan, StringComparison.Ordinal);

        WriteProject("""Sql("update accounts set balance = balance - 1")""");
        string before = await _tool.RunAsync(2, "repro", recording, "--no-build", "--no-events");
        Assert.Matches("POST /fees' came back, and every step is as recorded", before);
        Assert.Contains("Fixed: POST /fees", await _tool.RunAsync(0, "repro", recording), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fleet_sweeps_each_route_once_and_all_its_machines_report_the_finding()
    {
        await using var server = new PostgresServer();
        await server.StartAsync();
        WriteProject("""Sql($"update accounts set balance = {Sql("select balance from accounts")} - 1")""");
        await _tool.RunAsync(0, "test", "Bank.csproj", "--seed", "0", "--filter", "Books");
        string[] command =
        [
            "soak", "--tests", Directory.GetFiles(Path.Join(_tool.Folder, "bin"), "Bank.dll", SearchOption.AllDirectories)[0], "--faults",
            "--postgres", server.ConnectionString, "--campaign", "night", "--seeds", "1", "--time", "50m", "--jobs", "1",
        ];

        string[] outputs = await Task.WhenAll(_tool.RunAsync(2, command), _tool.RunAsync(2, command));

        Assert.All(outputs, static output => Assert.Contains("repro ", output, StringComparison.Ordinal));
        string[] lines = string.Join('\n', outputs).Split('\n');
        Assert.Single(lines, static line => line.EndsWith("errors: 1", StringComparison.Ordinal));
        Assert.Equal(8, lines.Count(static line => line.EndsWith("errors: 0", StringComparison.Ordinal)));

        // Like a machine that has not found it.
        Directory.Delete(Path.Join(_tool.Folder, "artifacts"), recursive: true);
        Assert.Matches(@"Reproduce: .* test bin/\S+/Bank.dll --filter \S+ --faults", await _tool.RunAsync(2, command));
    }

    // The libraries are those of DatabaseTests, so the build needs no package source.
    private void WriteProject(string charge)
    {
        string libraries = Path.GetDirectoryName(BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests"))!;
        string platform = $"linux-{RuntimeInformation.ProcessArchitecture}".ToLowerInvariant();
        File.WriteAllText(Path.Join(_tool.Folder, "Bank.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net10.0</TargetFramework>
                <OutputType>Library</OutputType>
                <ImplicitUsings>enable</ImplicitUsings>
                <EnableDefaultItems>false</EnableDefaultItems>
                <RunAnalyzers>false</RunAnalyzers>
                <GenerateRuntimeConfigurationFiles>true</GenerateRuntimeConfigurationFiles>
              </PropertyGroup>
              <ItemGroup>
                <Compile Include="Bank.cs" />
                <Reference Include="{libraries}/*.dll" Exclude="{libraries}/SimGraph.*" />
                <None Include="{libraries}/runtimes/{platform}/native/*" Link="%(Filename)%(Extension)" CopyToOutputDirectory="Always" />
              </ItemGroup>
            </Project>
            """);
        File.WriteAllText(Path.Join(_tool.Folder, "Bank.cs"), SourceWith(charge));
    }

    private static string SourceWith(string charge) => $$"""
        using Microsoft.AspNetCore.TestHost;
        using Microsoft.Data.Sqlite;

        public class Bank
        {
            [Xunit.Fact]
            public async Task Books()
            {
                Sql("create table accounts (id integer primary key, balance integer); insert into accounts values (1, 100)");
                var builder = WebApplication.CreateEmptyBuilder(new());
                builder.WebHost.UseTestServer();
                builder.Services.AddRouting();
                await using var app = builder.Build();
                app.MapPost("/fees", async _ => { lock (app) { {{charge}}; } });
                app.MapPost("/bonuses", async context => Sql($"update accounts set balance = balance + {context.Request.Query.Count}"));
                await app.StartAsync();
                using var client = app.GetTestClient();
                client.DefaultRequestHeaders.Add("X-Clave", "{{Secret}}");
                await client.PostAsync("/fees", null);
                await client.PostAsync("/bonuses?a={{Secret}}&b=1&c=2", null);
            }

            static object Sql(string text)
            {
                using var connection = new SqliteConnection("Data Source=/tmp/bank.db");
                connection.Open();
                using var command = new SqliteCommand(text, connection);
                return command.ExecuteScalar();
            }
        }
        """;
}
