// Scenarios run on one thread, so they cannot reveal a missing lock. Locks therefore have a sample of their own.

using SimGraph.Soak.Database;
using SimGraph.Soak.Processes;
using SimGraph.Soak.Results;
using SimGraph.Soak.Startup;

namespace SimGraph.Soak.Tools.Mutants.Generic;

/// <summary>Tries mutated locks with the Coyote tests, and the survivors with the race detector on the shipped server.</summary>
#pragma warning disable CA1001 // The semaphore has no handle.
internal sealed class LockTester(IReadOnlyList<Mutation> mutations, Workspace workspace) : IDefectTester
#pragma warning restore CA1001
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(30);

    private static readonly string[] Suites =
        ["properties/CoyoteMemory/SimGraph.CoyoteMemory.Tests.csproj", "properties/Coyote/SimGraph.Coyote.Tests.csproj"];

    private static readonly string[] Shipped = [Workspace.ServerProject, "properties/Shipped/Clients/SimGraph.ShippedClients.csproj"];

    private readonly SemaphoreSlim _unchangedGate = new(1);
    private Detection? _unchanged;

    public static IEnumerable<string> Projects => [.. Shipped, .. Suites];

    public Task PrepareAsync(Action<string> onStage, CancellationToken cancellation) => Task.CompletedTask;

    public async Task<DefectOutcome> TryAsync(PlantedDefect defect, Action<string> onStage, CancellationToken cancellation)
    {
        Mutation mutation = mutations.First(candidate => candidate.Id == defect.Patch);
        string folder = workspace.CreateDefectFolder(defect);
        try
        {
            foreach (string suite in Suites.Where(suite => Contains(suite, mutation)))
            {
                onStage($"runs {Path.GetFileNameWithoutExtension(suite)}");
                if (await TrySuiteAsync(mutation, suite, folder, cancellation) is { } outcome)
                {
                    return outcome;
                }
            }

            onStage("runs the race detector");
            return await TryDetectorAsync(mutation, folder, cancellation);
        }
        finally
        {
            workspace.DeleteDefectFolder(folder);
        }
    }

    private static DefectOutcome Found(Mutation mutation, string test) =>
        new() { Defect = mutation.ToDefect() with { Test = test }, Verdict = DefectVerdict.FoundByTest };

    private bool Contains(string project, Mutation mutation) =>
        File.Exists(Path.Combine(workspace.OutputOf(project), $"{mutation.Area.Assembly}.dll"));

    /// <summary>Copies a project's output to the same place under another root, and returns that place.</summary>
    private string Plant(Mutation? mutation, string project, string root)
    {
        string built = workspace.OutputOf(project);
        string program = Path.Combine(root, Path.GetRelativePath(workspace.PathInTree(string.Empty), built));
        Workspace.CopyFolder(built, program);
        if (mutation is not null && Contains(project, mutation))
        {
            new MutationCatalogue(built).Write(mutation, program);
        }

        return program;
    }

    /// <summary>Returns null if all tests pass. Tests that are named after the lock's class run first.</summary>
    private async Task<DefectOutcome?> TrySuiteAsync(Mutation mutation, string suite, string folder, CancellationToken cancellation)
    {
        string program = Plant(mutation, suite, folder);
        if (await workspace.RewriteAsync(program, cancellation) is { Succeeded: false } failure)
        {
            return DefectOutcome.NotTried(mutation.ToDefect(), $"its assemblies cannot be rewritten: {failure.Explanation}");
        }

        string related = $"*{mutation.Source.Split('.', '`')[0]}*";
        foreach (string filter in (string[])["-method", "-method-"])
        {
            ChildResult run = await workspace.RunTestsAsync(suite, program, ["-stopOnFail", filter, related], Timeout, cancellation);
            if (UnitTests.FailedIn(run) is { } test)
            {
                run = await workspace.RunTestsAsync(suite, Plant(null, suite, folder), ["-method", test], Timeout, cancellation);
                return run.Succeeded ? Found(mutation, test)
                    : DefectOutcome.NotTried(mutation.ToDefect(), $"the unchanged system does not pass {test} either");
            }

            if (!run.Succeeded)
            {
                return DefectOutcome.NotTried(mutation.ToDefect(), $"the Coyote tests ended without a result: {run.Explanation}");
            }
        }

        return null;
    }

    private async Task<DefectOutcome> TryDetectorAsync(Mutation mutation, string folder, CancellationToken cancellation)
    {
        Detection unchanged = await DetectUnchangedAsync(cancellation);
        Detection mutated = unchanged.Problem is null ? await DetectAsync(mutation, folder, cancellation) : unchanged;
        if (mutated.Problem is { } problem)
        {
            return DefectOutcome.NotTried(mutation.ToDefect(), problem);
        }

        return mutated.Findings.Except(unchanged.Findings).FirstOrDefault() is { } finding ? Found(mutation, $"race detector, {finding}")
            : new DefectOutcome { Defect = mutation.ToDefect(), Verdict = DefectVerdict.Survived };
    }

    private async Task<Detection> DetectUnchangedAsync(CancellationToken cancellation)
    {
        await _unchangedGate.WaitAsync(cancellation);
        try
        {
            return _unchanged ??= await DetectAsync(null, workspace.Unchanged, cancellation);
        }
        finally
        {
            _unchangedGate.Release();
        }
    }

    private async Task<Detection> DetectAsync(Mutation? mutation, string root, CancellationToken cancellation)
    {
        // The command takes the server from the nearest checkout.
        Array.ForEach(Shipped, project => Plant(mutation, project, root));
        File.Copy(workspace.PathInTree(Checkout.Mark), Path.Combine(root, Checkout.Mark));
        string path = Path.Combine(root, "summary.json");
        string[] arguments =
        [
            "exec", ChildTool.EntryAssembly, "host", "--shipped", "--races", "--profile", "lite",
            "--from", "1", "--seeds", "1", "--jobs", "1", "--summary", path,
        ];
        var environment = new Dictionary<string, string?> { [ChildTool.VerdictOnlyName] = "1" };
        ChildResult run = await ChildProcess.RunAsync(
            new ChildCommand(ChildCommand.Dotnet, arguments, root, Timeout) { Environment = environment }, cancellation);
        if (RunSummary.TryRead(path) is not { Interrupted: false, ExitCode: not ExitCodes.Harness } summary)
        {
            return new Detection([], $"the race detector ended with exit code {run.ExitCode}: {run.Explanation}");
        }

        return mutation is null && summary.Violations is [var first, ..]
            ? new Detection([], $"the unchanged system fails under the race detector: {first.Name}")
            : new Detection([.. summary.Races ?? [], .. summary.Violations.Select(static violation => violation.Name)], null);
    }

    private sealed record Detection(string[] Findings, string? Problem);
}
