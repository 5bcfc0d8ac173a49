using System.Globalization;
using System.Numerics;

namespace SimGraph.Simulation.Testing;

/// <summary>The test settings from environment variables.</summary>
/// <param name="Seed">Run this seed only.</param>
/// <param name="Time">Overrides the test's time limit.</param>
/// <param name="BreakAtStep">Break into the debugger before this step.</param>
/// <param name="CauseTime">The time limit for the cause search.</param>
internal sealed record TestVariables(ulong? Seed, TimeSpan? Time, long? BreakAtStep, TimeSpan? CauseTime)
{
    public const string SeedName = "SIMGRAPH_SEED";
    public const string ReplayName = "SIMGRAPH_REPLAY";
    public const string TimeName = "SIMGRAPH_TIME";
    public const string BreakName = "SIMGRAPH_BREAK_AT";
    public const string CauseName = "SIMGRAPH_CAUSE";
    private const string ExpectedTime = "a time, such as 90s, 10m or 8h";

    /// <summary>The path of a recording to replay instead of seeds.</summary>
    public string? Recording { get; init; }

    /// <param name="variable">Returns the value of a variable; null or empty if it is not set.</param>
    /// <exception cref="ArgumentException">A value is invalid.</exception>
    public static TestVariables Read(Func<string, string?> variable)
    {
        var read = new TestVariables(
            Parse(variable, SeedName, NumberOf<ulong>, "the number of a seed, such as 34"),
            Parse(variable, TimeName, TimeOf, ExpectedTime),
            Parse(variable, BreakName, NumberOf<long>, "the number of a step, such as 1200"),
            Parse(variable, CauseName, TimeOf, ExpectedTime))
        {
            Recording = variable(ReplayName) is [_, ..] path ? path : null,
        };
        return read switch
        {
            { Seed: not null, Recording: not null } => throw new ArgumentException($"{SeedName} and {ReplayName} are set: set only one"),
            { Recording: not null } => read,
            { Seed: null, BreakAtStep: not null } => throw new ArgumentException($"{BreakName} is set without {SeedName}: set both"),
            { Seed: null, CauseTime: not null } => throw new ArgumentException($"{CauseName} is set without {SeedName}: set both"),
            _ => read,
        };
    }

    private static T? Parse<T>(Func<string, string?> variable, string name, Func<string, T?> parse, string expected)
        where T : struct
    {
        string? text = variable(name);
        return string.IsNullOrEmpty(text) ? null : parse(text) ?? throw new ArgumentException($"{name}={text}: expected {expected}");
    }

    private static T? NumberOf<T>(string text)
        where T : struct, INumberBase<T> =>
            T.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out T number) ? number : null;

    private static TimeSpan? TimeOf(string text)
    {
        long unit = text[^1] switch
        {
            's' => TimeSpan.TicksPerSecond,
            'm' => TimeSpan.TicksPerMinute,
            'h' => TimeSpan.TicksPerHour,
            _ => 0,
        };
        return unit > 0 && int.TryParse(text[..^1], NumberStyles.None, CultureInfo.InvariantCulture, out int number) && number > 0
            ? new TimeSpan(number * unit)
            : null;
    }
}
