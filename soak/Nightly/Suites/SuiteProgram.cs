// The tests under Coyote and FsCheck stay xunit tests, and a session passes them its seeds. It ignores xunit's verdict, because assertions
// about the share of schedules that reach a state hold only for the fixed seed.

using System.Text.Json;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Suites;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Results;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Nightly.Suites;

/// <summary>The built program of a suite. Each call runs it as a child process.</summary>
internal sealed class SuiteProgram
{
    /// <summary>What a process may take in addition to the limit of one run.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(5);

    private readonly ChildCommand _command;
    private readonly Dictionary<string, string> _methods = new(StringComparer.Ordinal);

    private SuiteProgram(TestSuite suite, string assembly, ChildCommand command) =>
        (Suite, Assembly, _command) = (suite, assembly, command);

    public TestSuite Suite { get; }

    /// <summary>The path of its assembly.</summary>
    public string Assembly { get; }

    /// <summary>The names of its tests.</summary>
    public IEnumerable<string> Tests => _methods.Keys.Order(StringComparer.Ordinal);

    /// <summary>Builds the program, so that it has the current code, and lists its tests.</summary>
    /// <param name="suite">What to build.</param>
    /// <param name="options">Those of the session; null outside of one.</param>
    /// <param name="terminal">Shows the progress.</param>
    /// <param name="traceFolder">Receives failing schedules outside of a session. The default is in the folder of the program.</param>
    /// <exception cref="UsageException">This is no checkout, or the program does not build or start.</exception>
    public static async Task<SuiteProgram> BuildAsync(TestSuite suite, SoakOptions? options, Terminal terminal, string? traceFolder = null)
    {
        var project = TestProgram.Of(suite.Program, TestProgram.OwnConfiguration);
        terminal.Out.WriteLine($"Building {suite.Program}");
        await project.BuildAsync(terminal);
        return await OpenAsync(suite, project.Find(), options, terminal, traceFolder);
    }

    /// <summary>Lists the tests of a program that is already built.</summary>
    /// <exception cref="UsageException">The program does not start.</exception>
    public static Task<SuiteProgram> OpenAsync(
        TestSuite suite, string assembly, SoakOptions? options, Terminal terminal, string? traceFolder) =>
        ListAsync(suite, assembly, [assembly, "-noColor", "-parallelMode", "none"], options, terminal, traceFolder);

    /// <summary>Lists the Coyote tests of a user's assembly.</summary>
    /// <exception cref="UsageException">There is none, or they cannot run.</exception>
    public static Task<SuiteProgram> OpenUserAssemblyAsync(string assembly, SoakOptions? options, Terminal terminal) =>
        File.Exists(assembly)
            ? ListAsync(
                TestSuite.Coyote, Path.GetFullPath(assembly), ChildTool.CoyoteTestsOf(assembly), options, terminal, traceFolder: null)
            : throw new UsageException($"--assembly: there is no file {assembly}");

    private static async Task<SuiteProgram> ListAsync(
        TestSuite suite, string assembly, string[] arguments, SoakOptions? options, Terminal terminal, string? traceFolder)
    {
        Dictionary<string, string?> variables = options?.Limits ?? [];
        variables[CoyoteTrace.FolderVariable] = (options?.Folder ?? traceFolder) is { } folder ? Path.GetFullPath(folder) : null;
        variables[CoyoteTrace.ReplayVariable] = null;
        var program = new SuiteProgram(suite, assembly, new ChildCommand(
            ChildCommand.Dotnet, arguments, Path.GetDirectoryName(assembly)!, (options?.RunTimeout ?? Grace) + Grace)
        {
            Environment = variables,
        });

        // xunit returns 1 because tests that only report their names fail their own assertions.
        (SuiteReply[] replies, ChildResult? listed) = await program.CallAsync([], processor: 0, cutsBatches: false, terminal.Interrupted);
        if (listed is null)
        {
            throw new OperationCanceledException(terminal.Interrupted);
        }

        Array.ForEach(replies, reply => program._methods.Add(reply.Test, reply.Method));
        return replies.Length > 0 && listed.ExitCode is 0 or 1 ? program
            : throw new UsageException($"{assembly} does not list its tests: {listed.Explanation}");
    }

    /// <summary>The tests of a choice.</summary>
    /// <exception cref="UsageException">There is none.</exception>
    public string[] TestsOf(SuiteChoice choice) => Tests.Where(choice.Includes).ToArray() is { Length: > 0 } tests ? tests
        : throw new UsageException($"{Suite.Name} has no test '{choice.Test}'; there are: {string.Join(", ", Tests)}");

