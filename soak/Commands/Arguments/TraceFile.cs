using System.CommandLine;
using System.Text;
using SimGraph.Simulation.Reports;
using SimGraph.Simulation.Reports.Export;
using SimGraph.Soak.Results;

namespace SimGraph.Soak.Commands.Arguments;

/// <summary>The option that exports one run for Perfetto.</summary>
internal static class TraceFile
{
    public const string OptionName = "--trace";

    public static Option<string?> CreateOption() => new(OptionName)
    {
        Description = "Write one run in the Chrome trace format, which Perfetto opens (docs/reference/reports.md).",
        HelpName = "FILE.json",
    };

    /// <summary>Does nothing without a path.</summary>
    /// <exception cref="UsageException">The file cannot be written.</exception>
    public static void Write(string? path, RecordedRun run)
    {
        if (path is not null)
        {
            using var json = new MemoryStream();
            ChromeTrace.Write(run, json);
            OutputFile.Write(OptionName, path, Encoding.UTF8.GetString(json.GetBuffer(), 0, (int)json.Length));
        }
    }
}
