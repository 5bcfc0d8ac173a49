using SimGraph.Simulation.Exploration;
using SimGraph.Soak;
using Xunit;

namespace SimGraph.Tests.Soak;

/// <summary>The exit code and output of a command-line invocation. Lines end with a line feed on every platform.</summary>
internal sealed record CommandRun(int ExitCode, string Out, string Error)
{
    public static CommandRun Of(IReadOnlyList<IScenario> scenarios, params string[] args) => Of(scenarios, CancellationToken.None, args);

    public static CommandRun Of(IReadOnlyList<IScenario> scenarios, CancellationToken interrupted, params string[] args) =>
        Of(terminal => new SimGraphApp(scenarios, terminal).Run(args), interrupted);

    public static CommandRun Of(Func<Terminal, int> run, CancellationToken interrupted)
    {
        using var output = new StringWriter();
        using var error = new StringWriter();
        int exitCode = run(Terminal.Of(output, error, isInteractive: false, interrupted));
        return new CommandRun(exitCode, TextOf(output), TextOf(error));
    }

    public void AssertIsUsageError(string problem)
    {
        AssertIsUsageError();
        Assert.Contains(problem, Error, StringComparison.Ordinal);
    }

    /// <summary>Asserts that the command was rejected with a one-line error message.</summary>
    public void AssertIsUsageError()
    {
        Assert.Equal(1, ExitCode);
        Assert.StartsWith("simgraph: ", Error, StringComparison.Ordinal);
        Assert.Equal(1, Error.Count(static character => character == '\n'));
    }

    private static string TextOf(StringWriter writer) => writer.ToString().Replace(Environment.NewLine, "\n", StringComparison.Ordinal);
}
