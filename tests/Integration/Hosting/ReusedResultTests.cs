using System.Runtime.InteropServices;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Edits a web project between commands. The edits change only values, so the calls of its requests do not reveal them.</summary>
[Nightly("commands")]
public sealed class ReusedResultTests(PatchingFixture fixture) : IDisposable
{
    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task A_cached_converter_and_the_launch_profile_are_inputs_but_the_build_number_is_not()
    {
        string[] command = ["test", "Stock.csproj", "--faults", "--jobs", "1", "--verbose"];
        WriteProject();
        WriteProfile(amount: 1);
        WriteProgram(amount: 1, unused: "1");
        Assert.Contains("The cache had no results for these routes yet.", await _tool.RunAsync(0, command));

        WriteProgram(amount: 2, unused: "new { Other = 1 }");
        string edited = await _tool.RunAsync(0, [.. command, "--no-restore", "-p:Version=1.0.57"]);
        Assert.Contains("--no-cache (1 route): GET /launch", edited);
        Assert.Contains("because the code of a constructor of AmountConverter has changed (1 route): GET /converter", edited);

        WriteProfile(amount: 2);
        string launched = await _tool.RunAsync(0, [.. command, "--no-build"]);
        Assert.Contains("No route was reused, because the file Properties/launchSettings.json has changed.", launched);
    }

    private void Write(string file, string text) => File.WriteAllText(Path.Join(_tool.Folder, file), text);

    // The libraries are those of DatabaseTests, so the build needs no package source.
    private void WriteProject()
    {
        string libraries = Path.GetDirectoryName(BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests"))!;
        string platform = $"linux-{RuntimeInformation.ProcessArchitecture}".ToLowerInvariant();
        Directory.CreateDirectory(Path.Join(_tool.Folder, "Properties"));
        Write("Stock.csproj", $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <EnableDefaultItems>false</EnableDefaultItems>
                <RunAnalyzers>false</RunAnalyzers>
              </PropertyGroup>
              <ItemGroup>
                <Compile Include="Program.cs" />
                <Reference Include="{libraries}/Microsoft.Data.Sqlite.dll;{libraries}/SQLitePCLRaw.*.dll" />
                <None Include="{libraries}/runtimes/{platform}/native/*" Link="%(Filename)%(Extension)" CopyToOutputDirectory="Always" />
              </ItemGroup>
            </Project>
            """);
    }

    private void WriteProfile(int amount) => Write("Properties/launchSettings.json", $$"""
        { "profiles": { "http": { "commandName": "Project", "environmentVariables": { "Amount": "{{amount}}" } } } }
        """);

    private void WriteProgram(int amount, string unused) => Write("Program.cs", $$"""
        using System.Text.Json;
        using System.Text.Json.Serialization;
        using Microsoft.Data.Sqlite;

        var app = WebApplication.Create(args);
        Db.Run("create table if not exists stock (id integer primary key, items integer)");
        app.MapGet("/launch", () => Db.Count(app.Configuration.GetValue<int>("Amount")));
        app.MapGet("/converter", () => Db.Count(JsonSerializer.Deserialize<Amount>("0").Value));
        app.Run();

        static class Db
        {
            public static object Unused() => {{unused}};

            public static object Count(int amount) => new { Rows = Run($"select count(*) from stock where items > {amount}") };

            public static object Run(string sql)
            {
                using var connection = new SqliteConnection("Data Source=stock.db");
                connection.Open();
                return new SqliteCommand(sql, connection).ExecuteScalar();
            }
        }

        [JsonConverter(typeof(AmountConverter))]
        record Amount(int Value);

        class AmountConverter : JsonConverter<Amount>
        {
            readonly int _value = {{amount}};

            public override Amount Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) => new(_value);

            public override void Write(Utf8JsonWriter writer, Amount amount, JsonSerializerOptions options) => writer.WriteNullValue();
        }
        """);
}
