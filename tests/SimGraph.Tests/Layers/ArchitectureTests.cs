using System.Reflection;
using System.Xml.Linq;
using Mono.Cecil;
using Xunit;

namespace SimGraph.Tests.Layers;

/// <summary>Checks the dependency rules of docs/architecture.md.</summary>
public sealed class ArchitectureTests
{
    // The layer of the files in the root folder of Hosting.
    private const string EntryPoints = "";

    private static readonly (string Project, string[] MayUse)[] Dependencies =
    [
        ("SimGraph.Runtime", []),
        ("SimGraph.ZeroMq", ["SimGraph.Runtime"]),
        ("SimGraph.Storage", ["SimGraph.Runtime"]),
        ("SimGraph.Cluster", ["SimGraph.Runtime", "SimGraph.Storage"]),
        ("SimGraph.Replication", ["SimGraph.Runtime", "SimGraph.Storage", "SimGraph.Cluster"]),
        ("SimGraph.Query", ["SimGraph.Runtime", "SimGraph.Storage", "SimGraph.Cluster", "SimGraph.Replication"]),
        ("SimGraph.Http",
        ["SimGraph.Runtime", "SimGraph.Storage", "SimGraph.Cluster", "SimGraph.Replication", "SimGraph.Query", "SimGraph.Transfer"]),
        ("SimGraph.Transfer", ["SimGraph.Runtime", "SimGraph.Storage", "SimGraph.Cluster", "SimGraph.Replication"]),
        ("SimGraph.Simulation", ["SimGraph.Runtime"]),
        ("SimGraph.Stops", ["SimGraph.Runtime", "SimGraph.Simulation"]),
        ("SimGraph.Properties",
        ["SimGraph.Runtime", "SimGraph.Storage", "SimGraph.Cluster", "SimGraph.Replication", "SimGraph.Query", "SimGraph.Http",
        "SimGraph.Simulation"]),
        ("SimGraph.Posix", ["SimGraph.Runtime", "SimGraph.Simulation"]),
        ("SimGraph.Hosting.Native", ["SimGraph.Runtime", "SimGraph.Simulation", "SimGraph.Posix"]),
        ("SimGraph.Rules", ["SimGraph.Runtime", "SimGraph.Simulation"]),
        ("SimGraph.Hosting",
        ["SimGraph.Runtime", "SimGraph.Simulation", "SimGraph.Posix", "SimGraph.Hosting.Native", "SimGraph.Rules"]),
        ("SimGraph.Hosting.Suites",
        ["SimGraph.Runtime", "SimGraph.Simulation", "SimGraph.Posix", "SimGraph.Hosting.Native", "SimGraph.Rules",
        "SimGraph.Hosting", "SimGraph.Hosting.Contracts"]),
        ("SimGraph.Hosting.Contracts", []),
    ];

    private static readonly Dictionary<string, string[]> HostingLayers = new()
    {
        ["Model"] = ["Model"],
        ["Patching"] = ["Model", "Patching"],
        ["Guest"] = ["Model", "Patching", "Guest"],
        ["Driver"] = ["Model", "Patching", "Driver"],
        ["Services"] = ["Model", "Guest", "Driver", "Services"],
        [EntryPoints] = ["Model", "Patching", "Driver", EntryPoints],
    };

    // Patched code and native callbacks pass no context, and a warm process keeps counters and caches between its runs.
    private static readonly Dictionary<string, string[]> TypesWithStaticState = new()
    {
        ["SimGraph.Simulation"] = ["PatchedRuntime", "StaticFields"],
        ["SimGraph.Rules"] = ["NotedGaps"],
        ["SimGraph.Hosting"] =
        [
            "Caller", "ObjectHashes", "ProcessAssemblies", "ProcessCore", "RunWatchdog", "SqliteImports", "ThreadCalls",
            "ThreadControl", "UsedInputs", "VolumeContent",
        ],
    };

    // The code that the threads of programs call. The rewriter, the race detector, the supervisor of systems and the search are not.
    private static readonly string[] Adapters =
    [
        "Hosting/Guest/Calls/", "Hosting/Guest/Running/HostedRun.cs", "Hosting/Guest/Runtime/Channel/", "Hosting/Guest/Runtime/Processes/",
        "Hosting/Guest/Runtime/Reuse/", "Hosting/Guest/Runtime/Sqlite/", "Hosting/Guest/Runtime/SystemCalls/",
        "Hosting/Guest/Runtime/Threads/", "Hosting/Guest/Runtime/Verdicts/", "Hosting/Guest/Stops/", "Hosting/Guest/Systems/Faults/",
        "Suites/Guest/Applications/", "Suites/Guest/Calls/", "Suites/Guest/Containers/", "Suites/Guest/Faults/", "Suites/Guest/Hosts/",
        "Suites/Guest/Rows/", "Suites/Guest/Session/",
    ];

