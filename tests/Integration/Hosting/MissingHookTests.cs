using Mono.Cecil;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Rules.Hooks;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>Runs the command on copies of programs in whose libraries a hooked member has another name.</summary>
[Nightly("hosting")]
public sealed class MissingHookTests(PatchingFixture fixture) : IDisposable
{
    private static readonly string[] Files = ["--junit", "j.xml", "--trx", "t.trx", "--markdown", "m.md", "--sarif", "s.sarif"];

    private readonly HostedTool _tool = new(fixture);

    public void Dispose() => _tool.Dispose();

    [Fact]
    public async Task Test_names_the_gap_everywhere_also_with_a_warm_cache()
    {
        const string Gap = "other orders of the tests, because xunit.execution.dotnet 2.9.3 lacks TestMethodTestCase.uniqueID";
        string tests = Copy(BuiltPrograms.Of("tests/Programs/DatabaseTests", "SimGraph.DatabaseTests"));
        string[] command = ["test", tests, "--filter", "Says_hello", "--seeds", "1", "--jobs", "1"];
        Rename(tests, Array.Find(TestHooks.OfXunitV2, static hook => hook.Kind == HookKind.Value)!);

        string first = await _tool.RunAsync(0, [.. command, .. Files]);

        Assert.Contains($"Not checked: {Gap}.", first, StringComparison.Ordinal);
        Assert.Contains("0 errors, 0 warnings, 1 gap.", first, StringComparison.Ordinal);
        AssertInFiles(Gap, "artifacts/report.html");
        string again = await _tool.RunAsync(7, [.. command, "--faults", "--fail-on", "incomplete"]);
        Assert.Contains($"Not checked: {Gap}.", again, StringComparison.Ordinal);
        Assert.Contains("--fail-on incomplete forbids", again, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Host_names_the_gap_of_a_library_that_its_program_uses()
    {
        const string Gap = "because Microsoft.Data.Sqlite 11.0.1 lacks SqliteConnectionFactory";
        string clients = Copy(BuiltPrograms.Of("tests/Programs/DatabaseClients", "SimGraph.DatabaseClients"));
        string[] command =
        [
            "host", "--machine", $"db={clients} sqlite-ledger wal off", "--machine", $"audit={clients} sqlite-audit db 1",
            "--profile", "performance",
        ];
        Rename(clients, DataHooks.SqlitePools);

        string campaign = await _tool.RunAsync(
            7, [.. command, "--seeds", "2", "--warm", "--jobs", "1", "--fail-on", "incomplete", "--summary", "s.json", .. Files]);
        string single = await _tool.RunAsync(0, [.. command, "--seed", "1", "--picture", "run.html"]);

        Assert.Contains(Gap, campaign, StringComparison.Ordinal);
        Assert.Contains("--fail-on incomplete forbids", campaign, StringComparison.Ordinal);
        Assert.Contains(Gap, single, StringComparison.Ordinal);
        AssertInFiles(Gap, "s.json", "run.html");
    }

    // References within a module follow their definition, so the library still works.
    private static void Rename(string program, LibraryHook hook)
    {
        string folder = Path.GetDirectoryName(program)!, path = Path.Join(folder, $"{hook.Assembly}.dll");
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(folder);
        using var module = ModuleDefinition.ReadModule(path, new ReaderParameters { InMemory = true, AssemblyResolver = resolver });
        TypeDefinition type = module.GetType(hook.Type);
        IMemberDefinition member = hook.Kind == HookKind.Type ? type : type.Fields.Single(field => field.Name == hook.Name);
        member.Name += "Renamed";
        module.Write(path);
    }

    private string Copy(string program)
    {
        string source = Path.GetDirectoryName(program)!, target = Path.Join(_tool.Folder, "app");
        IEnumerable<string> files = Directory.EnumerateFiles(source, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(source, file))
            .Where(static file => file.Split('/') is not ["runtimes", var os, ..] || os.StartsWith("linux-", StringComparison.Ordinal));
        foreach (string file in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Join(target, file))!);
            File.Copy(Path.Join(source, file), Path.Join(target, file));
        }

        return Path.Join(target, Path.GetFileName(program));
    }

    private void AssertInFiles(string text, params string[] further) => Assert.All(
        Files.Where(static word => word[0] != '-').Concat(further),
        file => Assert.Contains(text, File.ReadAllText(Path.Join(_tool.Folder, file)), StringComparison.Ordinal));
}
