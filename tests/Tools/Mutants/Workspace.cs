// Defects are planted in a plain copy of the checkout's files, not in a git worktree. This includes uncommitted changes, and leaves the
// checkout and its repository untouched even if this process is killed.

using System.Globalization;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Startup;
using SimGraph.Soak.Tools.Mutants.Compilation;
using static SimGraph.Soak.Processes.ChildCommand;

namespace SimGraph.Soak.Tools.Mutants;

/// <summary>A copy of a checkout, with the program built from it.</summary>
internal sealed class Workspace(string? keepFolder, TextWriter error) : ScratchTree(keepFolder, error)
{
    public const string ToolProject = "soak/SimGraph.Soak.csproj";
    public const string ServerProject = "system/Server/SimGraph.Server.csproj";

    private const string RewriterProject = "simulation/Library/CoyoteRewriter/SimGraph.CoyoteRewriter.csproj";
    private static readonly TimeSpan GitTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan BuildTimeout = TimeSpan.FromMinutes(20);

    /// <summary>
    /// A defect is usually found in one of the first runs. Quick JIT with early optimization halves the time of those runs.
    /// </summary>
    private static readonly Dictionary<string, string?> ShortRuns = new()
    {
        ["DOTNET_TC_QuickJit"] = "1", ["DOTNET_TC_CallCountingDelayMs"] = "10", ["DOTNET_TieredPGO"] = "0",
    };

    private string? _builtCheckout;
    private string[] _projectFolders = [];

    /// <summary>The program built from the unchanged system.</summary>
    public string Unchanged => Path.Combine(Folder, "unchanged");

    /// <summary>The most recently built program.</summary>
    public string Built => PathInTree(ToolFolder);

    /// <summary>The recorded compiler invocations of the unchanged system.</summary>
    public IReadOnlyList<CompilerCall> ReadCompilerCalls() => CompilerCall.ReadAll(_projectFolders.Select(PathInTree));

    /// <summary>Takes sources and programs from a checkout that is built already, and builds no project.</summary>
    public void UseBuildOf(Checkout checkout) => _builtCheckout = checkout.Root;