    public static TheoryData<string> Projects => [.. Dependencies.Select(rule => rule.Project)];

    [Theory]
    [MemberData(nameof(Projects))]
    public void Projects_reference_only_their_allowed_dependencies(string project)
    {
        string[] mayUse = Dependencies.Single(rule => rule.Project == project).MayUse;

        IEnumerable<string> used = Assembly.Load(project).GetReferencedAssemblies()
            .Select(reference => reference.Name!)
            .Where(name => name.StartsWith("SimGraph", StringComparison.Ordinal));

        Assert.Empty(used.Except(mayUse));
    }

    [Theory]
    [MemberData(nameof(Projects))]
    [InlineData("simgraph")]
    [InlineData("simgraph-tools")]
    public void No_static_field_can_change(string project)
    {
        IEnumerable<string> mutable = Assembly.Load(project).GetTypes()
            .SelectMany(
                type => type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly))
            .Where(field => !field.IsInitOnly && !field.IsLiteral)
            .Where(field => field.DeclaringType!.FullName?.Contains('<', StringComparison.Ordinal) is false)
            .Select(field => field.DeclaringType!.Name);

        Assert.Equal(TypesWithStaticState.GetValueOrDefault(project, []), mutable.Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_simulator_has_at_most_six_folders()
    {
        // A checkout may keep the build output of a project that has moved.
        string[] folders = [.. Directory.GetDirectories(RepositoryFiles.Find("simulation")).Where(static one => SourceFilesIn(one).Any())];

        Assert.True(folders.Length <= 6, string.Join(", ", folders));
    }

    // A project can use an assembly or a source file only if its project file, or one that it imports, gives the path.
    [Theory]
    [InlineData("Library")]
    [InlineData("Rules")]
    public void The_portable_projects_name_no_path_of_the_Linux_host(string folder) => AssertNone(
        from file in SourceFilesIn(RepositoryFiles.Find("simulation", folder))
        where Path.GetExtension(file) is ".csproj" or ".props" or ".targets"
        where File.ReadAllText(file).Contains("LinuxHost", StringComparison.Ordinal)
        select file);

    [Fact]
    public void The_layers_of_Hosting_use_only_the_layers_below_them()
    {
        TypeUse[] uses = TypeUse.AllIn("simulation/LinuxHost/Hosting", "SimGraph.Hosting");
        Assert.Equivalent(HostingLayers.Keys, uses.Select(static use => LayerOf(use.User)).Distinct(), strict: true);

        IEnumerable<string> wrongUses = uses.Where(static use => !MayUse(use.User, LayerOf(use.Used))).Select(static use => $"{use}");

        // The compiler copies constants, so only an import shows their use. The namespace Patching also has a public type of the model.
        IEnumerable<string> wrongImports =
            from type in SourceType.AllIn("simulation/LinuxHost/Hosting")
            from import in type.Imports
            let layer = LayerOf(import)
            where layer is "Driver" or "Guest" && !MayUse(type, layer)
            select $"{type.Name} imports {layer}";

        // The public methods HostedSystem.Load and HostedService.FromImage use the reader of Compose files.
        Assert.Equal(
            [
                "HostedService imports Driver", "HostedService uses SystemReader", "HostedSystem imports Driver",
                "HostedSystem uses SystemReader",
            ],
            wrongUses.Concat(wrongImports).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_layers_of_Suites_use_only_the_layers_below_them_in_both_projects() => AssertNone(
        from type in SourceType.AllIn("simulation/LinuxHost/Suites")
        from import in type.Imports
        let layer = LayerOf(import)
        where layer is "Driver" or "Guest" && !MayUse(type, layer)
        select $"{type.Name} imports {import}");

    [Fact]
    public void Only_the_adapters_of_the_guest_leave_the_simulation()
    {
        string root = RepositoryFiles.Find("simulation", "LinuxHost");
        string[] users =
        [
            .. from project in (string[])["Hosting", "Suites"]
               from file in Directory.GetFiles(Path.Join(root, project), "*.cs", SearchOption.AllDirectories)
               where File.ReadLines(file).Any(static line => line.Split("//")[0].Contains("Caller.Unsimulated", StringComparison.Ordinal))
               select Path.GetRelativePath(root, file).Replace('\\', '/'),
        ];

        Assert.NotEmpty(users);
        AssertNone(users.Where(static file => !Adapters.Any(adapter => file.StartsWith(adapter, StringComparison.Ordinal))));
    }

    [Fact]
    public void The_logic_of_requests_uses_no_process_thread_socket_or_file()
    {
        using var module = ModuleDefinition.ReadModule(Assembly.Load("SimGraph.Rules").Location);
        string[] forbidden =
            ["System.Diagnostics.Process", "System.Threading.Thread", "System.Threading.Tasks", "System.Net.Sockets", "System.IO.File"];

        AssertNone(
            from type in module.GetTypeReferences()
            where forbidden.Any(prefix => type.FullName.StartsWith(prefix, StringComparison.Ordinal))
            select type.FullName);
    }

    [Fact]
    public void The_command_does_not_use_the_guest() => AssertNone(
        from type in SourceType.AllIn("soak")
        from import in type.Imports
        where LayerOf(import) == "Guest"
        select $"{type.Name} imports {import}");

    // AMQP has no turns, and so no conversation. The guest follows its commands itself.
    [Fact]
    public void Only_the_list_of_servers_uses_the_code_of_a_server() => Assert.Equal(
        ["BrokerCalls", "KnownServer"],
        TypeUse.AllIn("simulation/LinuxHost/Hosting", "SimGraph.Hosting")
            .Where(static use => use.Used.Folders is ["Model", "Servers", var server, ..] && !use.User.Folders.Contains(server))
            .Select(static use => use.User.Name).Distinct().Order(StringComparer.Ordinal));

    [Theory]
    [InlineData("simulation/Library/Core", "SimGraph.Simulation")]
    [InlineData("simulation/Library/Posix", "SimGraph.Posix")]
    [InlineData("simulation/LinuxHost/Native", "SimGraph.Hosting.Native")]
    [InlineData("simulation/Rules", "SimGraph.Rules")]
    [InlineData("simulation/LinuxHost/Hosting", "SimGraph.Hosting")]
    [InlineData("simulation/LinuxHost/Suites", "SimGraph.Hosting.Suites")]
    [InlineData("soak", "simgraph")]
    [InlineData("tests/Tools", "simgraph-tools")]
    public void Folders_form_exactly_the_listed_cycles(string project, string assembly)
    {
        IEnumerable<(string, string)> exempt =
            from line in File.ReadLines(RepositoryFiles.Find("tests", "SimGraph.Tests", "Layers", "cycles.txt"))
            let words = line.Split([": ", " -> ", ", "], StringSplitOptions.None)
            where words[0] == project
            from used in words[2..]
            select (words[1], used);
        TypeUse[] uses = TypeUse.AllIn(project, assembly);
        var graph = new FolderGraph(uses, [.. exempt]);

        Assert.NotEmpty(uses);
        AssertNone(graph.Cycles.Concat(graph.OutdatedExemptions));
    }

    // The namespace SimGraph encloses all others, for a type that every layer uses. The compiler prescribes the namespace of a polyfill.
    [Theory]
    [InlineData("simulation/Library")]
    [InlineData("simulation/LinuxHost")]
    [InlineData("simulation/Rules")]
    [InlineData("simulation/Regression")]
    [InlineData("properties")]
    [InlineData("soak")]
    [InlineData("tests/Tools")]
    public void The_namespace_of_an_internal_type_follows_its_folder(string folder) => AssertNone(
        from project in SourceFilesIn(RepositoryFiles.Find(folder))
        where Path.GetExtension(project) == ".csproj" && !project.Split(Path.DirectorySeparatorChar).TakeLast(3).Contains("Template")
        let root = XDocument.Load(project).Descendants("RootNamespace").FirstOrDefault()?.Value ?? Path.GetFileNameWithoutExtension(project)
        from type in SourceType.AllIn(Path.GetRelativePath(RepositoryFiles.Find(), Path.GetDirectoryName(project)!))
        let expected = string.Join('.', type.Folders.Prepend(root))
        where type is { IsBesidePublicType: false, Namespace: not ("" or "SimGraph" or "System.Runtime.CompilerServices") }
        where type.Namespace != expected
        select $"{type.Name} belongs in {expected}");

    private static IEnumerable<string> SourceFilesIn(string folder) => Directory.GetFiles(folder).Concat(
        Directory.GetDirectories(folder).Where(static inner => Path.GetFileName(inner) is not ("bin" or "obj")).SelectMany(SourceFilesIn));

    private static string LayerOf(SourceType type) => type.Folders.FirstOrDefault(EntryPoints);

    private static string? LayerOf(string import) => import.Split('.') switch
    {
        ["SimGraph", "Hosting", "Suites", var layer, ..] => layer,
        ["SimGraph", "Hosting", var layer, ..] => layer,
        _ => null,
    };

    private static bool MayUse(SourceType type, string layer) => HostingLayers[LayerOf(type)].Contains(layer);

    // Assert.Empty would cut the lines short.
    private static void AssertNone(IEnumerable<string> problems)
    {
        string text = string.Join('\n', problems);
        Assert.True(text.Length == 0, text);
    }
}