    /// <summary>
    /// Runs turns of different tests in one process, each for the time of the first turn. A test that ends the process has failed, and
    /// the turns that have not begun by then get no result.
    /// </summary>
    public async Task<List<(Turn Turn, TurnResult Result)>> RunAsync(Turn[] turns, int processor, CancellationToken cancellation)
    {
        List<(Turn Turn, TurnResult Result)> results = await RunUntilInterruptedAsync(turns, processor, cutsBatches: false, cancellation);
        cancellation.ThrowIfCancellationRequested();
        return results;
    }

    /// <summary>
    /// Like <see cref="RunAsync"/>, but with <see cref="SuiteRequest.CutsBatches"/>. After an interrupt it returns the finished batches.
    /// </summary>
    public async Task<List<(Turn Turn, TurnResult Result)>> RunUntilInterruptedAsync(
        Turn[] turns, int processor, bool cutsBatches, CancellationToken cancellation)
    {
        (SuiteReply[] replies, ChildResult? child) = await CallAsync(turns, processor, cutsBatches, cancellation);
        ILookup<string, SuiteReply> byTest = replies.ToLookup(static reply => reply.Test);
        return [.. turns.Where(turn => byTest.Contains(turn.Profile)).DefaultIfEmpty(turns[0])
            .Select(turn => (turn, ResultOf(turn, [.. byTest[turn.Profile]], child)))];
    }

    private static TurnResult ResultOf(Turn turn, SuiteReply[] replies, ChildResult? child)
    {
        TurnResult result = TurnResult.Empty;
        void Add(SuiteBatch batch, TimeSpan cpuTime) => result = result.Plus(TurnResult.Empty with
        {
            Runs = batch.Runs,
            VirtualTime = batch.VirtualTime,
            CpuTime = cpuTime,
            Schedules = [.. batch.Schedules],
            Violations = batch.Failure is { } failure ? [ViolationOf(turn.Profile, turn.FromSeed + (ulong)result.Runs, failure)] : [],
        });

        foreach (SuiteReply reply in replies.Where(static reply => reply.Batch is not null))
        {
            Add(reply.Batch!, reply.CpuTime);
        }

        if (child is not null && replies is not [.., { IsLast: true }])
        {
            string output = string.Join('\n', child.Error.Take(12).Concat(child.Out.TakeLast(30)));
            SuiteFailure failure = child.TimedOut
                ? new("the test exceeded --run-limit", (int)ViolationClass.Harness, "harness.run-too-long")
                : new($"the test ended without a result\n{output}", (int)ViolationClass.Unhandled, "process.crashed");
            Add(new SuiteBatch(1, TimeSpan.Zero, failure), TimeSpan.Zero);
        }

        return result;
    }

    private static RunSummaryViolation ViolationOf(string test, ulong seed, SuiteFailure failure) => new()
    {
        Class = SuiteSignature.ClassOf(failure),
        Name = SuiteSignature.Of(test, failure),
        Message = failure.Message,
        Seed = seed,
        Runs = 1,
        Artifact = failure.Trace is { } trace ? Path.GetRelativePath(Environment.CurrentDirectory, trace) : null,
    };

    // The child is null after an interrupt.
    private async Task<(SuiteReply[] Replies, ChildResult? Child)> CallAsync(
        Turn[] turns, int processor, bool cutsBatches, CancellationToken cancellation)
    {
        string file = Path.GetTempFileName();
        try
        {
            var request = new SuiteRequest(
                turns.ToDictionary(static turn => turn.Profile, static turn => turn.FromSeed),
                turns.FirstOrDefault()?.Time ?? TimeSpan.Zero, file, processor) { CutsBatches = cutsBatches };
            ChildCommand command = _command with
            {
                Arguments = [.. _command.Arguments, .. turns.SelectMany(turn => new[] { "-method", _methods[turn.Profile] })],
                Environment = new Dictionary<string, string?>(_command.Environment)
                {
                    [SuiteRequest.Variable] = JsonSerializer.Serialize(request),
                },
            };
            ChildResult? child = null;
            try
            {
                child = await ChildProcess.RunAsync(command, cancellation);
            }
            catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
            {
                // The process has been killed, and its replies still count.
            }

            // A process that is killed can leave an incomplete last line.
            string[] lines = (await File.ReadAllTextAsync(file, CancellationToken.None)).Split('\n')[..^1];
            return ([.. lines.Select(static line => JsonSerializer.Deserialize<SuiteReply>(line)!)], child);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
