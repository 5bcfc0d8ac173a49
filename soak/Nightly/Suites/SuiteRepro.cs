using SimGraph.Simulation.Exploration;
using SimGraph.Simulation.Reports;
using SimGraph.Soak.Nightly.State;
using SimGraph.Soak.Rendering;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Nightly.Suites;

/// <summary><c>simgraph repro SEED --scenario SUITE/TEST</c>: repeats one batch of a session with the current code.</summary>
internal static class SuiteRepro
{
    /// <exception cref="UsageException">The choice is not one test of the assembly, or else of this checkout.</exception>
    public static async Task<int> RunAsync(SuiteChoice choice, string? assembly, ulong seed, Terminal terminal)
    {
        if (choice.Test is null)
        {
            throw new UsageException($"--scenario: name one test, as in {choice.Suite.Name}/TEST; the report of `soak` has the command");
        }

        SuiteProgram program = await (assembly is null ? SuiteProgram.BuildAsync(choice.Suite, options: null, terminal)
            : SuiteProgram.OpenUserAssemblyAsync(assembly, options: null, terminal));
        var turn = new Turn(choice.Suite.Name, program.TestsOf(choice)[0], seed);
        TurnResult result = (await program.RunAsync([turn], Thread.GetCurrentProcessorId(), terminal.Interrupted))[0].Result;
        terminal.Out.WriteLine($"{choice}, seed {seed}: {Quantity.Count(result.Runs)} {choice.Suite.Runs}");
        if (result.Violations is not [RunSummaryViolation violation])
        {
            terminal.Out.WriteLine("No violation.");
            return ExitCodes.Held;
        }

        terminal.Out.WriteLine($"\n{Finding.HeadingOf(new(violation.Class, violation.Name, violation.Message))}");
        terminal.Out.WriteLine(violation.Message);
        if (violation.Artifact is { } trace)
        {
            terminal.Out.WriteLine(
                $"\nOnly the failing schedule: {ReproduceCommand.For(trace)}{ReproduceCommand.AssemblyOption(assembly)}");
        }

        return CommandExit.CodeOf([violation.Class]);
    }
}
