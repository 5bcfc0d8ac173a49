using SimGraph.Soak.Processes;
using SimGraph.Tests.Simulation;
using Xunit;

namespace SimGraph.Tests.Hosting.Applications;

/// <summary>The commands that a user types for one application, with a current folder and variables, as in a terminal.</summary>
internal sealed class ToolSession : IDisposable
{
    private readonly TemporaryFolder _scratch = new();
    private readonly ITestOutputHelper _output;

    public ToolSession(ITestOutputHelper output)
    {
        _output = output;
        Folder = Scratch;
        Directory.CreateSymbolicLink(Path.Join(Scratch, "simgraph"), Directory.CreateDirectory(PatchingFixture.Cache).FullName);
        Variables = new() { ["XDG_CACHE_HOME"] = Scratch, ["SIMGRAPH_PULL"] = "never" };
    }

    public string Scratch => _scratch.Path;

    public string Artifacts => Path.Join(Scratch, "artifacts");

    public string Folder { get; private set; }

    public Dictionary<string, string?> Variables { get; }

    /// <summary>Ends the test unless <c>SIMGRAPH_IMAGES</c> has these archives.</summary>
    public static void RequireImages(params string[] names)
    {
        InstalledPrograms.RequireTracing();
        string? folder = Environment.GetEnvironmentVariable("SIMGRAPH_IMAGES");
        foreach (string name in names)
        {
            InstalledPrograms.RequireThat(File.Exists(Path.Join(folder, $"{name}.tar")), $"{name} (.ci/images/build, SIMGRAPH_IMAGES)");
        }
    }

    public void Enter(string folderOfRepository) => Folder = RepositoryFiles.Find(folderOfRepository);

    /// <summary>Continues in a copy of the sources of a folder, outside the repository.</summary>
    public void EnterCopyOf(string folderOfRepository)
    {
        Folder = Path.Join(Scratch, "application");
        Copy(RepositoryFiles.Find(folderOfRepository), Folder);
    }

    public Task<ToolReport> RunAsync(int exitCode, params string[] words) =>
        RunProgramAsync(exitCode, [ChildCommand.Dotnet, BuiltPrograms.Of("soak", "simgraph"), .. words]);

    /// <summary>Runs <c>test</c> with these words and <c>--faults</c>, and returns its whole report.</summary>
    public Task<ToolReport> SearchAsync(int exitCode, params string[] words) =>
        RunAsync(exitCode, ["test", .. words, "--faults", "--verbose", "--artifacts", Artifacts]);

    public async Task AssertReplaysAsync(int exitCode, string recording) =>
        (await RunAsync(exitCode, "repro", recording, "--no-events", "--no-build")).Shows("every step is as recorded");

    public async Task<ToolReport> RunProgramAsync(int exitCode, params string[] words)
    {
        _output.WriteLine(string.Join(' ', words));

        // ChildProcess keeps only the last lines of each stream, so the output goes to a file.
        string log = Path.Join(Scratch, "log");
        string[] arguments = ["-c", "exec \"$@\" > \"$0\" 2>&1", log, .. words];
        var command = new ChildCommand("/bin/sh", arguments, Folder, RealTime.NoTimeout) { Environment = Variables };
        ChildResult result = await ChildProcess.RunAsync(command, TestContext.Current.CancellationToken);
        string text = await File.ReadAllTextAsync(log, TestContext.Current.CancellationToken);
        Assert.True(result.ExitCode == exitCode, $"the exit code is {result.ExitCode} instead of {exitCode}:\n{text}");
        return new ToolReport(text);
    }

    public string Read(string file) => File.ReadAllText(Path.Combine(Folder, file));

    public void Write(string file, string text) => File.WriteAllText(Path.Combine(Folder, file), text);

    public void KeepArtifacts(string target)
    {
        if (Directory.Exists(Artifacts))
        {
            Copy(Artifacts, target);
        }
    }

    public void Dispose() => _scratch.Dispose();

    private static void Copy(string source, string target)
    {
        Directory.CreateDirectory(target);
        foreach (FileSystemInfo entry in new DirectoryInfo(source).EnumerateFileSystemInfos())
        {
            if (entry is FileInfo file)
            {
                file.CopyTo(Path.Join(target, file.Name), overwrite: true);
            }
            else if (entry.Name is not ("bin" or "obj"))
            {
                Copy(entry.FullName, Path.Join(target, entry.Name));
            }
        }
    }
}
