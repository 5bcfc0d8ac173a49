using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;
using System.Text.Json.Nodes;
using Xunit;

namespace SimGraph.Tests.Interception;

/// <summary>No run uses code that is not patched or rewritten.</summary>
public sealed class LoadingTests : IDisposable
{
    private const string Patched = "SimGraph.PatchedRuntime/1.0.0";

    private static readonly string Plugin = RepositoryFiles.OutputOf("tests/Programs/OrdinaryLibrary", "OrdinaryLibrary");

    private readonly string _folder = Directory.CreateTempSubdirectory().FullName;

    public static TheoryData<string> Ways => ["path", "file", "bytes", "copy", "damaged symbols"];

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [MemberData(nameof(Ways))]
    [LinuxOnly("the plugin calls libc")]
    public void A_plugin_cannot_delete_a_real_file(string way)
    {
        string path = Path.Join(_folder, "real");
        File.WriteAllText(path, "data");

        Assert.Equal("nondeterminism.escape", Runs.Failing(_ => Task.FromResult(Call(Load(way), "Remove", path))).Name);
        Assert.True(File.Exists(path));
    }

    [Theory]
    [MemberData(nameof(Ways))]
    public void Each_run_has_its_own_static_fields_of_a_plugin(string way) => Array.ForEach([1UL, 2UL], seed => Runs.Passing(_ =>
    {
        Assembly plugin = Load(way);
        Assert.Equal((6, way is "path" or "file"), (Call(plugin, "Next"), plugin.Location == Plugin));
        return Task.CompletedTask;
    }, seed));

    [Fact]
    [LinuxOnly("the plugin calls libc")]
    public void A_plugin_that_a_setup_has_loaded_is_rewritten_too()
    {
        Assembly plugin = Load("path");

        Assert.Equal((6, Plugin), (Call(plugin, "Next"), plugin.Location));
        Assert.Equal("nondeterminism.escape", Runs.Failing(_ => Task.FromResult(Call(plugin, "Remove", Path.Join(_folder, "a")))).Name);
    }

    [Fact]
    public void Runs_are_refused_without_the_patched_runtime_as_after_publishing()
    {
        // The host looks for the assemblies beside the list.
        (string tests, string published) = (typeof(LoadingTests).Assembly.Location, Path.Join(AppContext.BaseDirectory, "published.json"));
        JsonNode dependencies = JsonNode.Parse(File.ReadAllText(Path.ChangeExtension(tests, "deps.json")))!;
        Assert.All(
            [dependencies["targets"]![0]!, dependencies["libraries"]!], static list => Assert.True(list.AsObject().Remove(Patched)));
        File.WriteAllText(published, dependencies.ToJsonString());
        string test = $"*.{nameof(StaticFieldTests.A_module_initializer_with_a_lambda_runs_once_in_each_process)}";

        ProcessTextOutput run = Process.RunAndCaptureText("dotnet", ["exec", "--depsfile", published, tests, "-method", test]);

        Assert.Empty(run.StandardError);
        Assert.Contains("the project has the package SimGraph.Interception, but this process runs on plain .NET", run.StandardOutput);
    }

    [Fact]
    public void A_compiler_finds_the_assemblies_of_DotNet_beside_the_core_library() =>
        Assert.True(File.Exists(Path.Join(RuntimeEnvironment.GetRuntimeDirectory(), "System.Runtime.dll")));

    private static Assembly Load(string way) => way switch
    {
        "path" => new AssemblyLoadContext(name: null).LoadFromAssemblyPath(Plugin),
        "file" => Assembly.LoadFile(Plugin),
        "bytes" => Assembly.Load(File.ReadAllBytes(Plugin)),
        "copy" => new AssemblyLoadContext(name: null).LoadFromAssemblyPath(new FileInfo(Plugin).CopyTo("copy.dll").FullName),
        _ => Assembly.Load(File.ReadAllBytes(Plugin), File.ReadAllBytes(Path.ChangeExtension(Plugin, "pdb"))[..100]),
    };

    private static object? Call(Assembly plugin, string method, params object[] arguments) =>
        plugin.GetType("OrdinaryLibrary.Catalog")!.GetMethod(method)!.Invoke(null, arguments);
}
