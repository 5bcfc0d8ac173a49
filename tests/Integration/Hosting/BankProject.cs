using System.Runtime.InteropServices;

namespace SimGraph.Tests.Hosting;

/// <summary>A test project with a lost update between two routes. It is built and searched once for all tests of a class.</summary>
public sealed class BankProject(PatchingFixture fixture) : IDisposable
{
    internal const string Secret = "madeup";

    private HostedTool? _tool;
    private string? _faultyBuild;

    /// <summary>Its folder has the project, and the recording of the search.</summary>
    internal HostedTool Tool => _tool ??= new(fixture);

    public void Dispose() => _tool?.Dispose();

    /// <summary>Returns a folder with the build that has the bug. It is a copy, because a test repairs the project.</summary>
    internal async Task<string> SearchOnceAsync()
    {
        if (_faultyBuild is null)
        {
            Write("""Sql($"update accounts set balance = {Sql("select balance from accounts")} - 1")""");
            await Tool.RunAsync(2, "test", "Bank.csproj", "--faults", "--jobs", "1");
            string assembly = Directory.GetFiles(Path.Join(Tool.Folder, "bin"), "Bank.dll", SearchOption.AllDirectories)[0];
            string copy = Directory.CreateDirectory(Path.Join(Tool.Folder, "faulty")).FullName;
            foreach (string file in Directory.GetFiles(Path.GetDirectoryName(assembly)!))
            {
                File.Copy(file, Path.Join(copy, Path.GetFileName(file)));
            }

            _faultyBuild = copy;
        }

        return _faultyBuild;
    }

    // The libraries are those of DatabaseTests, so the build needs no package source.
    internal void Write(string charge)
    {
        string libraries = Path.GetDirectoryName(BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests"))!;
        string platform = $"linux-{RuntimeInformation.ProcessArchitecture}".ToLowerInvariant();
        File.WriteAllText(Path.Join(Tool.Folder, "Bank.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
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
        File.WriteAllText(Path.Join(Tool.Folder, "Bank.cs"), SourceWith(charge));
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
