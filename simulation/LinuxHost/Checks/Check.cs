using System.Runtime.CompilerServices;

namespace SimGraph.Checks;

/// <summary>
/// Checks that the SimGraph simulator evaluates while it hosts the program. Outside the simulator they do nothing. They never throw, and
/// any thread may call them.
/// </summary>
public static class Check
{
    // The contract with every version of the simulator. A report has the method, the condition, the name, details, the file and the line.
    // A simulator that shares its process with ordinary tests sets these properties itself.
    private static Action<string, bool, string, string?, string?, int>? Report { get; set; } =
        AppContext.GetData("SimGraph.Checks.Report") as Action<string, bool, string, string?, string?, int>;

    private static Func<string, bool>? Draw { get; set; } = AppContext.GetData("SimGraph.Checks.Draw") as Func<string, bool>;

    private static Func<bool>? IsInRun { get; set; }

    internal static bool IsSimulated => Report is not null && IsInRun?.Invoke() is not false;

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

    /// <summary>
    /// Returns true now and then in the simulator, and never outside it. Take a rare but legal path then, such as a batch of one item or
    /// an early expiry. A quarter of the runs enable a name, and a quarter of its calls then return true, until the faults end.
    /// </summary>
    /// <param name="name">Identifies the path.</param>
    public static bool Buggify(string name) => Draw?.Invoke(name) is true;
}
