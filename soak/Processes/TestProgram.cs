using System.Reflection;

namespace SimGraph.Soak.Processes;

/// <summary>A test program of the checkout.</summary>
/// <param name="Name">The name of its assembly.</param>
/// <param name="Configuration">Debug or Release.</param>
/// <param name="Folder">The folder of its project.</param>
internal sealed record TestProgram(string Name, string Configuration, string Folder)
{
    private static readonly TimeSpan BuildTimeout = TimeSpan.FromMinutes(20);
    private static readonly string[] Folders = ["properties", "tests"];

    /// <summary>The configuration of this program, which the test programs that it starts share.</summary>
    public static string OwnConfiguration =>
        typeof(TestProgram).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()?.Configuration is { Length: > 0 } name ? name
            : "Release";

    /// <exception cref="UsageException">The current folder is not in a checkout, or the checkout has no such program.</exception>
    public static TestProgram Of(string name, string configuration)
    {
        Checkout checkout = Checkout.Find(Environment.CurrentDirectory);
        return FolderOf(checkout, name) is { } folder ? new TestProgram(name, configuration, folder)
            : throw new UsageException($"this checkout has no test program {name}: {checkout.Root}");
    }

    /// <summary>The folder of a program's project; null unless there is exactly one.</summary>
    public static string? FolderOf(Checkout checkout, string name) =>
        FilesIn(checkout.Root, $"{name}.csproj").ToArray() is [string project] ? Path.GetDirectoryName(project) : null;

    /// <summary>The matching files in the folders of a checkout that contain tests.</summary>
    public static IEnumerable<string> FilesIn(string root, string pattern) =>
        Folders.Select(folder => Path.Combine(root, folder)).Where(Directory.Exists)
            .SelectMany(folder => Directory.EnumerateFiles(folder, pattern, SearchOption.AllDirectories));

    /// <summary>Builds the program, so that it matches the current source. Standard error shows the progress.</summary>
    /// <exception cref="UsageException">The build fails.</exception>
    public async Task BuildAsync(Terminal terminal)
    {
        // With analyzers, this build would compile the projects of the tool again. Directory.Build.targets explains the other settings.
        string[] arguments = ["build", Folder, "-c", Configuration, "-nologo", "-maxCpuCount:1", "-p:SimGraphQuickBuild=true"];
        var build = new ChildCommand(ChildCommand.Dotnet, arguments, Folder, BuildTimeout)
        {
            Environment = new Dictionary<string, string?>
            {
                ["DOTNET_TieredPGO"] = "0",
                ["DOTNET_EnableWriteXorExecute"] = "0",
                ["DOTNET_TC_CallCountThreshold"] = "2000",
                ["DOTNET_gcServer"] = "0",
            },
            OnOutput = line =>
            {
                if (line.Split(" -> ") is [var project, _])
                {
                    terminal.Error.WriteLine($"  built {project.Trim()}");
                }
            },
        };
        ChildResult built = await ChildProcess.RunAsync(build, terminal.Interrupted);
        if (!built.Succeeded)
        {
            throw new UsageException($"{Folder} does not build: {built.Explanation}");
        }
    }

    /// <summary>The path of its assembly.</summary>
    /// <exception cref="UsageException">The program has not been built.</exception>
    public string Find()
    {
        string binaries = Path.Combine(Folder, "bin", Configuration);
        return (Directory.Exists(binaries) ? Directory.GetFiles(binaries, $"{Name}.dll", SearchOption.AllDirectories) : [])
            .FirstOrDefault(static file => Path.GetFileName(Path.GetDirectoryName(file))!.StartsWith("net", StringComparison.Ordinal))
            ?? throw new UsageException(
                $"the rewritten tests are not built: there is no {Name}.dll in {binaries}; run 'dotnet build "
                    + $"{Path.GetRelativePath(Environment.CurrentDirectory, Folder)} -c {Configuration}' first");
    }
}
