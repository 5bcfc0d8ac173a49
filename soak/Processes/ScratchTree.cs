using System.Diagnostics;
using static SimGraph.Soak.Processes.ChildCommand;

namespace SimGraph.Soak.Processes;

/// <summary>A folder for a copy of a repository, whose builds leave no process behind.</summary>
internal class ScratchTree : IDisposable
{
    public static readonly string BuildOutput = Path.Combine("bin", "Release", "net11.0");

    /// <summary>Where a checkout of SimGraph has the tool.</summary>
    public static readonly string ToolFolder = Path.Combine("soak", BuildOutput);

    private const int DeleteAttempts = 20;
    private const string CompilerEnding = ".compiler";
    private static readonly TimeSpan DeleteInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromMinutes(1);

    private readonly TextWriter _error;
    private readonly Dictionary<string, string?> _environment;

    /// <param name="keepFolder">An empty folder that stays; null for a temporary one.</param>
    /// <param name="error">Is told if the folder cannot be removed.</param>
    /// <exception cref="UsageException">The folder cannot be made.</exception>
    public ScratchTree(string? keepFolder, TextWriter error)
    {
        Folder = CreateFolder(keepFolder);
        IsKept = keepFolder is not null;
        _error = error;
        string recorder = Path.Combine(Folder, "record.targets");
        File.WriteAllText(recorder, $"""
            <Project>
              <Target Name="RecordCompiler" BeforeTargets="CoreCompile">
                <WriteLinesToFile File="{Folder}/$(MSBuildProjectName){CompilerEnding}" Overwrite="true"
                                  Lines="$(RoslynTargetsPath)/bincore/csc.dll" />
              </Target>
            </Project>
            """);
        _environment = new Dictionary<string, string?>
        {
            // Git must treat the copy as a plain folder, even inside another working tree or when called from a hook.
            ["GIT_CEILING_DIRECTORIES"] = Folder,
            ["GIT_DIR"] = null,
            ["GIT_WORK_TREE"] = null,
            ["GIT_INDEX_FILE"] = null,

            // A CI build needs a repository root, which the copy lacks.
            ["CI"] = null,

            // No build process may outlive the build.
            ["MSBUILDDISABLENODEREUSE"] = "1",
            ["DOTNET_CLI_USE_MSBUILD_SERVER"] = "0",

            // A warm compiler is several times faster. Each copy has its own compiler server, which stops with it.
            ["SharedCompilationId"] = CompilerServer,

            // Many defects make a test hang, and the tests that are tried against them need seconds.
            ["TEST_LIMIT_MINUTES"] = "2",
            ["CustomAfterMicrosoftCommonTargets"] = recorder,
        };
    }

    public string Folder { get; }

    /// <summary>The root of the copy.</summary>
    public string Tree => Path.Combine(Folder, "tree");

    protected bool IsKept { get; }

    /// <summary>The compiler whose server may be running, if no build has recorded it.</summary>
    protected string? Compiler { get; set; }

    /// <summary>The compiler makes a file of this name in the temporary folder, where the workspace usually is, too.</summary>
    protected string CompilerServer => $"{Path.GetFileName(Folder)}-compiler";

    /// <summary>Runs a command in an environment that treats the copy as a separate checkout.</summary>
    public Task<ChildResult> RunAsync(ChildCommand command, CancellationToken cancellation) =>
        ChildProcess.RunAsync(command with { Environment = _environment }, cancellation);

    /// <summary>Removes the copy, unless it is to be kept.</summary>
    public void Dispose()
    {
        StopCompiler();
        for (int attempt = 1; !IsKept && Directory.Exists(Folder); attempt++)
        {
            try
            {
                Directory.Delete(Folder, recursive: true);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // A killed process may still be exiting, and still be using its files.
                if (attempt == DeleteAttempts)
                {
                    _error.WriteLine($"simgraph: the copy {Folder} could not be removed: {exception.Message}");
                    return;
                }

                Thread.Sleep(DeleteInterval);
            }
        }
    }

    private static string CreateFolder(string? keepFolder)
    {
        try
        {
            if (keepFolder is null)
            {
                return Directory.CreateTempSubdirectory("simgraph-copy-").FullName;
            }

            if (File.Exists(keepFolder) || (Directory.Exists(keepFolder) && Directory.EnumerateFileSystemEntries(keepFolder).Any()))
            {
                throw new UsageException($"--keep: {keepFolder} exists and is not an empty folder");
            }

            return Directory.CreateDirectory(keepFolder).FullName;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"the copy of the checkout cannot be made: {exception.Message}");
        }
    }

    private void StopCompiler()
    {
        IEnumerable<string> records = Directory.Exists(Folder) ? Directory.EnumerateFiles(Folder, $"*{CompilerEnding}") : [];
        if ((Compiler ?? records.SelectMany(File.ReadLines).FirstOrDefault()) is { } compiler)
        {
            string server = Path.Combine(Path.GetDirectoryName(compiler)!, "VBCSCompiler.dll");
            using var stop = Process.Start(Dotnet, ["exec", server, "-shutdown", $"-pipename:{CompilerServer}"]);
            stop.WaitForExit(StopTimeout);
        }
    }
}
