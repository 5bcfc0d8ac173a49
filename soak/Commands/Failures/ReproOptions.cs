using SimGraph.Soak.Commands.Arguments;

namespace SimGraph.Soak.Commands.Failures;

internal sealed record ReproOptions
{
    public bool Twice { get; init; }

    public long Until { get; init; } = long.MaxValue;

    public bool Break { get; init; }

    public bool Events { get; init; } = true;

    public bool AreEventsRequested { get; init; }

    public string? Output { get; init; }

    public string? History { get; init; }

    public string? Picture { get; init; }

    public string? Trace { get; init; }

    public bool Stacks { get; init; }

    public bool IsVerbose { get; init; }

    public bool StopsEarly => Until != long.MaxValue && !Break;

    /// <summary>Whether the user wants more of the run than its verdict.</summary>
    public bool AsksForRun => Twice || IsVerbose || AreEventsRequested || (Output ?? History ?? Picture ?? Trace) is not null;

    public void Validate()
    {
        if (Break && Until == long.MaxValue)
        {
            throw new UsageException("--break: say where with --until STEP");
        }

        if (Break && Twice)
        {
            throw new UsageException("--break and --twice exclude each other");
        }

        Parsing.RequireWritable(("--output", Output), ("--history", History), ("--picture", Picture), (TraceFile.OptionName, Trace));
    }
}
