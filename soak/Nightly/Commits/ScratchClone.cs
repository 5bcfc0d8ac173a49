using SimGraph.Soak.Nightly.ExistingTests;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Results;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Nightly.Commits;

/// <summary>A temporary clone of the current folder's repository, in which other commits are built and run.</summary>
internal sealed class ScratchClone(SoakOptions options, TextWriter error) : IDisposable
{
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromMinutes(30);

    private ScratchTree? _workspace;

    // The folder of the clone that corresponds to the current one.
    private string? _folder;

    private ScratchTree Workspace => _workspace ??= new ScratchTree(keepFolder: null, error);

    /// <summary>Why the latest <see cref="RunAsync"/> had no result, if its process has said so.</summary>
    public string? Problem { get; private set; }

    /// <summary>Runs git in the current folder, and returns the last 500 lines of its output.</summary>
    /// <exception cref="UsageException">It fails.</exception>
    public static async Task<IReadOnlyList<string>> GitAsync(string[] arguments, CancellationToken cancellation) => OutputOf(
        await ChildProcess.RunAsync(new ChildCommand("git", arguments, Environment.CurrentDirectory, CommandTimeout), cancellation));

    /// <summary>Builds a commit, with a patch if one is given. Returns why that fails, or null.</summary>
    /// <exception cref="UsageException">The repository cannot be cloned, or the patch does not apply.</exception>
    public async Task<string?> BuildAsync(string commit, string? patch, CancellationToken cancellation)
    {
        _folder ??= await CloneAsync(cancellation);
        await GitInCloneAsync(["checkout", "--quiet", "--force", "--detach", commit], cancellation);
        if (patch is not null)
        {
            // Files that are in the index go away with the next checkout.
            await GitInCloneAsync(["apply", "--index", patch], cancellation);
        }

        if (options.Build is null)
        {
            return null;
        }

        ChildResult built = await Workspace.RunAsync(ChildCommand.Shell(options.Build, _folder, CommandTimeout), cancellation);
        return built.Succeeded ? null : $"`{options.Build}` failed: {built.Explanation}";
    }

    /// <summary>Runs the seeds of a turn with what was built last.</summary>
    /// <returns>Null if the process ends without a result.</returns>
    public async Task<RunSummary?> RunAsync(Turn turn, CancellationToken cancellation)
    {
        string summary = Path.Combine(Workspace.Folder, "summary.json");
        File.Delete(summary);
        string self = ChildTool.EntryAssembly;
        string[] run = [ChildTool.Run, "--scenario", turn.Scenario];
        string[] program = options switch
        {
            { Compose: not null } =>
                [self, ChildTool.Host, .. options.ComposeFiles.Select(static file => Path.Join(".", file)), .. options.HostOptions],
            { Assembly: { } assembly } => [self, .. run, "--assembly", Path.GetRelativePath(Environment.CurrentDirectory, assembly)],
            _ => [Path.Combine(Workspace.Tree, ScratchTree.ToolFolder, "simgraph.dll"), .. run],
        };
        string[] arguments =
        [
            "exec", .. program, "--profile", turn.Profile, "--from", $"{turn.FromSeed}",
            "--seeds", $"{turn.Seeds}", "--keep-going", "--jobs", $"{options.Jobs}", "--artifacts", Workspace.Folder, "--summary", summary,
            .. turn.Variant.Method == Variant.Run ? [] : new[] { "--variant", turn.Variant.ToString() },
        ];
        var command = new ChildCommand(ChildCommand.Dotnet, arguments, _folder!, CommandTimeout)
        {
            Environment = new Dictionary<string, string?>(options.Limits) { [ChildTool.VerdictOnlyName] = "1" },
        };
        ChildResult ended = await ChildProcess.RunAsync(command, cancellation);
        Problem = ended.Error.LastOrDefault(static line => line.StartsWith("simgraph: ", StringComparison.Ordinal));
        return RunSummary.TryRead(summary);
    }

    /// <summary>Looks for a failure of a scenario or of a test in the seeds of a turn, with what was built last.</summary>
    /// <returns>Null if the runs end without a result.</returns>
    public async Task<IReadOnlyList<RunSummaryViolation>?> RepeatAsync(SoakFailure failure, Turn turn, CancellationToken cancellation)
    {
        if (options.Tests is [])
        {
            return (await RunAsync(turn, cancellation))?.Violations;
        }

        try
        {
            return TestAssemblySchedule.RunInClone(failure, turn, options, _folder!, cancellation).Violations;
        }
        catch (UsageException exception)
        {
            Problem = exception.Message;
            return null;
        }
    }

    public void Dispose() => _workspace?.Dispose();

    private async Task<string> CloneAsync(CancellationToken cancellation)
    {
        string root = (await GitAsync(["rev-parse", "--show-toplevel"], cancellation))[0];
        IReadOnlyList<string> inputs = options.Assembly is { } assembly ? [assembly] : [.. options.ComposeFiles, .. options.Tests];
        if (inputs.FirstOrDefault(path => Path.GetRelativePath(root, path).StartsWith("..", StringComparison.Ordinal)) is { } outside)
        {
            throw new UsageException($"{outside} is outside the repository {root}");
        }

        await GitAsync(["clone", "--quiet", "--shared", "--no-checkout", root, Workspace.Tree], cancellation);
        return inputs is [] && options.Compose is null ? Workspace.Tree
            : Path.Combine(Workspace.Tree, Path.GetRelativePath(root, Environment.CurrentDirectory));
    }

    private async Task GitInCloneAsync(string[] arguments, CancellationToken cancellation) =>
        OutputOf(await Workspace.RunAsync(new ChildCommand("git", arguments, Workspace.Tree, CommandTimeout), cancellation));

    private static IReadOnlyList<string> OutputOf(ChildResult git) =>
        git.Succeeded ? git.Out : throw new UsageException($"git: {git.Explanation}");
}