    private async Task CopyAsync(Checkout checkout, CancellationToken cancellation)
    {
        IReadOnlyList<string> files = await checkout.FilesAsync(cancellation);
        _projectFolders =
            [.. files.Where(static file => Path.GetExtension(file) == ".csproj").Select(static file => Path.GetDirectoryName(file)!)];
        try
        {
            foreach (string file in files)
            {
                cancellation.ThrowIfCancellationRequested();
                string from = Path.Combine(checkout.Root, file);
                string to = Path.Combine(Tree, file);

                // Git still lists a file that was deleted and not committed, and a repository within this one as a folder.
                if (File.Exists(from))
                {
                    Directory.CreateDirectory(Path.GetDirectoryName(to)!);
                    File.Copy(from, to);
                }
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{checkout.Root} cannot be copied to {Folder}: {exception.Message}");
        }
    }

    /// <exception cref="UsageException">The SDK is missing or has the wrong version.</exception>
    private async Task CheckSdkAsync(CancellationToken cancellation)
    {
        ChildResult version = await ChildProcess.RunAsync(new ChildCommand(Dotnet, ["--version"], Tree, GitTimeout), cancellation);
        if (!version.Succeeded)
        {
            throw new UsageException($"the .NET SDK that global.json asks for is missing: {version.Explanation}");
        }
    }

    /// <summary>Copies the checkout, and builds projects of it, given by their paths from its root.</summary>
    /// <exception cref="UsageException">A project does not build.</exception>
    public async Task PrepareAsync(Checkout checkout, IEnumerable<string> projects, int jobs, CancellationToken cancellation)
    {
        await CopyAsync(checkout, cancellation);
        await CheckSdkAsync(cancellation);
        foreach (string project in projects)
        {
            if (await BuildAsync(project, jobs, cancellation) is { Succeeded: false } build)
            {
                throw new UsageException($"the unchanged {project} does not build: {build.Explanation}");
            }
        }
    }

    /// <summary>Builds without analyzers and allows warnings, because a planted defect need not be clean code.</summary>
    public async Task<ChildResult> BuildAsync(string project, int jobs, CancellationToken cancellation)
    {
        if (_builtCheckout is not null)
        {
            return Directory.Exists(OutputOf(project)) ? new ChildResult(0, TimedOut: false, [], [])
                : throw new UsageException($"--no-build: {project} is not built; run `dotnet build -c Release`");
        }

        string[] arguments =
        [
            "build", project, "-c", "Release", "-v", "q", "-nologo", "-nodeReuse:false",
            string.Create(CultureInfo.InvariantCulture, $"-maxCpuCount:{jobs}"),
            "-p:RunAnalyzers=false", "-p:TreatWarningsAsErrors=false", "-p:Precompile=false",
        ];
        return await RunInTreeAsync(Dotnet, arguments, BuildTimeout, cancellation);
    }

    public Task<ChildResult> CompileAsync(CompilerCall call, string responseFile, CancellationToken cancellation)
    {
        Compiler = call.Compiler;
        string[] arguments = ["exec", call.Compiler, $"/shared:{CompilerServer}", "/nologo", "/noconfig", $"@{responseFile}"];
        return RunAsync(new ChildCommand(Dotnet, arguments, call.ProjectFolder, BuildTimeout), cancellation);
    }

    /// <summary>Saves a build as the program of the unchanged system.</summary>
    public void KeepUnchanged(string program)
    {
        CopyFolder(program, Unchanged);
        PrecompiledCode.RemoveFrom(Unchanged);
    }

    public Task<ChildResult> ApplyAsync(string patch, string folder, CancellationToken cancellation) =>
        RunAsync(new ChildCommand("git", ["apply", patch], folder, GitTimeout), cancellation);

    public Task<ChildResult> RunProgramAsync(
        string program, IReadOnlyList<string> arguments, TimeSpan timeout, CancellationToken cancellation) => ChildProcess.RunAsync(
        new ChildCommand(Dotnet, ["exec", Path.Combine(program, "simgraph.dll"), .. arguments], Folder, timeout)
        {
            Environment = new Dictionary<string, string?>(ShortRuns) { [ChildTool.VerdictOnlyName] = "1" },
        },
        cancellation);

    /// <summary>The project of a test class, found by the name of its source file; null if there is no such file.</summary>
    public string? FindTestProject(string testClass)
    {
        string? source = TestProgram.FilesIn(Tree, $"{testClass}.cs").FirstOrDefault();
        for (string? folder = Path.GetDirectoryName(source); folder is not null && folder != Tree; folder = Path.GetDirectoryName(folder))
        {
            if (Directory.EnumerateFiles(folder, "*.csproj").FirstOrDefault() is { } project)
            {
                return PathInTree(Path.GetRelativePath(Tree, project));
            }
        }

        return null;
    }

    /// <summary>Renews the copies that Coyote tests run, after an assembly in a folder has changed. Most projects have none.</summary>
    public Task<ChildResult> RewriteAsync(string folder, CancellationToken cancellation)
    {
        string arguments = Path.Combine(folder, CoyoteTrace.CopiesFolder, "complete");
        string rewriter = Path.Combine(OutputOf(RewriterProject), Path.ChangeExtension(Path.GetFileName(RewriterProject), ".dll"));
        return File.Exists(arguments)
            ? RunInTreeAsync(Dotnet, ["exec", rewriter, folder, .. File.ReadAllLines(arguments)], BuildTimeout, cancellation)
            : Task.FromResult(new ChildResult(0, TimedOut: false, [], []));
    }

    public Task<ChildResult> RunTestsAsync(
        string project, string folder, IReadOnlyList<string> arguments, TimeSpan timeout, CancellationToken cancellation)
    {
        string program = Path.Combine(folder, $"{Path.GetFileNameWithoutExtension(project)}.dll");
        return RunAsync(new ChildCommand(Dotnet, ["exec", program, "-noColor", .. arguments], folder, timeout), cancellation);
    }

    public string OutputOf(string project) => Path.Combine(Path.GetDirectoryName(PathInTree(project))!, BuildOutput);

    /// <summary>A path in the tree from which the unchanged system is built.</summary>
    public string PathInTree(string path) => Path.Combine(_builtCheckout ?? Tree, path);

    public string PatchOf(PlantedDefect defect) => Path.Combine(Checkout.PlantedFolderIn(Tree), defect.Patch + PlantedIndex.PatchEnding);

    /// <summary>Creates a folder for testing a defect. It is inside the copy, so that tests find the files of the checkout.</summary>
    public string CreateDefectFolder(PlantedDefect defect) =>
        Directory.CreateDirectory(Path.Combine(Tree, "obj", "defects", defect.Patch)).FullName;

    /// <summary>Deletes the folder of a defect, unless the copy is kept.</summary>
    public void DeleteDefectFolder(string folder)
    {
        if (!IsKept)
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    /// <summary>Copies a folder recursively, overwriting existing files.</summary>
    public static void CopyFolder(string source, string target)
    {
        foreach (string from in Directory.EnumerateFiles(source, "*", SearchOption.AllDirectories))
        {
            string to = Path.Combine(target, Path.GetRelativePath(source, from));
            Directory.CreateDirectory(Path.GetDirectoryName(to)!);
            File.Copy(from, to, overwrite: true);
        }
    }

    private Task<ChildResult> RunInTreeAsync(
        string program, IReadOnlyList<string> arguments, TimeSpan timeout, CancellationToken cancellation) =>
        RunAsync(new ChildCommand(program, arguments, Tree, timeout), cancellation);
}
