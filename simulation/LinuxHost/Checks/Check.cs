using System.Runtime.CompilerServices;

namespace SimGraph.Checks;

/// <summary>
/// Checks that the SimGraph simulator evaluates while it hosts the program. Outside the simulator they do nothing. They never throw, and
/// any thread may call them.
/// </summary>
public static class Check
{
    // The contract with every version of the simulator: method, condition, name, details, file and line.
    private static readonly Action<string, bool, string, string?, string?, int>? Report =
        AppContext.GetData("SimGraph.Checks.Report") as Action<string, bool, string, string?, string?, int>;

    internal static bool IsSimulated => Report is not null;

    /// <summary>States an invariant. In the simulator, a false condition ends the run with a violation; the call never returns.</summary>
    /// <param name="condition">What must hold.</param>
    /// <param name="name">The name of the violation. Reports group failures by it, so it should be a constant.</param>
    /// <param name="details">The values that explain a failure.</param>
    /// <param name="file">Supplied by the compiler.</param>
    /// <param name="line">Supplied by the compiler.</param>
    public static void Always(
        bool condition, string name, string? details = null, [CallerFilePath] string? file = null, [CallerLineNumber] int line = 0) =>
        Report?.Invoke(nameof(Always), condition, name, details, file, line);

    /// <summary>States an invariant. In the simulator, a false condition ends the run with a violation; the call never returns.</summary>
    /// <param name="condition">What must hold.</param>
    /// <param name="name">The name of the violation. Reports group failures by it, so it should be a constant.</param>
    /// <param name="details">An interpolated string, which is evaluated only if the check fails in the simulator.</param>
    /// <param name="file">Supplied by the compiler.</param>
    /// <param name="line">Supplied by the compiler.</param>
    public static void Always(
        bool condition, string name, [InterpolatedStringHandlerArgument(nameof(condition))] CheckDetails details,
        [CallerFilePath] string? file = null, [CallerLineNumber] int line = 0) =>
        Report?.Invoke(nameof(Always), condition, name, details.Text, file, line);

    /// <summary>States that the condition must be true at least once in a campaign. The simulator reports it otherwise.</summary>
    /// <param name="condition">The situation that the tests should reach.</param>
    /// <param name="name">The name of the probe. If it is a constant, the simulator also reports a call that no run executes.</param>
    public static void Sometimes(bool condition, string name) => Report?.Invoke(nameof(Sometimes), condition, name, null, null, 0);

    /// <summary>States that this call must be executed at least once in a campaign. The simulator reports it otherwise.</summary>
    /// <param name="name">The name of the probe. It must be a constant for the simulator to notice that no run executes the call.</param>
    public static void Reachable(string name) => Report?.Invoke(nameof(Reachable), true, name, null, null, 0);
}
