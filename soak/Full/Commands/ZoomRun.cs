using System.Globalization;
using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Suites.Zoom;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Tools.Coyote;

namespace SimGraph.Soak.Commands;

/// <summary>Records the calls of a component in a simulated run, and replays them under Coyote.</summary>
internal sealed class ZoomRun(ZoomOptions options, Terminal terminal)
{
    public Task<int> OfSeedAsync(IScenario scenario, ulong seed, string profile)
    {
        terminal.Out.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{scenario.Name}, profile {profile}, seed {seed}"));
        return OfRunAsync(scenario, view => scenario.Run(view with { Seed = seed, Profile = profile }), seed, profile);
    }

    public Task<int> OfArtifactAsync(IScenario scenario, RunArtifact artifact)
    {
        terminal.Out.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{artifact.Scenario}, profile {artifact.Profile}, seed {artifact.Seed}, recorded: {artifact.Choices.Count} choices"));
        return OfRunAsync(scenario, view => Replayed(scenario, artifact, view), artifact.Seed, artifact.Profile);
    }

    public static async Task<int> OfFileAsync(string path, ZoomOptions options, Terminal terminal)
    {
        string text = Parsing.Read(path);
        ZoomFile file;
        try
        {
            file = ZoomFile.Parse(text);
        }
        catch (FormatException exception)
        {
            throw new UsageException($"{path}: a damaged file of calls: {exception.Message}");
        }

        TestProgram program = OwnProgram();
        await BuildAsync(program, options, terminal);
        WriteCalls(file, path, terminal);
        return await new ZoomReplay(program, terminal).RunAsync(path, file, options.Schedules);
    }

    private async Task<int> OfRunAsync(IScenario scenario, Func<ScenarioRequest, ScenarioOutcome> run, ulong seed, string profile)
    {
        // Report a missing test program before the run, which may take a long time.
        TestProgram program = OwnProgram();
        string path = options.Output
            ?? Path.Combine(
                "artifacts",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{RunFileName.Of(scenario.Name, profile, seed)}-{options.Machine}-{options.Component}{ZoomFile.Extension}"));
        bool hasWindow = options.From is not null || options.Until is not null;
        var recorder = new ZoomRecorder(
            options.Machine, options.Component, options.From ?? 0, options.Until ?? long.MaxValue,
            hasWindow ? ZoomFile.CallsMax : ZoomOptions.DefaultCalls);
        ScenarioOutcome outcome = run(
            new ScenarioRequest { Seed = seed, Profile = profile, InputListener = recorder.Record, Abort = terminal.Interrupted });
        terminal.Interrupted.ThrowIfCancellationRequested();
        WriteEnd(outcome.Result);
        var file = new ZoomFile(
            new ZoomHead
            {
                Format = ZoomHead.CurrentFormat,
                Scenario = scenario.Name,
                Profile = profile,
                Seed = seed,
                Violation = outcome.Result.Violation?.Name,
                Machine = options.Machine,
                Component = options.Component,
                From = options.From ?? 0,
                Until = options.Until ?? outcome.Result.Steps + 1,
                LeftOut = recorder.LeftOut,
            },
            CallsOf(recorder, outcome.Result));
        Write(path, file);
        WriteCalls(file, path, terminal);
        await BuildAsync(program, options, terminal);
        return await new ZoomReplay(program, terminal).RunAsync(path, file, options.Schedules);
    }

    private ScenarioOutcome Replayed(IScenario scenario, RunArtifact artifact, ScenarioRequest view)
    {
        ReplayReport report = Replay.Run(scenario, artifact, view);
        if (report.Diverged)
        {
            throw new UsageException(
                $"the code makes other choices than when this run was recorded; try the seed: {artifact.Seed} --scenario "
                    + $"{artifact.Scenario} --profile {artifact.Profile}");
        }

        if (!report.ViolationCameBack)
        {
            terminal.Out.WriteLine($"The violation did not come back: recorded was {artifact.Violation?.Name ?? "none"}.");
        }

        return report.Outcome;
    }

    private IReadOnlyList<ZoomCall> CallsOf(ZoomRecorder recorder, RunResult result)
    {
        if (!recorder.SeenComponents.TryGetValue(options.Machine, out SortedSet<string>? components))
        {
            IEnumerable<string> seen = recorder.SeenComponents.Select(static one => $"{one.Key} ({string.Join(", ", one.Value)})");
            throw new UsageException(recorder.SeenComponents.Count == 0
                ? "no component of this run records its calls"
                : $"--machine: '{options.Machine}' has no component that records its calls; there are: {string.Join(", ", seen)}");
        }

        if (!components.Contains(options.Component))
        {
            throw new UsageException(
                $"--component: {options.Machine} has no {options.Component}; it has: {string.Join(", ", components)}");
        }

        IReadOnlyList<ZoomCall> calls = recorder.Calls();
        return calls.Count > 0
            ? calls
            : throw new UsageException(
                $"the {options.Component} of {options.Machine} was not called from step {options.From ?? 0} until "
                    + $"{options.Until ?? result.Steps + 1}; the run has {result.Steps} steps");
    }

    private void WriteEnd(RunResult result)
    {
        terminal.Out.WriteLine();
        if (result.Violation is { } violation)
        {
            ViolationView.WriteHead(violation, terminal);
        }
        else
        {
            terminal.Out.WriteLine("The simulated run passes all checks.");
        }

        ViolationView.Line(terminal, "hash", result.Hash.ToString("x16", CultureInfo.InvariantCulture));
        terminal.Out.WriteLine();
    }

    private static void WriteCalls(ZoomFile file, string path, Terminal terminal)
    {
        int lives = file.Lives;
        int calls = file.Calls.Count - lives;
        terminal.Out.WriteLine(
            $"{calls} {(calls == 1 ? "call" : "calls")} of {file.Head.Component} on {file.Head.Machine}, in {lives} "
                + $"{(lives == 1 ? "life" : "lives")}, by {file.Calls.Select(static call => call.Caller).Distinct().Count()} callers, "
                + $"steps {file.Calls.First(static call => call.Call != ZoomCall.Open).Step} to {file.Calls[^1].Step}"
                + (file.Head.LeftOut > 0 ? $"; {Quantity.Count(file.Head.LeftOut)} earlier ones are left out" : string.Empty));
        ViolationView.Line(terminal, "calls", path);
    }

    private static void Write(string path, ZoomFile file)
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
            File.WriteAllText(path, file.ToText());
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            throw new UsageException($"--output: {path} cannot be written: {exception.Message}");
        }
    }

    private static TestProgram OwnProgram() => TestProgram.Of(ZoomReplay.Program, TestProgram.OwnConfiguration);

    private static async Task BuildAsync(TestProgram program, ZoomOptions options, Terminal terminal)
    {
        if (options.Build)
        {
            terminal.Out.WriteLine("Building the tests under Coyote.");
            terminal.Out.Flush();
            await program.BuildAsync(terminal);
        }
    }
}
