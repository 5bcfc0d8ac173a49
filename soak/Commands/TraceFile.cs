using System.CommandLine;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Export;

namespace SimGraph.Soak.Commands;

/// <summary>The option that exports one run for Perfetto.</summary>
internal static class TraceFile
{
    public const string OptionName = "--trace";

    public static Option<string?> CreateOption() => new(OptionName)
    {
        Description = "Write one run in the Chrome trace format, which Perfetto opens (docs/reference/viewer.md).",
        HelpName = "FILE.json",
    };

    /// <summary>Does nothing without a path.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public static void Write(string? path, RecordedRun run)
    {
        try
        {
            using FileStream? file = Parsing.Create(OptionName, path);
            if (file is not null)
            {
                ChromeTrace.Write(run, file);
            }
        }
        catch (IOException exception)
        {
            throw new UsageException($"{OptionName}: {path} could not be written to its end: {exception.Message}");
        }
    }
}
